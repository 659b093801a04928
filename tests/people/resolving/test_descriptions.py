"""Titles, ages and occupations next to a name (marked with asterisks) that reveal a namesake."""

import pytest

from aggregator.people.resolving.namesakes import contradicts_entry, follows_own_occupation, is_namesake
from tests.support.gazetteer_entries import make_entry
from tests.support.marked_names import in_body, in_title, locate_name, make_state

ATHLETE = make_entry("Al Fenn", occupations=("athlete",), born=1980)


def is_contradicted(example, entry=ATHLETE, year=2026):
    return contradicts_entry(make_state(example, year), *locate_name(example), entry)


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("They met Councillor *Al Fenn* there."), True),
        (in_body("They met Prof. *Al Fenn* there."), True),
        (in_body("They met the councillor, *Al Fenn* and others."), False),
        (in_body("They met *Al Fenn* (Labour) there."), True),
        (in_body("They met *Al Fenn* II there."), True),
        (in_body("They met *Al Fenn* V of Marrow there."), True),
        (in_body("To *Al Fenn* I owe it all."), False),
        (in_body("It was *Al Fenn* v of course the rest."), False),
        (in_body("They met *Al Fenn*. II is the sequel."), False),
        (in_body("They met *Al Fenn* Tuesday night."), False),
        (in_body("They met *Al Fenn* of the water board there."), True),
        (in_body("They met *Zeq* of the water board there."), False),
    ],
    ids=str,
)
def test_an_office_a_numeral_or_an_employer_marks_a_namesake(example, expected):
    assert is_namesake(*locate_name(example), ("actor",), fame=1) is expected


def test_a_famous_entertainer_may_hold_an_office():
    passage, hit = locate_name(in_body("They met Mayor *Al Fenn* there."))
    assert is_namesake(passage, hit, ("actor",), fame=2)
    assert not is_namesake(passage, hit, ("actor",), fame=3)


@pytest.mark.parametrize(
    ("example", "occupation", "expected"),
    [
        (in_body("*Al Fenn*, a retired dentist, won."), "actor", True),
        (in_body("*Al Fenn*, an actor turned dentist, won."), "actor", False),
        (in_body("*Al Fenn*, a friend of a dentist, won."), "actor", False),
        (in_body("*Al Fenn*, a kind man, won."), "actor", False),
        (in_body("*Al Fenn*, a former diplomat, won."), "actor", True),
        (in_body("*Al Fenn*, a former diplomat, won."), "politician", False),
        (in_body("*Al Fenn*, a former diplomat, won."), "lawyer", False),
    ],
    ids=str,
)
def test_a_description_must_fit_the_occupation(example, occupation, expected):
    assert is_namesake(*locate_name(example), (occupation,), fame=1) is expected


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_title("*Al Fenn*, 41, wins"), True),
        (in_title("*Al Fenn*, 42, wins"), False),
        (in_title("*Al Fenn*, 50, wins"), False),
        (in_title("*Al Fenn*, 51, wins"), True),
        (in_title("*Al Fenn* dies at 80"), True),
        (in_title("Mother of *Al Fenn* dies at 80"), False),
        (in_title("*Al Fenn* wins"), False),
    ],
    ids=str,
)
def test_a_stated_age_may_differ_by_four_years(example, expected):
    assert is_contradicted(example) is expected


def test_any_age_fits_an_unknown_year_of_birth():
    assert not is_contradicted(in_title("*Al Fenn*, 19, wins"), make_entry("Al Fenn"))


def test_the_age_is_compared_with_the_date_of_the_story():
    example = in_title("*Al Fenn*, 20, wins")
    assert not is_contradicted(example, year=2000)
    assert is_contradicted(example, year=2010)
    assert is_contradicted(in_title("*Al Fenn*, 40, wins"), year=2000)


@pytest.mark.parametrize(
    ("example", "occupations", "fame", "expected"),
    [
        (in_title("Novelist *Al Fenn* Wins"), ("athlete",), 2, True),
        (in_title("Novelist *Al Fenn* Wins"), ("athlete",), 3, False),
        (in_title("Novelist *Al Fenn* Wins"), ("athlete", "journalist"), 2, False),
        (in_title("Novelist *Al Fenn* Wins"), ("other",), 2, False),
        (in_title("Boxer *Al Fenn* Wins"), ("athlete",), 2, False),
        (in_title("Meeting A Novelist, *Al Fenn* Smiles"), ("athlete",), 2, False),
        (in_title("Architect *Al Fenn* gewinnt", "de"), ("athlete",), 2, False),
    ],
    ids=str,
)
def test_a_stated_occupation_must_be_in_one_of_the_persons_fields(example, occupations, fame, expected):
    assert is_contradicted(example, make_entry("Al Fenn", occupations=occupations, fame=fame)) is expected


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("They met actor *Zeq* there."), True),
        (in_body("They met actress *Zeq* there."), True),
        (in_body("They met singer *Zeq* there."), False),
        (in_body("They met the other *Zeq* there."), False),
        (in_body("They met an actor. *Zeq* left."), False),
    ],
    ids=str,
)
def test_the_persons_own_occupation_is_recognised_before_the_name(example, expected):
    assert follows_own_occupation(*locate_name(example), ("actor", "other")) is expected
