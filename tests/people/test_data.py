"""The shipped gazetteer. Tests that need every entry are together here, because building them takes a second."""

import tomllib
from pathlib import Path

import pytest

from aggregator.people import Tagger
from aggregator.people.gazetteer.check import find_problems
from aggregator.people.gazetteer.loading import load, load_for_check
from aggregator.people.gazetteer.rows import iter_outlines
from tests.support.gazetteer_entries import TODAY
from tests.support.newsroom import PEOPLE


@pytest.mark.slow
def test_the_shipped_gazetteer_has_no_errors() -> None:
    assert find_problems(load(), TODAY) == ()


@pytest.mark.slow
def test_the_outlines_of_the_shipped_rows_match_their_entries() -> None:
    entries = load().entries
    assert list(iter_outlines(entries)) == list(iter_outlines(dict(entries)))


def test_no_shipped_person_shares_a_name_with_the_invented_test_people(shipped_tagger: Tagger) -> None:
    invented_names = {
        name for person in tomllib.loads(PEOPLE)["person"] for name in (person["name"], *person["aliases"])
    }
    assert not {name for name in invented_names if shipped_tagger.gazetteer.find(name)}


@pytest.mark.slow
def test_the_shipped_gazetteer_has_over_four_thousand_people_from_all_fields() -> None:
    people = [entry.person for entry in load().entries.values()]
    occupations = {occupation for person in people for occupation in person.occupations}
    assert len(people) >= 4_000
    assert {"actor", "singer", "reality", "influencer", "royal", "athlete", "model", "presenter"} <= occupations


def test_the_shipped_couples_are_found(shipped_tagger: Tagger) -> None:
    assert [person.name for person in shipped_tagger.gazetteer.find("bennifer")] == ["Ben Affleck", "Jennifer Lopez"]


def test_nicknames_and_former_names_find_the_person(shipped_tagger: Tagger) -> None:
    for name, expected in (
        ("JLo", "Jennifer Lopez"),
        ("Hailey Baldwin", "Hailey Bieber"),
        ("6ix9ine", "Tekashi 6ix9ine"),
    ):
        assert [person.name for person in shipped_tagger.gazetteer.find(name)] == [expected]


@pytest.mark.slow
def test_the_shipped_files_have_no_contradictions() -> None:
    assert load_for_check(None)[0] == ()


def test_a_users_people_are_checked_against_the_shipped_ones(tmp_path: Path) -> None:
    person = next(iter(load().entries.values())).person
    people_file = tmp_path / "people.toml"
    people_file.write_text(f"[[person]]\nname = {person.name!r}\nid = 'somebody-else'\n", encoding="utf-8")
    assert load(people_file).person("somebody-else").id == person.id


def test_every_merged_id_resolves_to_a_shipped_person() -> None:
    gazetteer = load()
    assert gazetteer.merged
    assert all(old not in gazetteer.entries and new in gazetteer.entries for old, new in gazetteer.merged.items())


@pytest.mark.parametrize(
    ("label", "person_id", "name"),
    [("Octomom", "octomom", "Natalie Suleman"), ("Human Ken Doll", "human-ken-doll", "Jessica Alves")],
)
def test_a_label_of_the_press_tags_the_person_under_their_own_name(
    shipped_tagger: Tagger, label: str, person_id: str, name: str
) -> None:
    for spelling in (label, name):
        (person,) = shipped_tagger.tag(f"{spelling} gives an interview", "").people
        assert (person.id, person.name) == (person_id, name)


@pytest.mark.slow
def test_a_users_entry_under_a_persons_earlier_name_extends_that_person(tmp_path: Path) -> None:
    people_file = tmp_path / "people.toml"
    people_file.write_text("[[person]]\nname = 'Octomom'\naliases = ['Zorvane']\n", encoding="utf-8")
    assert [person.id for person in load(people_file).find("Zorvane")] == ["octomom"]
