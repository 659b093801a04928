"""The journal continues in var/journal/ if settings/ is read-only."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from aggregator.errors import BadInput
from aggregator.people import load
from aggregator.people.gazetteer.changes.operations import Add
from aggregator.people.gazetteer.imports.intake import import_people
from aggregator.people.gazetteer.journal import Journal

pytestmark = pytest.mark.usefixtures("small_gazetteer")


@pytest.fixture
def people_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A project with one person each in its people file, its journal and an import."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    path = tmp_path / "settings" / "people.toml"
    path.parent.mkdir()
    path.write_text('[[person]]\nname = "Otto Vane"\n', encoding="utf-8")
    Journal(path).write(Add("Ines Calloway"))
    (tmp_path / "table.csv").write_text("name,born\nTheo Marsh,1992\n", encoding="utf-8")
    import_people(path, tmp_path / "table.csv")
    return path


@contextmanager
def read_only(folder: Path) -> Iterator[None]:
    """Permissions don't bind root. tests/deploy/test_editors_day.py uses real ones."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(os, "access", lambda path, mode: Path(path) != folder)
        yield


def read_files(folder: Path) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def test_the_journal_stays_in_writable_settings(people_file: Path, tmp_path: Path) -> None:
    assert Journal(people_file).path == tmp_path / "settings" / "people.jsonl"
    assert not (tmp_path / "var").exists()


def test_a_change_beside_read_only_settings_keeps_all_earlier_people(people_file: Path) -> None:
    before = read_files(people_file.parent)
    with read_only(people_file.parent):
        assert Journal(people_file).write(Add("Mara Quill")).number == 3
    gazetteer = load(people_file)
    assert {"otto-vane", "ines-calloway", "theo-marsh", "mara-quill"} <= set(gazetteer.entries)
    assert gazetteer.faults == ()
    assert read_files(people_file.parent) == before


def test_a_process_that_may_write_the_settings_uses_the_moved_journal_too(people_file: Path, tmp_path: Path) -> None:
    journal = Journal(people_file)
    with read_only(people_file.parent):
        Journal(people_file).write(Add("Mara Quill"))
    assert journal.undo()[1].operation == Add("Mara Quill")
    assert journal.path == tmp_path / "var" / "journal" / "people.jsonl"


def test_a_later_change_of_the_old_journal_is_reported(people_file: Path) -> None:
    with read_only(people_file.parent):
        Journal(people_file).write(Add("Mara Quill"))
    assert load(people_file).faults == ()
    with people_file.with_suffix(".jsonl").open("a") as file:
        file.write('{"number": 3, "at": "2027-01-01T00:00:00+00:00", "do": "add", "with": {"name": "Petra Lund"}}\n')
    (fault,) = load(people_file).faults
    assert "settings/people.jsonl has entries that" in fault


def test_a_copy_that_fails_leaves_the_old_journal_in_use(people_file: Path, tmp_path: Path) -> None:
    (tmp_path / "var").write_text("not a folder")
    with read_only(people_file.parent), pytest.raises(BadInput, match="permissions of var/"):
        Journal(people_file).write(Add("Mara Quill"))
    assert "theo-marsh" in load(people_file).entries
