"""Shipped bands, which have entries of their own."""

from dataclasses import replace

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias, Group
from tests.support.gazetteer_entries import make_entry

MEMBERS = ("al-fenn", "bo-tarn")
BAND = make_entry("The Quarrymoors", "Quarrymoors", slug="quarrymoors", occupations=("band",), fame=2)
GAZETTEER = Gazetteer.of(
    [
        replace(BAND, source="acts.csv:2"),
        make_entry("Marble", slug="marble-band", occupations=("band",), needs=frozenset({"music"})),
        make_entry("Al Fenn", occupations=("singer",)),
        make_entry("Bo Tarn", occupations=("singer",)),
    ],
    groups=[Group("quarrymoors", (Alias("The Quarrymoors"), Alias("Quarrymoors")), "band", MEMBERS)],
)
TAGGER = Tagger(GAZETTEER)


def tag_ids(title: str, body: str) -> set[str]:
    return {person.id for person in TAGGER.tag(title, body).people}


@pytest.mark.parametrize(
    ("title", "body"),
    [
        ("The Quarrymoors are back", ""),
        ("A band is back", "The Quarrymoors will tour in May."),
        ("A band is back", "It will be May. " * 40 + "The Quarrymoors will tour. So the Quarrymoors said."),
    ],
)
def test_a_band_is_tagged_under_its_own_id(title: str, body: str) -> None:
    assert tag_ids(title, body) == {"quarrymoors"}


@pytest.mark.parametrize(
    ("title", "body"),
    [
        ("A singer leaves", "Quarrymoors singer Al Fenn leaves."),
        ("Al Fenn leaves", "The Quarrymoors' Al Fenn leaves."),
        ("Al Fenn leaves", "He sang with the Quarrymoors for years."),
    ],
)
def test_a_band_that_only_introduces_a_member_in_the_body_is_not_tagged(title: str, body: str) -> None:
    tagging = TAGGER.tag(title, body)
    assert {person.id for person in tagging.people} == {"al-fenn"}
    assert "says who somebody is" in {rejected.why for rejected in tagging.rejected}


def test_a_band_named_once_deep_in_a_story_is_not_tagged() -> None:
    assert tag_ids("", "It will be May. " * 40 + "The Quarrymoors were loud.") == set()


def test_a_band_named_with_an_ordinary_word_needs_its_topic_and_no_longer_name() -> None:
    assert tag_ids("", "At the concert the band Marble sang.") == {"marble-band"}
    assert tag_ids("", "At the concert the band Marble Harbour sang.") == set()
    assert tag_ids("", "They came to see Marble in May.") == set()


def test_looking_up_a_band_returns_its_members_too() -> None:
    assert [person.id for person in GAZETTEER.find("quarrymoors")] == ["quarrymoors", "al-fenn", "bo-tarn"]
    assert GAZETTEER.members("quarrymoors") == set(MEMBERS)
    assert GAZETTEER.members("al-fenn") == set()


@pytest.mark.parametrize(
    ("text", "is_band"),
    [
        ("The singer forgot the words of her song AGAIN before the concert.", False),
        ("The prizes for best album and best song went to the same singer.\nJo Pell - AGAIN\nEd Rook", False),
        ("The singer fell ill during an AGAIN concert on the tour.", True),
        ("On Monday the girl group AGAIN left for a tour with a new album.", True),
        ("On Monday AGAIN announced a tour and a new album.", True),
    ],
)
def test_an_ordinary_word_in_capitals_needs_evidence_beside_it(text: str, is_band: bool) -> None:
    tagger = Tagger(Gazetteer.of([make_entry("AGAIN", occupations=("band",), needs=frozenset({"music"}))]))
    assert bool(tagger.tag("A night of music", text).people) is is_band


@pytest.mark.parametrize(
    ("title", "is_band"),
    [
        ("MYTH Tops Album Chart", True),
        ("MYTH's New Album Tops Billboard 200", True),
        ("MYTH fans walk out of the singer's concert", False),
        ("MYTH: Fans Walk Out Of Singer's Concert", False),
    ],
)
def test_a_word_in_capitals_may_be_the_subject_of_a_headline(title: str, is_band: bool) -> None:
    tagger = Tagger(Gazetteer.of([make_entry("MYTH", fame=2, occupations=("band",), needs=frozenset({"music"}))]))
    assert bool(tagger.tag(title, "The album and its first song came out before a concert.").people) is is_band
