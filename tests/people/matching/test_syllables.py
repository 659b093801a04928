"""Korean names in their several spellings."""

from itertools import pairwise
from random import Random

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias, Group
from aggregator.people.matching.syllables import find_korean_names
from aggregator.people.spelling.fold import fold
from tests.support.gazetteer_entries import make_entry

SINGER = ("singer",)
TAGGER = Tagger(
    Gazetteer.of(
        [
            make_entry("Pyo Junrim", "Junrim", occupations=SINGER),
            make_entry("Park Dorim", occupations=SINGER),
            make_entry("Solrim", "Baek Sol-rim", occupations=SINGER),
            make_entry("Kim Ram"),
            make_entry("Ok Junsol"),
            make_entry("Ok Jun-sol"),
        ],
        groups=[Group("tarnz", (Alias("Tarnz"),), "band", ("park-dorim", "solrim"))],
    )
)
SPELLINGS = ("Pyo Raon", "Pyo Ra-on", "Pyo Ra On")


@pytest.mark.parametrize("listed", SPELLINGS)
@pytest.mark.parametrize("printed", SPELLINGS)
def test_spaces_and_hyphens_make_no_difference(listed: str, printed: str) -> None:
    tagging = Tagger(Gazetteer.of([make_entry(listed)])).tag(f"{printed} opens a small bakery", "", "en")
    assert [mention.text for mention in tagging.mentions] == [printed]


@pytest.mark.parametrize(
    ("title", "person_id"),
    [
        ("Pyo Joon Rim opens a bakery", "pyo-junrim"),
        ("Her Son Pyo Jun Rim Opens a Bakery", "pyo-junrim"),
        ("Singer Park Do Rim opens a bakery", "park-dorim"),
        ("Park Do-rim leaves Tarnz", "park-dorim"),
        ("Sol Rim releases an album", "solrim"),
        ("Kim Ram To Open A Bakery", "kim-ram"),
    ],
)
def test_a_listed_person_is_found(title: str, person_id: str) -> None:
    assert [person.id for person in TAGGER.tag(title, "", "en").people] == [person_id]


@pytest.mark.parametrize(
    "title",
    [
        "Actor Pyo Jun Rim releases an album",
        "Pyo Jun Rim joins a new drama",
        "Pyo Jun Rim arrested for fraud",
        "QUORV's Pyo Jun Rim releases an album",
        "Park Do Rim opens a bakery",
        "Sol Rim opens a bakery",
        "Jun Rim releases an album",
        "Kim Ram Soo opens a bakery",
        "Actor Ok Joon Sol opens a bakery",
    ],
)
def test_nobody_gets_what_may_be_the_story_of_a_namesake(title: str) -> None:
    assert not TAGGER.tag(title, "", "en").people


@pytest.mark.parametrize("name", ["Son Ram Goo", "Kim Ram Soo", "Moon Ram-hee"])
def test_three_syllables_are_one_unlisted_name(name: str) -> None:
    assert [found.name for found in TAGGER.tag(f"{name} opens a bakery", "", "en").names] == [name]


def test_names_are_in_their_place_and_never_overlap(rng: Random) -> None:
    words = ("Pyo", "Kim", "Ra", "On", "Raon", "on", "Son", "İn", "e\u0301")
    text = fold("".join(rng.choice(words) + rng.choice("    -'\u200b") for _ in range(3_000)))
    hits = [name.hit for name in find_korean_names(text, {"pyoraon": "pyo raon"})]
    assert hits
    assert all(text.words[hit.start : hit.end] == hit.name for hit in hits)
    assert all(first.end < second.start for first, second in pairwise(hits))


def test_a_listed_name_does_not_lose_its_surname_to_the_following_words() -> None:
    tagging = Tagger(Gazetteer.of([make_entry("Zora Lee")])).tag("Zora Lee On Shang Dynasty Films", "", "en")
    assert [mention.text for mention in tagging.mentions] == ["Zora Lee"]
