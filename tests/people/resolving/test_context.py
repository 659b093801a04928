"""Ambiguous names, and the context that resolves them."""

from dataclasses import replace

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias, Group, Relationship
from tests.support.gazetteer_entries import make_entry

MUSIC, FILM = frozenset({"music"}), frozenset({"film"})
PEOPLE = (
    make_entry("Sam Twinner", slug="sam-actor", needs=FILM, fame=2),
    make_entry(
        "Sam Twinner", slug="sam-singer", needs=MUSIC, occupations=("singer",), links=(Relationship("spouse", "al"),)
    ),
    make_entry("Al Quorn", slug="al", fame=2),
    make_entry("Bo Vantree", slug="bo", occupations=("singer",)),
    make_entry("Future", needs=MUSIC, occupations=("singer",), fame=3),
    make_entry("Kendra Quorn", Alias("Kendra"), fame=2),
    make_entry("John Walker", slug="john", occupations=("singer",)),
    make_entry("Chris Pine", slug="pine", fame=2),
)
BAND = Group.of("the-quills", "The Quills", (), "band", ("sam-singer", "bo"))
TAGGER = Tagger(Gazetteer.of(PEOPLE, groups=[BAND]))


def tag_ids(title: str, body: str = "") -> set[str]:
    return {person.id for person in TAGGER.tag(title, body).people}


def test_a_spouse_in_the_story_distinguishes_namesakes() -> None:
    assert tag_ids("", "Al Quorn came with Sam Twinner.") == {"al", "sam-singer"}


def test_a_bandmate_distinguishes_namesakes() -> None:
    assert tag_ids("", "Bo Vantree called Sam Twinner on Friday.") == {"bo", "sam-singer"}


def test_the_name_of_the_band_distinguishes_namesakes() -> None:
    assert tag_ids("", "Sam Twinner left The Quills.") == {"sam-singer"}


def test_a_topic_word_far_from_the_name_distinguishes_namesakes() -> None:
    body = "Sam Twinner left.\n\n" + "It rained for days on the hills. " * 20 + "\n\nThe film had a sequel."
    assert tag_ids("", body) == {"sam-actor"}


def test_an_unresolved_name_is_rejected_with_its_candidates() -> None:
    (rejected,) = TAGGER.tag("", "Sam Twinner came by bus.").rejected
    assert rejected.why == "ambiguous: needs film or music"
    assert rejected.candidates == ("sam-actor", "sam-singer")


def test_a_lower_case_ambiguous_name_is_rejected_in_any_context() -> None:
    (rejected,) = TAGGER.tag("", "A singer spoke of the future of music.").rejected
    assert rejected.why == "not capitalised"


def test_a_word_listed_with_someone_of_the_same_occupation_is_a_name() -> None:
    assert tag_ids("", "On stage were Bo Vantree, Future and a choir.") == {"bo", "future"}


def test_a_word_before_a_person_verb_is_a_name_with_one_more_clue() -> None:
    assert tag_ids("", "Future released a new album.") == {"future"}
    assert tag_ids("", "Future albums are long.") == set()
    assert tag_ids("Future Announces Four Nights In London") == {"future"}
    assert tag_ids("Future Of The Bus Lane Is Open") == set()


def test_a_first_name_is_not_tagged_as_the_relative_of_a_stranger() -> None:
    assert tag_ids("", "A teacher came with her sister Kendra.") == set()
    assert tag_ids("", "Kendra came.") == {"kendra-quorn"}


def test_a_common_name_needs_more_evidence_in_an_off_topic_story() -> None:
    barn = "Then " + " ".join(f"plank{number}" for number in range(80)) + " lay on the floor of the barn."
    assert tag_ids("", f"John Walker mended the roof. {barn}") == set()
    assert tag_ids("", f"John Walker sang in the barn. {barn}") == {"john"}
    assert tag_ids("", f"John Walker met Al Quorn. {barn}") == {"john", "al"}
    assert tag_ids("", "John Walker mended the roof.") == {"john"}
    assert tag_ids("John Walker Is Back") == {"john"}


def test_a_well_known_persons_common_name_needs_evidence_only_off_topic() -> None:
    assert tag_ids("", "Chris Pine was at the fair.") == {"pine"}
    assert tag_ids("Union elects new leader", "Chris Pine won the ballot.") == set()


def test_a_headline_about_politics_keeps_a_well_known_persons_common_name() -> None:
    body = "The voters went to the ballot."
    assert tag_ids("Union calls for inquiry into Chris Pine", body) == {"pine"}
    assert tag_ids("Union calls for inquiry into John Walker", body) == set()


def test_generic_topic_words_do_not_make_a_word_a_name() -> None:
    assert tag_ids("", "They track the Future of the record label with a chart.") == set()
    assert tag_ids("", "It was on the hip Future cover, track after track.") == set()


def test_capitals_in_a_heading_do_not_make_a_word_a_name() -> None:
    assert tag_ids("", "Songs of the Future\n\nThe rain came early.") == set()
    assert tag_ids("", "It was a song by Future, and the rain came early that year in all the towns.") == {"future"}


@pytest.mark.parametrize("body", ["Future: a song for the road.", "A song by Future & Sons, the grocers."])
def test_a_label_or_a_company_is_not_tagged(body: str) -> None:
    assert tag_ids("", body) == set()


def test_an_acronym_must_be_written_in_capitals() -> None:
    tagger = Tagger(Gazetteer.of([make_entry("Qwa Zed", "QZA")]))
    assert tagger.tag("", "Then QZA sang.").people
    assert not tagger.tag("", "The QzA format is old.").people


def test_the_name_of_the_topic_distinguishes_namesakes() -> None:
    namesakes = [
        make_entry("Sam Twinner", slug="quiz", needs=frozenset({"tv"})),
        make_entry("Sam Twinner", slug="villa", needs=frozenset({"reality"})),
    ]
    (person,) = Tagger(Gazetteer.of(namesakes)).tag("", "Sam Twinner was on a reality show.").people
    assert person.id == "villa"


def test_a_surname_alias_yields_to_an_identified_person_with_that_surname() -> None:
    senator = make_entry(
        "Otto Brandiger",
        Alias("Brandiger", frozenset({"politics", "title"})),
        fame=3,
        occupations=("politician",),
        links=(Relationship("child", "ines-brandiger"),),
    )
    tagger = Tagger(Gazetteer.of((senator, make_entry("Ines Brandiger"))))
    tagging = tagger.tag("", "The senator from the coast lost the election. Brandiger said that he would be back.")
    assert [person.id for person in tagging.people] == ["otto-brandiger"]
    text = "Ines Brandiger sang for the senator who had won the election. Brandiger, 34, wore blue."
    (daughter,) = tagger.tag("Ines Brandiger sings", text).people
    assert daughter.id == "ines-brandiger"


def test_a_frequent_companion_distinguishes_namesakes() -> None:
    text = "John Walker came with Sam Twinner."
    assert tag_ids("", text) == {"john", "sam-singer"}  # they have the same occupation
    gazetteer = replace(TAGGER.gazetteer, met=frozenset({("john", "sam-actor")}))
    assert {person.id for person in Tagger(gazetteer).tag("", text).people} == {"john", "sam-actor"}


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ("The Netflix season finale has a song by Zorvane, and the cast loved the episode.", {"singer"}),
        ("At the reunion, the reality cast and the contestants heard a song from an album by Zorvane.", {"singer"}),
        ("The Netflix season finale ends with Zorvane.", set()),
        ("The contestants saw Zorvane leave the villa.", {"contestant"}),
        ("Zorvane Hoggestan has an album. In the finale, Zorvane sang a song.", {"contestant"}),
    ],
)
def test_a_famous_one_word_name_goes_to_a_namesake_only_with_evidence(body: str, expected: set[str]) -> None:
    singer = make_entry("Zorvane", slug="singer", needs=MUSIC, occupations=("singer",), fame=2)
    alias = Alias("Zorvane", frozenset({"reality"}))
    contestant = make_entry("Zorvane Hoggestan", alias, slug="contestant", occupations=("reality",))
    tagging = Tagger(Gazetteer.of([singer, contestant])).tag("", body, "en")
    assert {person.id for person in tagging.people} == expected
