"""Everybody in a list of winners, guests or actors is tagged, and nobody in a block of headlines."""

import pytest

from aggregator.people import Tagger
from aggregator.people.gazetteer import Gazetteer
from aggregator.people.name_lists import find_list_lines
from tests.support.gazetteer_entries import make_entry

NAMES = ("Zelda Quarrymoor", "Orlo Vantongeren", "Nim de la Crux")
IDS = {"zelda-quarrymoor", "orlo-vantongeren", "nim-de-la-crux"}
PARAGRAPH = "The jury met in the lighthouse on Monday, and it argued until long after midnight."
PROSE = [PARAGRAPH] * 5
TEASER = "Pell Anvers Says That He Will Never Sew In A Lighthouse Again"


def list_roles(tagger: Tagger, *lines: str, title: str = "A festival ends") -> dict[str, str]:
    return {person.id: person.role for person in tagger.tag(title, "\n\n".join(lines), "en").people}


@pytest.mark.parametrize("ending", [[], [PARAGRAPH]], ids=["closing", "amid the prose"])
@pytest.mark.parametrize(
    "form",
    [
        "- {}",
        "{}, “One Winter After The Flood”",
        "- {}, ‘It Was Only The Wind’ (Skerry Pictures)",
        "{}, If We Had Oars We Would Row",
        "“What Is Left Of Us” — {}",
        "WINNER: “Body Of A Back Road,” {} | Review",
        "Best Actor In A Drama: {}",
        "{} as The Man Who Knew The Tides",
        "{} as the cook of the lighthouse",
        "{} (“Is This The Last Ferry?”)",
        "{} for All That Is In The Sea",
        "{} “All That Is In The Sea”",
        "{} – “All That Is In The Sea” WINNER",
        "If We Had Oars We Would Row – {}",
        "{}: “One Winter After The Flood”",
        "Best actor in a leading role: {}",
        "“One Winter After The Flood” by {}",
        "{} in One Winter After The Flood",
        "{} as the wife of his keeper",
        "{} & Al Fenn – Call Me After The Storm -- WINNER",
    ],
)
def test_everybody_in_a_list_is_tagged(tagger, form, ending):
    assert list_roles(tagger, *PROSE, *map(form.format, NAMES), *ending).keys() == IDS


@pytest.mark.parametrize(
    "form",
    [
        "{} Is About To Leave The Farm For Good",
        "{}: I Will Never Sing In The Rain Again",
        "{}: ‘I Will Never Sing In The Rain Again’",
        "{}, Wife Spotted On Yacht",
        "{}, Ex Back In Court",
        "{} – Inside His $26M Mansion",
        "{} in tears after the last ferry",
        "{}, 45, Is The Talk Of The Town",
        "{}, Star Of The Tides, Dies At Home",
        "{}, Jane Oddlestone and More Stars At The Fair",
        "“I will never sing in public again” - {}",
        "• {} on ‘The Tides’ And Its Last Scene",
    ],
)
def test_a_block_of_headlines_tags_nobody(tagger, form):
    assert list_roles(tagger, *PROSE, *map(form.format, NAMES)) == {}


@pytest.mark.parametrize("position", range(4))
def test_a_teaser_beside_or_amid_a_list_tags_nobody(tagger, position):
    lines = [f"{name}, “One Winter After The Flood”" for name in NAMES]
    lines.insert(position, TEASER)
    assert list_roles(tagger, *PROSE, *lines).keys() == IDS


def test_the_last_item_may_have_a_title_that_reads_like_a_headline(tagger):
    roles = list_roles(tagger, *PROSE, *NAMES, "Pell Anvers, Anna Marsh Goes To The Sea")
    assert roles.keys() == {*IDS, "pell-anvers"}


@pytest.mark.parametrize("form", ["Best actress: {} (All Her Boats)", "Best song: “I Will Row” – {}"])
def test_a_title_after_a_category_makes_no_headline(tagger, form):
    assert list_roles(tagger, *PROSE, *map(form.format, NAMES)) == list_roles(tagger, *PROSE, *NAMES) != {}


def test_a_list_may_have_a_title_that_seems_to_tell_of_the_person(tagger):
    assert "pell-anvers" in list_roles(tagger, *PROSE, *NAMES, "Pell Anvers, Mother Of The Tides")


def test_links_after_a_closing_list_tag_nobody(tagger):
    lines = [f"- {name}" for name in NAMES]
    links = ["Pell Anvers paints a barn", "Jane Oddlestone sells her boat"]
    assert list_roles(tagger, *PROSE, *lines, *links).keys() == IDS


def test_names_under_a_closing_label_tag_nobody(tagger):
    assert list_roles(tagger, *PROSE, "Related stories", *NAMES) == {}


@pytest.mark.parametrize(
    ("line", "is_band"),
    [
        ("What We Saw In The Lanterns, TRN", False),
        ("We Were in the Lanterns", False),
        ("“Tarn” by The Lanterns", True),
        ("The Lanterns", True),
    ],
)
def test_the_end_of_a_title_in_a_list_is_no_band(line, is_band):
    tagger = Tagger(Gazetteer.of([make_entry("The Lanterns", occupations=("band",))]))
    assert bool(list_roles(tagger, *PROSE, NAMES[0], line, NAMES[1], line, NAMES[2])) == is_band


def test_headings_are_no_names():
    assert find_list_lines("Most Popular\nTop Stories\nBest Picture") == ()


def test_somebody_who_is_named_only_in_a_list_is_a_mention(tagger):
    assert set(list_roles(tagger, "These are the nominees.", *NAMES * 3).values()) == {"mention"}


def test_many_nominations_of_others_leave_a_subject_a_subject(tagger):
    lead = "Pell Anvers was the host. Anvers wore a cape, which Anvers had made with Zelda Quarrymoor."
    assert list_roles(tagger, lead, *NAMES * 8)["pell-anvers"] == "about"


@pytest.mark.parametrize("line", ["“" * 290, "‘a " * 90, "“ ”, , (", "- ", "A, " * 90, "“,” — ."])
def test_lines_of_punctuation_are_no_list(line):
    assert find_list_lines(f"{line}\n" * 500) == ()
