"""The facts shown about a person, combined from the shipped files, Wikidata and the user's file."""

from datetime import date
from pathlib import Path

import pytest

from aggregator.people import Gazetteer, load
from aggregator.people.facts import PersonFacts, RelatedPerson, get_facts, is_listed
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.changes.operations import Add, Merge
from aggregator.people.gazetteer.entry import FROM_LIST, FROM_USER, Provenance
from aggregator.people.gazetteer.journal import Journal

TODAY = date(2026, 11, 1)
FILES = {
    "cast": """id,name,aliases,occupations,born,qid,fame,links
mara-quill,Mara Quill,Mad Mara,singer,1970,,2,spouse:otto-vane@1995-2001; spouse:ivo-rell@2005-; partner:ned-oss@2020-
otto-vane,Otto Vane,Otto Vayne,actor,1960,,2,spouse:una-brack
ivo-rell,Ivo Rell,,actor,1965,,1,
ned-oss,Ned Oss,,other,1972,,1,
pip-quill,Pip Quill,,actor,2008,,2,parent:mara-quill
una-brack,Una Brack,,actor,1961,,1,
gil-thorne,Gil Thorne,,actor,1940,,1,spouse:ada-thorne@1970-
ada-thorne,Ada Thorne,,writer,1945,,1,
eli-marsh,Eli Marsh,,actor,1880,,1,spouse:fay-marsh@1910-
fay-marsh,Fay Marsh,,actor,,,1,
rex-dole,Rex Dole,,actor,1980,,1,spouse:tia-dole@2010-
tia-dole,Tia Dole,,actor,1981,,1,
vic-tamm,Vic Tamm,,private,1980,,2,
""",
    "wikidata": """id,qid,born,died,links
gil-thorne,Q901,1940,2019,
tia-dole,Q902,,,spouse:rex-dole@2010-?
""",
    "merged": "old_id,id\notto-vayne,otto-vane\n",
    "couples": "name,people\nMarotto,mara-quill; otto-vane\nMarned,mara-quill; ned-oss\n",
    "groups": "id,name,aliases,kind,members\nquills,The Quills,,family,mara-quill; pip-quill; ned-oss\n",
    "not_people": "name,kind\n",
}


@pytest.fixture
def people_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Install shipped files of invented people, and return the path of the user's people file."""
    folder = tmp_path / "shipped"
    folder.mkdir()
    for name, text in FILES.items():
        (folder / f"{name}.csv").write_text(text, encoding="utf-8")
    monkeypatch.setattr(loading, "DATA", folder)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    return tmp_path / "people.toml"


def load_cached(people_file: Path, text: str = "") -> Gazetteer:
    """Write the people file and load it twice, so that the result comes from the cache."""
    people_file.write_text(text, encoding="utf-8")
    load(people_file)
    return load(people_file)


def get_relative(gazetteer: Gazetteer, slug: str, relative_id: str) -> RelatedPerson:
    (relative,) = (relative for relative in get_facts(gazetteer, slug, TODAY).related if relative.id == relative_id)
    return relative


@pytest.mark.parametrize(
    ("slug", "relative_id", "status", "description"),
    [
        ("mara-quill", "otto-vane", "former", "spouse, 1995\N{EN DASH}2001"),
        ("mara-quill", "ivo-rell", "unknown", "married in 2005"),
        ("mara-quill", "ned-oss", "unknown", "relationship began in 2020"),
        ("otto-vane", "una-brack", "unknown", "listed as spouse"),
        ("ada-thorne", "gil-thorne", "former", "married in 1970, died 2019"),
        ("gil-thorne", "ada-thorne", "former", "married in 1970"),
        ("fay-marsh", "eli-marsh", "former", "married in 1910"),
        ("rex-dole", "tia-dole", "former", "past marriage, from 2010"),
    ],
)
def test_a_shipped_relationship_is_never_shown_as_current(
    people_file: Path, slug: str, relative_id: str, status: str, description: str
) -> None:
    relative = get_relative(load_cached(people_file), slug, relative_id)
    assert relative.status == status
    assert relative.description == description


def test_facts_record_their_source(people_file: Path) -> None:
    facts = get_facts(load_cached(people_file), "gil-thorne", TODAY)
    assert facts.died == 2019
    assert facts.qid == "Q901"
    assert facts.origins["died"] == Provenance("wikidata", "2025-02")
    assert facts.related[0].origin == FROM_LIST
    assert "Unverified" in facts.notice
    assert "December 2026" in facts.notice
    assert "Wikidata" in facts.notice


@pytest.mark.parametrize("slug", ["pip-quill", "ned-oss", "vic-tamm"])
def test_minors_and_private_people_are_found_but_have_no_facts(people_file: Path, slug: str) -> None:
    gazetteer = load_cached(people_file)
    assert gazetteer.lookup_ids(gazetteer.person(slug).name) == (slug,)
    assert not is_listed(gazetteer, slug, TODAY)
    assert get_facts(gazetteer, slug, TODAY) == PersonFacts(stories_only=True)


def test_a_minor_is_listed_from_the_year_after_the_18th_birthday(people_file: Path) -> None:
    assert is_listed(load_cached(people_file), "pip-quill", date(2027, 1, 1))


def test_a_profile_leaves_out_minors_and_the_names_of_unconfirmed_couples(people_file: Path) -> None:
    facts = get_facts(load_cached(people_file), "mara-quill", TODAY)
    assert "pip-quill" not in {relative.id for relative in facts.related}
    assert {group.name: group.members for group in facts.groups} == {"The Quills": ("Ned Oss",)}


def test_a_person_whom_the_user_adds_without_an_occupation_is_listed(people_file: Path) -> None:
    Journal(people_file).write(Add("Wren Foxglove"))
    assert is_listed(load_cached(people_file), "wren-foxglove", TODAY)


def test_the_users_file_corrects_shipped_facts(people_file: Path) -> None:
    gazetteer = load_cached(
        people_file,
        """
        [[person]]
        name = "Gil Thorne"
        born = 1946
        died = false
        [[person]]
        name = "Otto Vane"
        died = 2025
        fame = 1
        [[person]]
        name = "Rex Dole"
        links = ["spouse:Tia Dole@2011-"]
        [[person]]
        name = "Ned Oss"
        occupations = ["chef"]
        links = ["partner:Mara Quill@2020-2024"]
        """,
    )
    gil = get_facts(gazetteer, "gil-thorne", TODAY)
    assert gil.born == 1946
    assert gil.died is None
    assert gil.origins == {"born": FROM_USER}
    assert gil.occupations == ("actor",)
    assert gazetteer.entries["otto-vane"].died == 2025
    assert gazetteer.entries["otto-vane"].fame == 1
    assert get_relative(gazetteer, "tia-dole", "rex-dole").description == "spouse, since 2011"
    assert get_relative(gazetteer, "mara-quill", "ned-oss").until == 2024
    assert is_listed(gazetteer, "ned-oss", TODAY)


def test_a_different_wikidata_id_in_the_users_file_drops_the_shipped_facts(people_file: Path) -> None:
    facts = get_facts(load_cached(people_file, '[[person]]\nname = "Gil Thorne"\nqid = "Q5000"'), "gil-thorne", TODAY)
    assert facts.qid == "Q5000"
    assert facts.died is None


def test_a_merged_id_resolves_to_both_ids(people_file: Path) -> None:
    gazetteer = load_cached(people_file)
    assert gazetteer.lookup_ids("otto-vayne") == gazetteer.ids("otto-vayne") == ("otto-vane", "otto-vayne")


def test_the_users_files_may_still_use_a_merged_id(people_file: Path) -> None:
    Journal(people_file).write(Merge("otto-vayne", "otto-vane"))
    gazetteer = load_cached(
        people_file,
        """
        [[person]]
        name = "Otto Vayne"
        born = 1959
        [[person]]
        name = "Wren Foxglove"
        links = ["parent:otto-vayne"]
        """,
    )
    assert gazetteer.faults == ()
    assert gazetteer.person("otto-vane").born == 1959
    assert gazetteer.relation("otto-vane", "wren-foxglove") == "child"
