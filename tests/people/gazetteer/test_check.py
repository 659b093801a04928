import pytest

from aggregator.people import Gazetteer
from aggregator.people.gazetteer.check import find_problems
from aggregator.people.gazetteer.entry import Alias, Couple, Entry, Group, Relationship
from tests.support.gazetteer_entries import TODAY, make_entry


@pytest.mark.parametrize(
    ("people", "message"),
    [
        ([make_entry("Al Fenn", "AL FENN")], "alias 'al fenn' is listed twice"),
        ([make_entry("Al Fenn", Alias("Alf", frozenset({"cheese"})))], "unknown condition 'cheese'"),
        ([make_entry("Al Fenn", "A")], "alias 'A' is too short"),
        ([make_entry("Al Fenn", born=2099)], "birth year 2099 is not between"),
        ([make_entry("Al Fenn", born=17)], "birth year 17 is not between"),
        ([make_entry("Al Fenn", "Al\nF. Fenn")], "alias 'Al\\nF. Fenn' contains non-printable characters"),
        ([make_entry("Al Fenn", slug="Al Fenn")], "id 'Al Fenn' is not a slug. Use 'al-fenn'"),
        ([make_entry("Al Fenn", fame=9)], "fame must be 1, 2 or 3, not 9"),
        ([make_entry("Al Fenn", occupations=())], "has no occupation"),
        ([make_entry("Al Fenn", qid="26")], "qid '26' is not a Wikidata id"),
        ([make_entry("Al Fenn", links=(Relationship("ex", "al-fenn"),))], "is linked to themselves"),
        (
            [
                make_entry("Al Fenn", born=1990, links=(Relationship("child", "bo"),)),
                make_entry("Bo", slug="bo", born=1991),
            ],
            "older than the child, not 1",
        ),
        (
            [make_entry("Al Fenn", links=(Relationship("ex", "bo", 2020, 2018),)), make_entry("Bo", slug="bo")],
            "ex Bo: ends in 2018, before it begins in 2020",
        ),
        (
            [make_entry("Al Fenn", links=(Relationship("ex", "bo", 2031),)), make_entry("Bo", slug="bo")],
            "year 2031 is not between",
        ),
        (
            [make_entry("Al Fenn", links=(Relationship("ex", "bo", 1980),)), make_entry("Bo", slug="bo", born=1991)],
            "ex Bo: year 1980 is not between",
        ),
        (
            [
                make_entry("Al Fenn", born=1980),
                make_entry("Alan Fenn", Alias("Al Fenn", frozenset({"music"})), born=1980),
            ],
            "Alan Fenn (alan-fenn) looks like a duplicate of Al Fenn (al-fenn)",
        ),
        ([make_entry("Al Fenn", qid="Q1"), make_entry("Bo Tarn", qid="Q1")], "qid Q1 is also used by Al Fenn"),
    ],
)
def test_a_problem_with_a_person_is_reported(people: list[Entry], message: str) -> None:
    assert any(message in problem for problem in find_problems(Gazetteer.of(people), TODAY))


def test_a_couple_with_one_person_is_reported() -> None:
    gazetteer = Gazetteer.of([make_entry("Al Fenn")], [Couple("Alal", ("al-fenn",), "x:1")])
    assert find_problems(gazetteer, TODAY) == ("x:1: Alal: a couple needs at least 2 people, not 1",)


def test_plausible_marriage_years_pass() -> None:
    pair = [
        make_entry("Al Fenn", born=1960, links=(Relationship("spouse", "bo", 1990, 2026),)),
        make_entry("Bo", slug="bo", born=1961),
    ]
    assert find_problems(Gazetteer.of(pair), TODAY) == ()


@pytest.mark.parametrize(
    ("group", "message"),
    [
        (Group.of("g", "Zeds", (), "band", ("bo",)), "Zeds: a group needs at least 2 members, not 1"),
        (Group.of("g", "Zeds", (), "band", ("bo", "al-fenn", "bo")), "Zeds: member 'bo' is listed twice"),
        (Group.of("g", "Zeds", (Alias("ZEDS"),), "band", ("bo", "al-fenn")), "Zeds: alias 'zeds' is listed twice"),
        (
            Group.of("g", "Zeds", (Alias("Fenn"),), "band", ("bo", "al-fenn")),
            "'Fenn' is also an alias of Al Fenn, so it never matches",
        ),
    ],
)
def test_a_problem_with_a_group_is_reported(group: Group, message: str) -> None:
    people = [make_entry("Al Fenn", "Fenn"), make_entry("Bo", slug="bo")]
    (problem,) = find_problems(Gazetteer.of(people, groups=[group]), TODAY)
    assert message in problem


def test_a_group_may_share_the_id_and_name_of_its_own_entry() -> None:
    people = [make_entry("Zeds", slug="zeds"), make_entry("Al Fenn"), make_entry("Bo", slug="bo")]
    group = Group.of("zeds", "Zeds", (), "band", ("al-fenn", "bo"))
    assert find_problems(Gazetteer.of(people, groups=[group]), TODAY) == ()


def test_namesakes_born_in_different_years_pass() -> None:
    music = frozenset({"music"})
    people = [make_entry("Al Fenn", born=1980), make_entry("Al Fenn", slug="al-2", born=1970, needs=music)]
    assert find_problems(Gazetteer.of(people), TODAY) == ()


def test_a_parent_of_plausible_age_passes() -> None:
    family = [
        make_entry("Al Fenn", born=1960, links=(Relationship("child", "bo"),)),
        make_entry("Bo", slug="bo", born=1991),
    ]
    assert find_problems(Gazetteer.of(family), TODAY) == ()
