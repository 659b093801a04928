"""A name with a nickname or an honour is found under its plain form too."""

import csv

import pytest

from aggregator.people import load
from aggregator.people.gazetteer.imports.intake import import_roster
from aggregator.people.gazetteer.imports.plain_names import find_plain_name

pytestmark = pytest.mark.usefixtures("small_gazetteer")


def import_names(folder, *rows, header=("Client",)):
    with (folder / "clients.csv").open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows([header, *rows])
    report, roster, _ = import_roster(folder / "people.toml", folder / "clients.csv", "Clients")
    return report, roster


def find_shipped_person():
    people = (entry.person for entry in load().entries.values() if not entry.aliases[0].needs)
    return next(person for person in people if " " in person.name and "chef" not in person.occupations)


@pytest.mark.parametrize(
    "typed",
    [
        'Hetty "Het" Quorn',
        "Hetty „Het“ Quorn",
        "Hetty ‘Big Het’ Quorn",
        "Hetty 'Het' Quorn",
        "Hetty (Het) Quorn",
        "Dame Hetty Quorn DBE",
        "Hetty Quorn, CH, OBE",
    ],
)
def test_the_plain_name_has_no_nickname_or_honour(typed):
    assert find_plain_name(typed) == "Hetty Quorn"


@pytest.mark.parametrize("typed", ["Hetty Quorn", '"Big Het" Quorn', "Dame Hetty", "D'Arcy O'Quorn", "Ott van 't Veen"])
def test_a_plain_name_must_differ_and_have_two_words(typed):
    assert find_plain_name(typed) is None


@pytest.mark.parametrize(
    ("typed", "id"), [('Hetty "Het" Quorn', "hetty-het-quorn"), ("Dame Hetty Quorn, DBE", "dame-hetty-quorn-dbe")]
)
def test_a_person_keeps_the_typed_name_and_gains_the_plain_one(tmp_path, typed, id):
    import_names(tmp_path, [typed])
    assert [(person.id, person.name) for person in load(tmp_path / "people.toml").find("Hetty Quorn")] == [(id, typed)]
    assert import_names(tmp_path, [typed])[0].unchanged == 1


def test_a_person_who_was_added_without_the_plain_name_gains_it(tmp_path):
    (tmp_path / "people.toml").write_text("[[person]]\nname = 'Hetty \"Het\" Quorn'\n", encoding="utf-8")
    import_names(tmp_path, ['Hetty "Het" Quorn'])
    assert [person.id for person in load(tmp_path / "people.toml").find("Hetty Quorn")] == ["hetty-het-quorn"]


def test_a_shipped_person_is_not_added_twice(tmp_path):
    person = find_shipped_person()
    report, roster = import_names(tmp_path, [f"Sir {person.name} CBE"])
    assert (report.added, roster.plan.joined) == (0, (person.id,))


@pytest.mark.parametrize("nickname", ['"Pip"', "(Pip)", "‘Big Pip’"])
def test_a_nickname_tells_a_client_from_a_shipped_person(tmp_path, nickname):
    person = find_shipped_person()
    typed = person.name.replace(" ", f" {nickname} ", 1)
    report, roster = import_names(tmp_path, [typed])
    gazetteer = load(tmp_path / "people.toml")
    assert report.added == 1
    assert roster.plan.joined == tuple(each.id for each in gazetteer.find(typed)) != (person.id,)
    assert [each.id for each in gazetteer.find(person.name)] == [person.id]


@pytest.mark.parametrize("alias", ["The Pip", "The Pip {surname}"])
def test_a_shipped_person_who_has_the_nickname_is_not_added_twice(tmp_path, alias):
    person = find_shipped_person()
    alias = alias.format(surname=person.name.split()[-1])
    import_names(tmp_path, [person.name, alias], header=("Name", "Other names"))
    report, roster = import_names(tmp_path, [person.name.replace(" ", ' "The Pip" ', 1)])
    assert report.added == 0
    assert roster.plan.joined == ()  # the person is in the roster already


def test_a_shipped_name_with_another_occupation_is_reported(tmp_path):
    typed = f"Sir {find_shipped_person().name}"
    report, roster = import_names(tmp_path, [typed, "chef"], header=("Name", "Occupation"))
    assert (report.added, roster.unplaced) == (0, (typed,))


def test_namesakes_with_different_nicknames_stay_two_people(tmp_path):
    _, roster = import_names(tmp_path, ['Ott "Big" Quorn'], ['Ott "Little" Quorn'])
    assert roster.plan.joined == ("ott-big-quorn", "ott-little-quorn")


@pytest.mark.parametrize("column", ["Name", "Person"])
def test_a_column_of_names_comes_before_that_of_clients(tmp_path, column):
    _, roster = import_names(tmp_path, ["Ferry Films", "Hetty Quorn"], header=("Client", column))
    assert roster.plan.joined == ("hetty-quorn",)
