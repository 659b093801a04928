"""One-word names, initials and unknown subjects, modelled on mistakes made on real pages."""

from dataclasses import replace

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Relationship
from tests.support.gazetteer_entries import make_entry

MUSIC = frozenset({"music"})


@pytest.fixture(scope="module")
def stage_name_tagger() -> Tagger:
    people = (
        make_entry("Tarnel", needs=MUSIC, fame=3, occupations=("rapper",)),
        make_entry("Silver", needs=MUSIC, fame=3, occupations=("singer",)),
        make_entry("Tarnel Oddlestone", fame=2),
        make_entry("Zelda Quarrymoor", fame=3, links=(Relationship("child", "tuesday-quarrymoor"),)),
        make_entry("Tuesday Quarrymoor", occupations=("model",)),
        make_entry("Ondine S", occupations=("singer",)),
        make_entry("T.O.", occupations=("rapper",)),
        make_entry("Mother Ibbie", fame=3),
        replace(make_entry("Vantolo", occupations=("singer",)), source="italian_music.csv:2"),
    )
    return Tagger(Gazetteer.of(people))


@pytest.mark.parametrize(
    ("title", "body", "expected"),
    [
        ("Tarnel Throws A Party", "Tarnel threw a party for his son.", {"tarnel"}),
        ("Tarnel's Latest Look", "", {"tarnel"}),
        ("Tarnel Oddlestone Opens Up", "Tarnel Oddlestone spoke. Tarnel said he was well.", {"tarnel-oddlestone"}),
        ("Tarnel Hoggestan Dead At 70", "Tarnel Hoggestan has died. He was 70.", set()),
        ("Visitors beat Tarnel", "The visitors defeated Tarnel by twelve points.", set()),
        ("Silver slams critics", "Silver fired back at people who mocked her photo.", {"silver"}),
        ("Zelda Quarrymoor & Silver!", "They met.", {"zelda-quarrymoor", "silver"}),
        ("Silver is her favourite", "Silver is her favourite, they say.", set()),
        ("Silver ring sells", "Silver rings are rare, he said.", set()),
        ("An award", "Zelda Quarrymoor won the award, announced Tuesday at a gala.", {"zelda-quarrymoor"}),
        ("A walk", "Zelda Quarrymoor took her daughter Tuesday along.", {"zelda-quarrymoor", "tuesday-quarrymoor"}),
        ("A sequel", "In the film he envies Ondine’s wealth.", set()),
        ("A concert", "The crowd cheered Ondine S on stage.", {"ondine-s"}),
        ("A bold look", "He thanked designers like T.O Marrowby for it.", set()),
        ("A bold look", "He thanked T.O. for it.", {"t-o"}),
        ("Singer Honors Her Mother", "", set()),
    ],
)
def test_a_stage_name_is_tagged_only_where_it_refers_to_the_person(
    stage_name_tagger: Tagger, title: str, body: str, expected: set[str]
) -> None:
    assert {person.id for person in stage_name_tagger.tag(title, body, "en").people} == expected


def test_a_one_word_name_from_a_language_list_is_tagged_only_in_that_language(stage_name_tagger: Tagger) -> None:
    assert [person.id for person in stage_name_tagger.tag("Vantolo torna in concerto", "", "it").people] == ["vantolo"]
    assert not stage_name_tagger.tag("A new shop", "They shopped with Vantolo on the way.", "en").people


@pytest.mark.parametrize(
    ("title", "body", "expected"),
    [
        ("Film Actor Quorvan Brelstove Dead At 46", "Quorvan Brelstove, famous for a film, is dead.", 1),
        ("Film Actor Quorvan Brelstove Dead At 46", "", 1),
        ("Win McQuorvan: In Love!", "He came with TV personality Win McQuorvan as his date.", 1),
        ("Film Actor Pens Scathing Letter", "", 0),
        ("Zelda Quarrymoor Hosts Helene Fundraiser", "She raised money after the storm.", 0),
    ],
)
def test_the_unknown_subject_of_a_title_case_headline_is_listed(
    stage_name_tagger: Tagger, title: str, body: str, expected: int
) -> None:
    names = stage_name_tagger.tag(title, body, "en").names
    assert len(names) == expected
    assert all(name.name in title and name.role == "about" for name in names)
