from pathlib import Path

import pytest

from aggregator.errors import BadGazetteer
from aggregator.people import load
from aggregator.people.gazetteer import people_toml

pytestmark = pytest.mark.usefixtures("small_gazetteer")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("[[person]\n", "Could not read"),
        ("people = 1\n", "only"),
        ("[person]\nname = 'A'\n", "only"),
        ("[[person]]\naliases = ['x']\n", "name is missing"),
        ("[[person]]\nname = '!!'\n", "name '!!'"),
        ("[[person]]\nname = 'Al'\nheight = 2\n", "unknown field 'height'"),
        ("[[person]]\nname = 'Al'\naliases = 'x'\n", "aliases must be a list of strings .* not 'x'"),
        ("[[person]]\nname = 'Al'\noccupations = [1]\n", "occupations must be a list of strings .* not \\[1\\]"),
        ("[[person]]\nname = 'Al'\nborn = 'x'\n", "born must be an integer, not 'x'"),
        ("[[person]]\nname = 'Al'\nqid = 5\n", "qid must be a string, not 5"),
    ],
)
def test_an_invalid_people_file_is_rejected(tmp_path: Path, text: str, message: str) -> None:
    path = tmp_path / "people.toml"
    path.write_text(text, encoding="utf-8")
    with pytest.raises(BadGazetteer, match=message):
        people_toml.read(path)


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_people_file_with_a_byte_order_mark_is_read(tmp_path: Path, encoding: str) -> None:
    path = tmp_path / "people.toml"
    path.write_text("[[person]]\nname = 'Zoë Ümber'\n", encoding=encoding)
    assert [entry.person.name for entry in people_toml.read(path)[0]] == ["Zoë Ümber"]


def test_a_legacy_encoding_is_rejected_with_advice(tmp_path: Path) -> None:
    path = tmp_path / "people.toml"
    path.write_text("[[person]]\nname = 'Mara'\n[[person]]\nname = 'Zoë'\n", encoding="cp1252")
    with pytest.raises(BadGazetteer, match=r"line 4 is not valid UTF-8\. Save the file as UTF-8"):
        people_toml.read(path)


def test_a_directory_in_place_of_the_people_file_is_rejected(tmp_path: Path) -> None:
    with pytest.raises(BadGazetteer, match="Could not read"):
        people_toml.read(tmp_path)


def test_a_users_couple_name_finds_both_people(tmp_path: Path) -> None:
    path = tmp_path / "people.toml"
    path.write_text(
        '[[person]]\nname = "Mara Quillon"\n[[person]]\nname = "Otto Vanewood"\n'
        '[[couple]]\nnames = ["Maratto"]\npeople = ["Mara Quillon", "otto-vanewood"]\n'
    )
    assert [person.name for person in load(path).find("maratto")] == ["Mara Quillon", "Otto Vanewood"]


@pytest.mark.parametrize(
    "text",
    [
        "[[couple]]\nnames = ['A']",
        "[[couple]]\nnames = 'A'\npeople = ['B', 'C']",
        "[[couple]]\nnames = ['A']\npeople = ['Nobody Known']",
    ],
)
def test_an_invalid_couple_is_rejected(tmp_path: Path, text: str) -> None:
    path = tmp_path / "people.toml"
    path.write_text(text)
    with pytest.raises(BadGazetteer, match=r"people\.toml, couple 1"):
        load(path)


PAIR = '[[person]]\nname = "Mara Quillon"\n[[person]]\nname = "Otto Vanewood"\n'


def test_a_users_link_accepts_a_full_name_and_years(tmp_path: Path) -> None:
    path = tmp_path / "people.toml"
    path.write_text(PAIR + 'links = ["spouse:Mara Quillon@2014-2022"]\n')
    link = load(path).link("mara-quillon", "otto-vanewood")
    assert link is not None
    assert link.kind == "spouse"
    assert link.since == 2014
    assert link.until == 2022


def test_a_users_group_makes_its_members_companions(tmp_path: Path) -> None:
    path = tmp_path / "people.toml"
    path.write_text(
        PAIR + '[[group]]\nname = "The Quillons"\nkind = "band"\nmembers = ["Mara Quillon", "otto-vanewood"]\n'
    )
    assert load(path).companions("mara-quillon") == {"otto-vanewood"}
    assert [person.id for person in load(path).find("the quillons")] == [
        "the-quillons",
        "mara-quillon",
        "otto-vanewood",
    ]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("[[group]]\nname = 'A'\nkind = 'band'\nmembers = 'x'", "members must be a list of strings .* not 'x'"),
        ("[[group]]\nname = 'A'\nkind = 'gang'", "unknown kind 'gang' of 'A'"),
        ("[[group]]\nname = 'A'\nkind = 'band'\nmembers = ['nobody-known']", "includes 'nobody-known'"),
        ("[[group]]\nname = 'A'\nsince = 1990", "unknown field 'since'"),
    ],
)
def test_an_invalid_group_is_rejected_with_its_location(tmp_path: Path, text: str, message: str) -> None:
    path = tmp_path / "people.toml"
    path.write_text(text)
    with pytest.raises(BadGazetteer, match=f"people.toml, group 1: .*{message}"):
        load(path)


def test_a_users_namesake_is_marked_with_a_topic_in_the_name(tmp_path: Path) -> None:
    path = tmp_path / "people.toml"
    path.write_text('[[person]]\nname = "Al Fenn"\n\n[[person]]\nid = "al-fenn-singer"\nname = "Al Fenn {music}"\n')
    first, second = people_toml.read(path)[0]
    assert [entry.person.name for entry in (first, second)] == ["Al Fenn", "Al Fenn"]
    assert [sorted(alias.needs) for alias in second.aliases] == [["music"]]
