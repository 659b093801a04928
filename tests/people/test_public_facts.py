"""Neither the facts on a page nor the visitors' list of people has anything that the operator has entered."""

from datetime import date

import pytest

from aggregator.people import load
from aggregator.people.facts import PersonFacts, get_facts
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.changes.operations import Merge
from aggregator.people.gazetteer.for_visitors import list_own_ids, restrict_for_visitors
from aggregator.people.gazetteer.journal import Journal
from aggregator.people.public_facts import get_public_facts

TODAY = date(2026, 11, 1)
FILES = {
    "cast": """id,name,aliases,occupations,born,qid,fame,links
mara-quill,Mara Quill,Mad Mara,singer,1970,,2,spouse:ivo-rell@2005-
ivo-rell,Ivo Rell,,actor,1965,,2,
gil-thorne,Gil Thorne,,actor,1940,,2,spouse:ada-thorne@1970-
ada-thorne,Ada Thorne,,writer,1945,,2,
otto-vane,Otto Vane,,actor,1960,,2,spouse:una-brack@1995-2001
una-brack,Una Brack,,actor,1961,,2,
eli-marsh,Eli Marsh,,actor,1948,,2,sibling:ada-thorne
the-bellbuoys,The Bellbuoys,,band,,,2,
""",
    "wikidata": "id,qid,born,died,links\ngil-thorne,Q901,1940,2019,\n",
    "couples": "name,people\nMarivo,mara-quill; ivo-rell\n",
    "groups": """id,name,aliases,kind,members
quills,The Quills,,family,mara-quill; ivo-rell
the-bellbuoys,The Bellbuoys,,band,mara-quill; ivo-rell
""",
    "not_people": "name,kind\n",
}
MARA = '[[person]]\nname = "Mara Quill"\n'
MEMBERS = 'members = ["Mara Quill", "Ivo Rell"]\n'
CLIENT = '[[person]]\nname = "Emeric Fallow"\nlinks = ["sibling:ivo-rell"]\n'


@pytest.fixture
def load_people(tmp_path, monkeypatch):
    """Returns a function that loads invented people with a people file of this text."""
    folder = tmp_path / "shipped"
    folder.mkdir()
    for name, text in FILES.items():
        (folder / f"{name}.csv").write_text(text, encoding="utf-8")
    monkeypatch.setattr(loading, "DATA", folder)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))

    def load_people(text):
        (tmp_path / "people.toml").write_text(text, encoding="utf-8")
        return load(tmp_path / "people.toml")

    return load_people


@pytest.mark.parametrize(
    ("text", "secret"),
    [
        (f'{MARA}aliases = ["Hedwig Zumbrot"]', "Zumbrot"),
        (f'{MARA}occupations = ["falconer"]', "falconer"),
        (f"{MARA}born = 1947", "1947"),
        (f"{MARA}died = 2024", "2024"),
        (f'{MARA}qid = "Q777"', "Q777"),
        (f'{MARA}links = ["sibling:ada-thorne"]', "Ada Thorne"),
        (f'{MARA}links = ["spouse:ivo-rell@2005-"]', "Marivo"),
        ('[[person]]\nname = "Ivo Rell"\ndied = 2024', "2024"),
        ('[[person]]\nname = "Ivo Rell"\ndied = 2024', "former"),
        (f'[[group]]\nname = "Harbour Accounts"\nkind = "team"\n{MEMBERS}', "Harbour Accounts"),
        (f'[[group]]\nname = "Zorvanauts"\nkind = "band"\n{MEMBERS}', "Zorvanauts"),
    ],
)
def test_a_fact_that_the_operator_has_entered_is_not_shown(load_people, text, secret):
    gazetteer = load_people(text)
    assert secret in repr(get_facts(gazetteer, "mara-quill", TODAY))
    shown = repr(get_public_facts(gazetteer, "mara-quill", TODAY))
    assert secret not in shown
    assert "operator" not in shown


def test_the_members_of_the_operators_band_are_not_shown(load_people):
    gazetteer = load_people(f'[[group]]\nname = "Zorvanauts"\nkind = "band"\n{MEMBERS}')
    assert get_facts(gazetteer, "zorvanauts", TODAY).related
    assert not get_public_facts(gazetteer, "zorvanauts", TODAY).related


@pytest.mark.parametrize("slug", ["mara-quill", "gil-thorne", "ada-thorne"])
def test_all_shipped_facts_are_shown(load_people, slug):
    gazetteer = load_people("")
    assert get_public_facts(gazetteer, slug, TODAY) == get_facts(gazetteer, slug, TODAY)


def test_a_hidden_person_leaves_no_link_and_no_former_id(load_people, tmp_path):
    load_people(f'{CLIENT}[[person]]\nname = "Emeric Dunnock"')
    Journal(tmp_path / "people.toml").write(Merge("emeric-dunnock", "emeric-fallow"))
    gazetteer = load(tmp_path / "people.toml")
    restricted = restrict_for_visitors(gazetteer, list_own_ids(gazetteer))
    assert gazetteer.merged == {"emeric-dunnock": "emeric-fallow"}
    assert restricted.merged == {}
    assert "emeric" not in repr(dict(restricted.entries)).lower()


@pytest.mark.parametrize(
    "text",
    [
        '[[couple]]\nnames = ["Quillrello"]\npeople = ["Mara Quill", "Ivo Rell"]',
        f'[[group]]\nname = "Harbour Accounts"\nkind = "team"\n{MEMBERS}',
    ],
)
def test_visitors_get_the_shipped_couples_and_groups_and_no_others(load_people, text):
    restricted = restrict_for_visitors(load_people(text), frozenset())
    assert [couple.name for couple in restricted.couples] == ["Marivo"]
    assert {group.name for group in restricted.groups} == {"The Quills", "The Bellbuoys"}


def test_the_operators_band_hides_none_of_the_shipped_groups(load_people):
    shipped = get_public_facts(load_people(""), "mara-quill", TODAY)
    gazetteer = load_people(f'[[group]]\nname = "Zorvanauts"\nkind = "band"\n{MEMBERS}')
    assert get_public_facts(gazetteer, "mara-quill", TODAY) == shipped
    assert "The Bellbuoys" in [relative.name for relative in shipped.related]


def test_a_marriage_that_is_over_stays_former_without_the_death_that_the_operator_has_entered(load_people):
    gazetteer = load_people('[[person]]\nname = "Otto Vane"\ndied = 2024')
    statuses = {relative.id: relative.status for relative in get_public_facts(gazetteer, "una-brack", TODAY).related}
    assert statuses == {"otto-vane": "former"}


def test_a_shipped_person_whom_the_operator_has_edited_is_not_one_of_the_operators_own(load_people):
    assert list_own_ids(load_people(f"{MARA}born = 1947\n{CLIENT}")) == {"emeric-fallow"}


def test_a_shipped_death_is_shown_beside_the_operators_other_edits(load_people):
    gazetteer = load_people('[[person]]\nname = "Gil Thorne"\nborn = 1941')
    _, spouse = get_public_facts(gazetteer, "ada-thorne", TODAY).related
    assert (spouse.status, spouse.description) == ("former", "married in 1970, died 2019")


def test_the_facts_of_the_operators_own_person_do_not_say_who_has_entered_them(load_people):
    assert get_public_facts(load_people(CLIENT), "emeric-fallow", TODAY) == PersonFacts()


def test_a_death_that_the_operator_has_entered_changes_nothing_about_a_sibling(load_people):
    shipped = get_public_facts(load_people(""), "ada-thorne", TODAY).related
    assert (
        get_public_facts(load_people('[[person]]\nname = "Eli Marsh"\ndied = 2024'), "ada-thorne", TODAY).related
        == shipped
    )
