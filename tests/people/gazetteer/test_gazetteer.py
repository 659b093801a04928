from pathlib import Path

import pytest

from aggregator.errors import BadGazetteer, UnknownPerson
from aggregator.people import Gazetteer, load
from aggregator.people.gazetteer.entry import Alias, Couple, Group, Relationship
from aggregator.people.gazetteer.loading import load_for_check
from tests.support.gazetteer_entries import make_entry


def test_a_person_is_found_by_any_spelling_of_any_alias(invented_gazetteer: Gazetteer) -> None:
    assert [person.id for person in invented_gazetteer.find("NIM DE LA CRUX")] == ["nim-de-la-crux"]
    assert invented_gazetteer.find("vanto") == invented_gazetteer.find("Orlo Vantongeren")


def test_the_name_of_a_couple_finds_both(invented_gazetteer: Gazetteer) -> None:
    assert [person.id for person in invented_gazetteer.find("Zelorlo")] == ["zelda-quarrymoor", "orlo-vantongeren"]


def test_all_namesakes_are_found(invented_gazetteer: Gazetteer) -> None:
    assert len(invented_gazetteer.find("Sam Twinner")) == 2


def test_an_unknown_spelling_suggests_the_nearest_names(invented_gazetteer: Gazetteer) -> None:
    assert invented_gazetteer.nearest("zelda quarymor")[0] == "Zelda Quarrymoor"
    assert len(invented_gazetteer.nearest("quarrymoor", limit=2)) <= 2


def test_a_first_name_suggests_the_best_known_people_first() -> None:
    gazetteer = Gazetteer.of(
        [make_entry("Marlo Abbott"), make_entry("Marlo Vance", fame=3), make_entry("Marla"), make_entry("Ida Marlowe")]
    )
    assert gazetteer.nearest("marlo") == ("Marlo Vance", "Marlo Abbott", "Marla")
    assert gazetteer.nearest("abott", limit=1) == ("Marlo Abbott",)


def test_a_query_of_a_million_characters_has_no_suggestions(invented_gazetteer: Gazetteer) -> None:
    assert invented_gazetteer.nearest("x" * 1_000_000) == ()


def test_an_unknown_id_raises_an_error_that_names_it(invented_gazetteer: Gazetteer) -> None:
    with pytest.raises(UnknownPerson, match="nobody-at-all"):
        invented_gazetteer.person("nobody-at-all")


def test_links_are_symmetric(invented_gazetteer: Gazetteer) -> None:
    assert invented_gazetteer.relation("ib", "tavish") == "child"
    assert invented_gazetteer.relation("tavish", "ib") == "parent"
    assert invented_gazetteer.relation("tavish", "marble") is None
    assert "zelda-quarrymoor" in invented_gazetteer.linked("orlo-vantongeren")


def test_a_shared_alias_is_rejected_naming_both_people() -> None:
    with pytest.raises(BadGazetteer, match=r"'Zip' of 'Bo Tarn' also belongs to 'Al Fenn'"):
        Gazetteer.of([make_entry("Al Fenn", "ZIP"), make_entry("Bo Tarn", "Zip")])


def test_an_alias_with_a_condition_can_be_shared() -> None:
    gazetteer = Gazetteer.of([make_entry("Al Fenn", "Zip"), make_entry("Bo Tarn", Alias("Zip", frozenset({"music"})))])
    assert len(gazetteer.find("zip")) == 2


def test_a_duplicate_id_is_rejected_naming_both_people() -> None:
    with pytest.raises(BadGazetteer, match=r"id 'x' of 'Bo Tarn' is already used by 'Al Fenn'"):
        Gazetteer.of([make_entry("Al Fenn", slug="x"), make_entry("Bo Tarn", slug="x")])


def test_the_error_for_a_duplicate_person_suggests_an_alias() -> None:
    with pytest.raises(BadGazetteer, match="add other names with `aggregator people alias al-fenn NAME`"):
        Gazetteer.of([make_entry("Al Fenn"), make_entry("Al Fenn")])


@pytest.mark.parametrize("link", [Relationship("spouse", "nobody"), Relationship("rival", "al-fenn")])
def test_an_invalid_link_is_rejected(link: Relationship) -> None:
    with pytest.raises(BadGazetteer, match="invalid link"):
        Gazetteer.of([make_entry("Al Fenn"), make_entry("Bo Tarn", links=(link,))])


def test_a_couple_with_an_unknown_person_is_rejected() -> None:
    with pytest.raises(BadGazetteer, match="'Alnobody' includes 'nobody'"):
        Gazetteer.of([make_entry("Al Fenn")], [Couple("Alnobody", ("al-fenn", "nobody"))])


@pytest.mark.usefixtures("small_gazetteer")
def test_the_users_own_people_are_added(tmp_path: Path) -> None:
    people_file = tmp_path / "people.toml"
    people_file.write_text(
        '[[person]]\nname = "Quill Anstruther-Bean"\naliases = ["Quillo", "Bean {music}"]\n'
        'occupations = ["singer"]\nborn = 1999\nqid = "Q0"\n'
    )
    (person,) = load(people_file).find("quillo")
    assert person.id == "quill-anstruther-bean"
    assert person.born == 1999
    assert person.qid == "Q0"


@pytest.mark.usefixtures("small_gazetteer")
def test_a_missing_people_file_adds_nobody(tmp_path: Path) -> None:
    assert load(tmp_path / "none.toml").entries.keys() == load().entries.keys()


@pytest.mark.usefixtures("small_gazetteer")
def test_a_users_alias_that_is_a_shipped_name_is_ignored_and_reported(tmp_path: Path) -> None:
    people_file = tmp_path / "people.toml"
    people_file.write_text('[[person]]\nname = "Quill Anstruther-Bean"\naliases = ["kim kardashian", "Quillo"]\n')
    gazetteer = load(people_file)
    assert [person.id for person in gazetteer.find("kim kardashian")] == ["kim-kardashian"]
    assert [person.id for person in gazetteer.find("quillo")] == ["quill-anstruther-bean"]
    (problem,) = gazetteer.faults
    assert "people.toml, person 1: the alias 'kim kardashian' of 'Quill Anstruther-Bean'" in problem


@pytest.mark.usefixtures("small_gazetteer")
def test_a_users_id_redirects_to_the_shipped_id(tmp_path: Path) -> None:
    people_file = tmp_path / "people.toml"
    people_file.write_text(
        '[[person]]\nname = "Zendaya"\nid = "my-star"\naliases = ["Daya Quill"]\n'
        '[[person]]\nname = "Quill Anstruther-Bean"\n'
        '[[couple]]\nnames = ["Quillaya"]\npeople = ["my-star", "quill-anstruther-bean"]\n'
    )
    gazetteer = load(people_file)
    assert [person.id for person in gazetteer.find("daya quill")] == ["zendaya"]
    assert gazetteer.person("my-star").id == "zendaya"
    assert [person.id for person in gazetteer.find("quillaya")] == ["zendaya", "quill-anstruther-bean"]
    assert load_for_check(people_file)[0] == ()


@pytest.mark.usefixtures("small_gazetteer")
def test_a_users_person_is_merged_with_the_shipped_one(tmp_path: Path) -> None:
    people_file = tmp_path / "people.toml"
    people_file.write_text(
        '[[person]]\nname = "Zendaya"\naliases = ["Daya Quill"]\noccupations = ["singer"]\nborn = 1996\n'
    )
    (person,) = load(people_file).find("daya quill")
    assert person.id == "zendaya"
    assert person.occupations == ("singer",)
    assert person.born == 1996
    assert load_for_check(people_file)[0] == ()


@pytest.mark.usefixtures("small_gazetteer")
def test_a_users_alias_wins_over_a_shipped_alias(tmp_path: Path) -> None:
    people_file = tmp_path / "people.toml"
    people_file.write_text('[[person]]\nname = "Kimberly Quill"\naliases = ["Kim K"]\n')
    assert [person.id for person in load(people_file).find("kim k")] == ["kimberly-quill"]
    assert [person.id for person in load(people_file).find("kim kardashian")] == ["kim-kardashian"]


PAIR = (make_entry("Al Fenn", links=(Relationship("spouse", "bo-tarn", 2014, 2022),)), make_entry("Bo Tarn"))
QUAYS = Group.of("quays", "The Quays", (Alias("Quays"),), "band", ("al-fenn", "bo-tarn"), "x:1")


def test_the_years_of_a_link_are_the_same_in_both_directions() -> None:
    assert Gazetteer.of(PAIR).link("bo-tarn", "al-fenn") == Relationship("spouse", "al-fenn", 2014, 2022)


def test_companions_are_the_other_members_of_a_persons_groups() -> None:
    gazetteer = Gazetteer.of((*PAIR, make_entry("Cy Dunmore")), groups=[QUAYS])
    assert gazetteer.companions("al-fenn") == {"bo-tarn"}
    assert gazetteer.companions("cy-dunmore") == frozenset()
    assert [group.id for group in gazetteer.groups_of("bo-tarn")] == ["quays"]


def test_the_name_of_a_group_finds_its_members() -> None:
    assert len(Gazetteer.of(PAIR, groups=[QUAYS]).find("quays")) == 2


@pytest.mark.parametrize(
    ("group", "message"),
    [
        (Group.of("x", "Zeds", (), "band", ("al-fenn", "nobody")), "'Zeds' includes 'nobody'"),
        (Group.of("x", "Zeds", (), "gang", ("al-fenn", "bo-tarn")), "unknown kind 'gang' of 'Zeds'"),
        (Group.of("quays", "Zeds", (), "band", ("al-fenn", "bo-tarn")), "id 'quays' of group 'Zeds' also belongs"),
        (Group.of("x", "QUAYS", (), "band", ("al-fenn", "bo-tarn")), "'quays' of group 'QUAYS' also belongs"),
    ],
)
def test_a_conflicting_group_is_rejected(group: Group, message: str) -> None:
    with pytest.raises(BadGazetteer, match=message):
        Gazetteer.of(PAIR, groups=[QUAYS, group])
