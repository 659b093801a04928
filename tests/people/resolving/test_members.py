"""Members who are named after their band, and bands with coined names."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias, Group
from aggregator.people.gazetteer.spelling_rules import SpellingRule
from tests.support.gazetteer_entries import make_entry

MUSIC = frozenset({"music"})
MEMBERS = ("zelda", "pyo", "q")
GAZETTEER = Gazetteer.of(
    [
        make_entry("Tarnz", occupations=("band",)),
        *(make_entry(name, occupations=("band",), needs=MUSIC) for name in ("Marble", "TRN", "QUORV")),
        make_entry("Zelda Fenn", slug="zelda", occupations=("singer",)),
        make_entry("Pyo Raon", "Tarnz's Autumn", slug="pyo", occupations=("singer",)),
        make_entry("Q", occupations=("singer",), needs=frozenset({"story"})),
        make_entry("Z-Marble", "zmarble", occupations=("singer",)),
    ],
    groups=[Group(name.lower(), (Alias(name),), "band", MEMBERS) for name in ("Tarnz", "Marble", "Inkwells")],
)
TAGGER = Tagger(GAZETTEER)


def find_subjects(title: str, body: str = "", tagger: Tagger = TAGGER) -> set[str]:
    return {person.id for person in tagger.tag(title, body, "en").people if person.role == "about"}


@pytest.mark.parametrize(
    ("words", "ids"),
    [
        ("Tarnz's Zelda", {"tarnz", "zelda"}),
        ("tarnz’ Zelda", {"tarnz", "zelda"}),
        ("TARNZ Zelda", {"tarnz", "zelda"}),
        ("Tarnz member Ra On", {"tarnz", "pyo"}),
        ("Tarnz's Autumn", {"tarnz", "pyo"}),
        ("Marble's Zelda", {"marble", "zelda"}),
        ("Marble singer Zelda Fenn", {"marble", "zelda"}),
        ("Inkwells' Zelda", {"zelda"}),
        ("Tarnz are away, and Q", {"tarnz", "q"}),
        ("Tarnz's Zelda Hoggestan", {"tarnz"}),
        ("Tarnz's Pyo Min Ho", {"tarnz"}),
        ("Tarnz's zelda", {"tarnz"}),
        ("Marble Zelda", set()),
        ("Cabaret Marble's Zelda", set()),
        ("After a concert, Marble rapper", set()),
        ("TRN's Solbit", {"trn"}),
        ("TRN's Evening News", set()),
        ("QUORV", {"quorv"}),
        ("After a concert, Quorv", {"quorv"}),
        ("Today Quorv", set()),
        ("Today tarnz", {"tarnz"}),
        ("Today z-marble", {"z-marble"}),
        ("TARNZ ARMY cheers as TARNZ", {"tarnz"}),
    ],
)
def test_who_a_headline_with_a_band_is_about(words: str, ids: set[str]) -> None:
    assert find_subjects(f"{words} opens another small bakery") == ids


def test_the_name_after_the_band_counts_in_the_whole_story() -> None:
    tagging = TAGGER.tag("Tarnz's Autumn opens a bakery", "On Monday, Autumn sold bread.", "en")
    assert [mention.text for mention in tagging.mentions] == ["Tarnz", "Autumn", "Autumn"]


def test_a_band_keeps_a_story_in_which_it_identifies_a_member() -> None:
    body = "Tarnz's Zelda sells bread. Tarnz came to buy some, and Tarnz paid."
    assert find_subjects("Zelda opens a bakery", body) == {"tarnz", "zelda"}


def test_an_alias_with_the_band_stays_switched_off() -> None:
    gazetteer = GAZETTEER.with_spelling_rules("pyo", [SpellingRule("Tarnz's Autumn", "off")])
    assert "pyo" not in find_subjects("Tarnz's Autumn opens another bakery", tagger=Tagger(gazetteer))
