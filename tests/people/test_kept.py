"""The copy of the gazetteer."""

import json
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from aggregator.people import Tagger, kept, load
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.changes.operations import Add, Call, Reject, Retire
from aggregator.people.gazetteer.journal import Journal
from aggregator.people.matching.spellings import spellings
from aggregator.people.tagger import known, tagger

OWN = """
[[person]]
name = "Mara Quillon"
aliases = ["The Quill", "Mara {music}", "Fire; Ice"]
occupations = ["singer"]
born = 1994
links = ["spouse:Otto Vanewood@2014-2022"]

[[person]]
name = "Otto Vanewood"

[[person]]
name = "Marble"
aliases = ["Marble {music}"]
fame = 3

[[couple]]
names = ["Maratto"]
people = ["Mara Quillon", "Otto Vanewood"]

[[group]]
name = "The Inkwells"
kind = "band"
members = ["Mara Quillon", "Otto Vanewood"]
"""
SHIPPED = "al-fenn,Al Fenn,Fenner {film},actor,1970,Q1,2,\n"
STORY = ("Maratto part", "Mara Quillon, Otto Vanewood and The Quill left. Marble sang a song on stage. Quillons sang.")


@pytest.fixture
def own(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """A user's own people beside a small shipped gazetteer."""
    data = tmp_path / "data"
    data.mkdir()
    for name in ("couples.csv", "groups.csv", "not_people.csv", "film.csv"):
        with (loading.DATA / name).open(encoding="utf-8") as lines:
            (data / name).write_text(next(lines) + (SHIPPED if name == "film.csv" else ""), "utf-8")
    monkeypatch.setattr(loading, "DATA", data)
    path = tmp_path / "people.toml"
    path.write_text(OWN, "utf-8")
    loading.shipped.cache_clear()
    kept.shipped.cache_clear()
    yield path
    loading.shipped.cache_clear()
    kept.shipped.cache_clear()


def test_the_copy_is_the_gazetteer(own: Path) -> None:
    made, copied = load(own), load(own)
    assert made is not copied
    assert dict(copied.entries) == dict(made.entries)
    assert [entry.source for entry in copied.entries.values()] == [entry.source for entry in made.entries.values()]
    assert (copied.couples, copied.groups, copied.phrases) == (made.couples, made.groups, made.phrases)
    assert spellings(copied) == spellings(made)
    assert copied.link("otto-vanewood", "mara-quillon") == made.link("otto-vanewood", "mara-quillon")
    assert copied.find("fire; ice") == made.find("fire; ice") != ()
    assert Tagger(copied).tag(*STORY) == Tagger(made).tag(*STORY)


def test_a_changed_file_and_a_changed_journal_are_read_anew(own: Path) -> None:
    load(own)
    own.write_text(OWN.replace("Otto Vanewood", "Otto Vanewould"), "utf-8")
    assert load(own).find("Otto Vanewould")
    Journal(own).write(Add("Zora Ambrosius"))
    assert load(own).find("Zora Ambrosius")
    assert load(own).entries["zora-ambrosius"].source.startswith("journal 1")


@pytest.mark.parametrize("damage", ["half", "letter", "head", "nothing"])
def test_a_damaged_copy_is_made_anew(own: Path, damage: str) -> None:
    whole = load(own)
    path = kept.path_of(own)
    written = path.read_bytes()
    damaged = {
        "half": written[: len(written) // 2],
        "letter": written.replace(b"Quillon", b"Quillin"),
        "head": b"[1]\n" + written,
        "nothing": b"",
    }
    path.write_bytes(damaged[damage])
    made_of = json.loads(written.partition(b"\n")[0])["made_of"]
    assert kept.read(own, made_of) is None
    assert dict(load(own).entries) == dict(whole.entries)
    assert kept.read(own, made_of)


def test_without_room_for_a_copy_the_people_are_read_all_the_same(own: Path) -> None:
    kept.path_of(own).mkdir(parents=True)
    assert load(own).find("Mara Quillon")


def test_shipped_people_have_a_copy_that_all_projects_share(own: Path, tmp_path: Path) -> None:
    own.write_text("# nobody yet", "utf-8")
    made = load(own)
    assert not kept.path_of(own).exists()
    assert load() is made
    kept.shipped.cache_clear()
    assert load() is not made
    assert dict(load().entries) == dict(made.entries)
    assert [path.name for path in (tmp_path / "data" / "__pycache__").iterdir()] == ["shipped.kept"]


def test_people_whom_the_journal_changed_are_in_the_copy(own: Path) -> None:
    journal = Journal(own)
    for change in (Call("al-fenn", "The Fenn"), Retire("mara-quillon"), Reject("Beacon Hill")):
        journal.write(change)
    made, copied = load(own), load(own)
    assert dict(copied.entries) == dict(made.entries)
    assert copied.entries["al-fenn"].aliases[-1].source.startswith("journal 1")
    assert dict(copied.retired) == dict(made.retired) != {}
    assert copied.settled == made.settled


def test_a_copy_of_another_folder_is_not_taken(own: Path, tmp_path: Path) -> None:
    load(own)
    other = tmp_path / "other" / "people.toml"
    other.parent.mkdir()
    other.write_text(OWN.replace("Quillon", "Quellon"), "utf-8")
    kept.path_of(other).parent.mkdir()
    shutil.copy(kept.path_of(own), kept.path_of(other))
    assert load(other).find("Mara Quellon")


def test_people_who_will_change_at_once_leave_no_copy(own: Path) -> None:
    assert load(own, keeps=False).find("The Quill")
    assert not kept.path_of(own).exists()
    assert load(own).find("The Quill")
    assert kept.path_of(own).exists()


def test_a_check_of_the_people_and_the_tagger_read_them_once(own: Path) -> None:
    assert known(own) is known(own) is tagger(own).gazetteer
