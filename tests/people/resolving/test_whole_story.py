"""Rules that depend on the whole story. Asterisks mark the names to tag."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias, Couple, Group, Relationship
from tests.support.gazetteer_entries import make_entry
from tests.support.marked_names import Example, in_body, in_title, make_state, mark_mentions

PEOPLE = (
    make_entry("Zelda Quarrymoor", fame=3, born=1980, links=(Relationship("spouse", "orlo-vantongeren"),)),
    make_entry("Orlo Vantongeren", born=1950),
    make_entry("Tarnello"),
    make_entry("Ostrava", fame=3),
    make_entry("Jane Oddlestone"),
    make_entry("The Zorbles", occupations=("band",)),
    make_entry("Al Fenn"),
    make_entry("Zelda Brelk", Alias("Quorvo", frozenset({"es"}))),
)
COUPLE = Couple("Zelorlo", ("zelda-quarrymoor", "orlo-vantongeren"))
BAND = Group.of("the-zorbles", "The Zorbles", (), "band", ("al-fenn", "jane-oddlestone"))
TAGGER = Tagger(Gazetteer.of(PEOPLE, [COUPLE], ["Harriet Blumquist", "Al Fenn Bridge"], groups=[BAND]))


@pytest.mark.parametrize(
    "example",
    [
        in_body("They met Paul Tarnello there. Then Tarnello left."),
        in_body("They met Paul Ostrava there. Then *Ostrava* left."),
        in_body("They met Paul Zelorlo there. Then Zelorlo left."),
        in_body("They met *Tarnello* there. Then Paul Tarnello left."),
    ],
    ids=str,
)
def test_a_one_word_name_that_starts_as_a_strangers_is_rejected_everywhere_unless_it_is_famous(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example", [in_body("They read about jane oddlestone, a dentist. Then *Jane Oddlestone* left.")], ids=str
)
def test_a_lower_case_occurrence_does_not_introduce_a_namesake(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("They met Mayor *Zelda Quarrymoor* there."),
        in_body("They met Mayor Zelda Quarrymoor there. The voters went to the ballot."),
    ],
    ids=str,
)
def test_a_famous_office_holder_is_a_namesake_only_in_a_civic_story(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    ("example", "text"),
    [
        (in_body("They met Harriet Blumquist there."), "Harriet Blumquist"),
        (in_body("They crossed al fenn bridge in May. It rained."), "al fenn bridge"),
    ],
    ids=str,
)
def test_a_listed_phrase_is_neither_a_known_nor_an_unknown_person(example, text):
    tagging = TAGGER.tag(example.title, example.body)
    assert [(rejected.text, rejected.why) for rejected in tagging.rejected] == [(text, "not a person")]
    assert tagging.people == ()
    assert tagging.names == ()


@pytest.mark.parametrize(
    "example",
    [
        in_body("They liked *Zelda Quarrymoor*-Vantongeren best."),
        in_body("She starred in Zelda Quarrymoor, Vantongeren said."),
    ],
    ids=str,
)
def test_a_relatives_surname_after_the_name_does_not_excuse_other_reasons(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        Example("*The Zorbles* go on tour", "*Al Fenn* is glad."),
        in_title("*The Zorbles*'s *Al Fenn* goes on tour"),
        in_title("*The Zorbles*: singer *Al Fenn* is glad"),
    ],
    ids=str,
)
def test_a_band_is_tagged_beside_a_member_if_the_title_names_it(example):
    assert mark_mentions(TAGGER, example) == example


def test_the_given_language_is_used_instead_of_the_detected_one():
    title = "Quorvo was seen in the city"
    assert TAGGER.tag(title, "", "es").people
    assert not TAGGER.tag(title, "").people


def test_the_language_is_detected_from_the_body_if_there_is_no_title():
    assert TAGGER.tag("", "El novio de Quorvo habla de la boda con su familia en el estreno.").people


def test_only_an_english_headline_is_checked_for_a_death_or_a_crime():
    assert make_state(in_title("Tarnello arrested after crash")).is_grave
    assert not make_state(in_title("Tarnello arrested after crash", "es")).is_grave


def test_a_story_is_off_topic_from_sixty_different_words():
    words = [f"plank{number}" for number in range(60)]
    assert make_state(in_body(" ".join(words))).is_off_topic
    assert not make_state(in_body(" ".join(words[1:]))).is_off_topic
