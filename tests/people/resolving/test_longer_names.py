"""A name inside a longer name, a title or the name of a prize is no mention."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias, Group
from tests.support.gazetteer_entries import make_entry

MUSIC = frozenset({"music"})
PEOPLE = (
    make_entry("Marble", "Zelda Quarrymoor", needs=MUSIC, occupations=("singer",)),
    make_entry("The Ledge", needs=MUSIC, occupations=("musician",)),
    make_entry("Tarnello", occupations=("rapper",)),
    make_entry("D'Ostrava", occupations=("singer",)),
    make_entry("Q. Anselm", occupations=("presenter",)),
    make_entry("Jane Oddlestone", occupations=("writer",)),
    make_entry("Pell Anvers", occupations=("designer",)),
    make_entry("Vantongeren", fame=3, occupations=("singer",)),
)
BAND = Group("the-quays", (Alias("The Quays"),), "band", ("the-ledge", "tarnello"))
TAGGER = Tagger(Gazetteer.of(PEOPLE, groups=(BAND,)))
ABOUT_MUSIC = "The new album and its songs were played at the concert by a band."


def is_anybody_tagged(sentence: str) -> bool:
    return bool(TAGGER.tag("A long night", f"{ABOUT_MUSIC} {sentence}").people)


@pytest.mark.parametrize(
    "sentence",
    [
        "It was recorded on Old Year’s Marble, in a barn.",
        "They sang Songs For My Marble, and left.",
        "They sang Marble of the Night, and left.",
        "She wrote the score for The Ledge of Reason last year.",
        "They supported Cabaret Tarnello on tour.",
        "The cast includes Costa D’Ostrava and others.",
        "The officers Al Fenn and Q Anselm Hoggestan were there.",
        "He has won a Jane Oddlestone award twice.",
        "The Jane Oddlestone-winning poet came too.",
        "She chose a red Pell Anvers cashmere jumper for it.",
        "She chose a necklace and Pell Anvers hand-stitched pumps.",
    ],
)
def test_a_part_of_a_longer_name_is_not_tagged(sentence: str) -> None:
    assert not is_anybody_tagged(sentence)


@pytest.mark.parametrize(
    "sentence",
    [
        "They sang with Marble, and left.",
        "On Friday Marble sang there.",
        "Zelda Quarrymoor came too. They sang Marble of the Night.",
        "She met The Ledge of the Quays last year.",
        "A night of mud As Tarnello said, it was long.",
        "They sang with D’Ostrava, and left.",
        "The host Q Anselm was there.",
        "He gave Jane Oddlestone an award.",
        "They saw Saint Vantongeren there.",
        "We hear that Pell Anvers designs dresses for her.",
        "We hear that Pell Anvers wore sunglasses there.",
    ],
)
def test_a_name_that_stands_for_the_person_is_tagged(sentence: str) -> None:
    assert is_anybody_tagged(sentence)


@pytest.mark.parametrize(
    ("title", "body"),
    [
        ("The Singer’s New Year’s Eve Concert", "The rapper sang a new song from her album on New Year’s Eve."),
        ("‘Lilo & Stitch’ Tops the Box Office", ""),
        ("Jackie O talks about her radio show", ""),
    ],
)
def test_shipped_names_that_often_mean_something_else_need_more(shipped_tagger: Tagger, title: str, body: str) -> None:
    assert shipped_tagger.tag(title, body).people == ()


@pytest.mark.parametrize(
    ("title", "body", "is_tagged"),
    [
        ("Michael Pell Anvers Dies: Animator Was 48", "Michael Pell Anvers, an animator, died on Monday.", False),
        ("Michael Pell Anvers Dies", "Michael Pell Anvers, known to all as Pell Anvers, died on Monday.", True),
        ("Marine Pell Anvers Dies", "The former Marine Pell Anvers died on Monday.", True),
        ("Pell Anvers Opens Shop", "Michael Pell Anvers, a designer, opened a shop on Monday.", True),
    ],
)
def test_a_full_name_that_always_follows_one_first_name_is_a_strangers(title: str, body: str, is_tagged: bool) -> None:
    assert bool(TAGGER.tag(title, body).people) == is_tagged


@pytest.mark.parametrize(
    ("word", "name"),
    [
        ("Brit", "Tom Holland"),
        ("Scot", "Lewis Capaldi"),
        ("Dane", "Mads Mikkelsen"),
        ("Thor", "Chris Hemsworth"),
        ("Ken", "Ryan Gosling"),
        ("Elvis", "Austin Butler"),
    ],
)
def test_a_nationality_or_a_role_makes_no_longer_name(shipped_tagger: Tagger, word: str, name: str) -> None:
    tags = shipped_tagger.tag(f"{word} {name} Wins Prize", f"The prize went to {word} {name} on Monday.", "en")
    assert name in [person.name for person in tags.people]


@pytest.mark.parametrize(
    ("ending", "is_subject"),
    [("Led", True), ("Produced", True), ("Curated", True), ("Starring", True), ("Okafor", False), ("Fred", False)],
)
def test_title_case_makes_no_double_surname_of_an_adjective(ending: str, is_subject: bool) -> None:
    people = TAGGER.tag(f"Jane Oddlestone-{ending} Harbour Series Adds Four To Cast", "It begins in the spring.").people
    assert [person.role for person in people] == ["about"] * is_subject
