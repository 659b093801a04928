"""Checking, rebuilding and compacting an embedded index, also while it is in use."""

import os
import shutil
import sqlite3
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from dataclasses import replace
from itertools import chain, repeat
from pathlib import Path
from threading import Event
from unittest.mock import Mock

import pytest

from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index import Search
from aggregator.index.embedded import EmbeddedIndex
from aggregator.index.embedded.database import BUSY_TIMEOUT_S, DAMAGE_ADVICE, Database
from aggregator.index.embedded.fulltext import SCHEMA, FulltextIndex
from aggregator.index.embedded.indexer import FulltextIndexer
from aggregator.index.embedded.maintenance import EmbeddedMaintenance
from aggregator.index.embedded.rebuild import FulltextRebuilder
from aggregator.index.embedded.storage import SqliteStorage
from aggregator.index.embedded.storage_maintenance import StorageMaintenance
from aggregator.index.query.nodes import Everything, Words
from tests.support.power_cuts import FlushedDisk
from tests.support.stories import day, make_story, make_wire_story
from tests.support.waiting import WAIT_LIMIT_S


@pytest.fixture(scope="module")
def template_folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of an index with 32 stories, including a duplicate."""
    folder = tmp_path_factory.mktemp("filled")
    with closing(EmbeddedIndex(folder)) as index:
        index.put(
            [make_story(f"s{n}", f"Zora {n}", f"She said “no” – twice, {n} times. 東京 " * 40, at=n) for n in range(30)]
        )
        index.put([make_wire_story("first", "text", at=0), make_wire_story("copy", "text", at=1), make_story("empty")])
        index.put([make_story("s3", "Zora again", "Another text.", at=40)])
        index.delete(["s29"])
        index.refresh()
    return folder


@pytest.fixture
def folder(template_folder: Path, tmp_path: Path) -> Path:
    """A copy of the template for one test."""
    return shutil.copytree(template_folder, tmp_path, dirs_exist_ok=True)


@contextmanager
def edit_database(folder: Path) -> Iterator[sqlite3.Connection]:
    """Yield a direct connection to the database, and commit afterwards."""
    with closing(sqlite3.connect(folder / "record.sqlite")) as db:
        yield db
        db.commit()


def list_problems(folder: Path) -> list[str]:
    return [problem.description for problem in EmbeddedMaintenance(folder).find_problems(ignore_progress)]


def ignore_progress(message: str) -> None:
    """Discard a progress message."""


def test_a_healthy_index_has_no_problems(folder: Path) -> None:
    assert list_problems(folder) == []


def test_deleted_stories_count_in_the_scores_until_a_rebuild(tmp_path: Path) -> None:
    def find_score(name: str) -> float:
        with closing(EmbeddedIndex(tmp_path / name)) as index:
            return index.search(Search(Words("wedding"), sort="relevance")).hits[0].score

    lasting = [make_story("wedding", "A wedding"), make_story("tour", "A tour")]
    for name, stories in (("fresh", lasting), ("used", [*lasting, make_story("passing", "Another wedding")])):
        with closing(EmbeddedIndex(tmp_path / name)) as index:
            index.put(stories)
            index.refresh()
            index.delete(["passing"])
            index.refresh()
    assert find_score("used") < find_score("fresh")
    EmbeddedMaintenance(tmp_path / "used").rebuild_fulltext(ignore_progress)
    assert find_score("used") == find_score("fresh")


def test_maintenance_does_not_create_a_missing_index(tmp_path: Path) -> None:
    with pytest.raises(BadInput, match="there is no index in"):
        EmbeddedMaintenance(tmp_path)
    assert not [*tmp_path.iterdir()]


@pytest.mark.parametrize(
    ("statement", "problem"),
    [
        ("UPDATE stories SET duplicate_of = 'nobody' WHERE id = 's1'", "duplicates whose original is missing: s1"),
        (
            "UPDATE stories SET cluster = 's2' WHERE id = 'copy'",
            "duplicates in another cluster than their original: copy",
        ),
        ("UPDATE stories SET cluster = '' WHERE id = 's2'", "stories in no cluster: s2"),
        ("UPDATE stories SET id = 's7x' WHERE id = 's7'", "stories stored under the wrong id: s7x"),
    ],
)
def test_inconsistent_rows_are_reported(folder: Path, statement: str, problem: str) -> None:
    with edit_database(folder) as db:
        db.execute(statement)
    assert list_problems(folder)[0] == problem


def test_a_damaged_database_is_the_only_problem_reported(folder: Path) -> None:
    with edit_database(folder) as db:
        db.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    file = folder / "record.sqlite"
    content = bytearray(file.read_bytes())
    content[4096 * 3 : 4096 * 40] = b"\x07" * 4096 * 37
    file.write_bytes(content)
    assert "database" in list_problems(folder)[0]
    file.write_bytes(b"no database at all" * 999)
    (problem,) = list_problems(folder)
    assert "is not a database" in problem


def overwrite_fulltext_rows(folder: Path, rows: dict[int, str | None]) -> None:
    with closing(SqliteStorage(folder / "record.sqlite")) as storage:
        name, _ = storage.fulltext_version()
        with FulltextIndex(folder / name).writer() as writer:
            writer.index_rows([{row: None if text is None else make_story("x", text) for row, text in rows.items()}])
        storage.mark_indexed(0, name)


def test_fulltext_discrepancies_are_counted_and_a_rebuild_fixes_them(folder: Path) -> None:
    overwrite_fulltext_rows(folder, {1: None, 2: None, 3: "Else", 99: "Surplus"})
    assert list_problems(folder) == [
        "2 stories are not in the full-text index",
        "1 story is in the full-text index twice, or despite being deleted",
        "1 story is in the full-text index with another text",
    ]
    assert EmbeddedMaintenance(folder).rebuild_fulltext(ignore_progress) == 32
    assert list_problems(folder) == []


def test_an_outdated_text_is_detected_by_its_fetch_time_or_its_words(folder: Path) -> None:
    with closing(SqliteStorage(folder / "record.sqlite")) as storage:
        name, _ = storage.fulltext_version()
        (first, second) = storage.read_stories([1, 2]).values()
        with FulltextIndex(folder / name).writer() as writer:
            writer.index_rows([{1: replace(first, fetched=day(99)), 2: replace(second, body="Else.")}])
        storage.mark_indexed(0, name)
    assert list_problems(folder) == ["2 stories are in the full-text index with another text"]


@pytest.mark.slow
def test_searches_and_writes_continue_during_a_rebuild(folder: Path) -> None:
    stop = Event()

    def read() -> int:
        with closing(EmbeddedIndex(folder)) as reader:
            rounds = 0
            while not stop.is_set() or rounds < 3:
                assert reader.search(Search(Words("zora"), limit=100)).total >= 29
                assert len({story.id for story in reader.scan(Words("zora"))}) >= 29
                rounds += 1
        return rounds

    def write() -> list[str]:
        written_ids: list[str] = []
        with closing(EmbeddedIndex(folder)) as writer:
            while not stop.is_set() or len(written_ids) < 10:
                story_id = f"new{len(written_ids)}"
                writer.put([make_story(story_id, "Zora Quill"), make_story("changing", f"Milo {story_id}")])
                writer.delete([f"gone{len(written_ids)}"])
                if len(written_ids) % 5 == 0:
                    writer.refresh()
                written_ids.append(story_id)
        return written_ids

    with ThreadPoolExecutor(2) as pool:
        reading, writing = pool.submit(read), pool.submit(write)
        for _ in range(3):
            EmbeddedMaintenance(folder).rebuild_fulltext(ignore_progress)
        EmbeddedMaintenance(folder).compact_files(ignore_progress)
        stop.set()
        written_ids = writing.result(timeout=WAIT_LIMIT_S)
        assert reading.result(timeout=WAIT_LIMIT_S)
    with closing(EmbeddedIndex(folder)) as index:
        index.refresh()
        assert index.search(Search(Words("zora"), limit=0, deduplicated=False)).total == 29 + len(written_ids)
        assert index.search(Search(Words(f"milo {written_ids[-1]}"), limit=0)).total == 1
    assert list_problems(folder) == []
    assert len([*folder.glob("fulltext-*")]) == 1


def test_compacting_removes_the_leftovers_of_a_killed_rebuild(folder: Path) -> None:
    with (
        closing(SqliteStorage(folder / "record.sqlite")) as storage,
        closing(Database(folder / "record.sqlite")) as database,
    ):
        StorageMaintenance(database).start_tracking()
        FulltextIndex(folder / f"fulltext-v{SCHEMA}-half")
        current_name, _ = storage.fulltext_version()
    with closing(EmbeddedIndex(folder)) as index:
        index.put([make_story("late", "Zora")])
    assert list_problems(folder) == []
    EmbeddedMaintenance(folder).compact_files(ignore_progress)
    assert [path.name for path in folder.glob("fulltext-*")] not in ([current_name], [])
    assert len([*folder.glob("fulltext-*")]) == 1
    with edit_database(folder) as db:
        assert not db.execute("SELECT name FROM sqlite_master WHERE name LIKE 'rebuil%'").fetchall()


def test_a_rebuild_first_removes_the_leftovers_of_a_killed_one(folder: Path) -> None:
    leftover = FulltextIndex(folder / f"fulltext-v{SCHEMA}-half").folder
    was_there = set()
    EmbeddedMaintenance(folder).rebuild_fulltext(lambda _: was_there.add(leftover.exists()))
    assert was_there == {False}
    assert len([*folder.glob("fulltext-*")]) == 1


def test_a_failed_rebuild_leaves_the_old_fulltext_index_in_use(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    before = [*folder.glob("fulltext-*")]
    with monkeypatch.context() as patch:
        patch.setattr(FulltextRebuilder, "_switch", Mock(side_effect=ValueError("No space left")))
        with pytest.raises(IndexUnavailable, match="No space left; the stories are safe"):
            EmbeddedMaintenance(folder).rebuild_fulltext(ignore_progress)
    assert [*folder.glob("fulltext-*")] == before
    with edit_database(folder) as db:
        assert not db.execute("SELECT name FROM sqlite_master WHERE name LIKE 'rebuil%'").fetchall()
    assert list_problems(folder) == []


def test_only_one_rebuild_runs_at_a_time(folder: Path) -> None:
    def start_second_rebuild(message: str) -> None:
        with pytest.raises(BadInput, match="is being rebuilt by another process"):
            EmbeddedMaintenance(folder).rebuild_fulltext(ignore_progress)
        messages.append(message)

    messages: list[str] = []
    assert EmbeddedMaintenance(folder).rebuild_fulltext(start_second_rebuild) == 32
    assert messages


def test_a_process_that_uses_the_old_fulltext_index_switches_to_the_new_one(folder: Path) -> None:
    with closing(EmbeddedIndex(folder)) as index, closing(SqliteStorage(folder / "record.sqlite")) as storage:
        stale_indexer = FulltextIndexer(folder, storage)
        stale_indexer.snapshot()
        old, _ = storage.fulltext_version()
        EmbeddedMaintenance(folder).rebuild_fulltext(ignore_progress)
        new, _ = storage.fulltext_version()
        index.put([make_story("late", "Zora")])
        (folder / old).mkdir(exist_ok=True)
        stale_indexer.start_over()  # as when the old full-text index has become unreadable
        stale_indexer.refresh()
        assert storage.fulltext_version()[0] == new
        assert new != old
        assert stale_indexer.snapshot().size == 33
        stale_indexer.close()


def test_compacting_frees_unused_space(folder: Path) -> None:
    with closing(EmbeddedIndex(folder)) as index:
        index.put([make_story(f"big{n}", "Zora", f"word{n} " * 5000) for n in range(40)])
        index.refresh()
        index.delete([f"big{n}" for n in range(40)])
        index.refresh()
    (folder / "fulltext-v1-left").mkdir()
    before, after, is_done = EmbeddedMaintenance(folder).compact_files(ignore_progress)
    assert is_done
    assert after.record < before.record / 3
    assert after.fulltext <= before.fulltext
    assert len([*folder.glob("fulltext-*")]) == 1
    assert list_problems(folder) == []
    with closing(EmbeddedIndex(folder)) as index:
        assert len([*index.scan(Everything())]) == 32


def list_files_with(words: bytes, folder: Path) -> list[str]:
    return [path.name for path in folder.rglob("*") if path.is_file() and words in path.read_bytes()]


def leave_words_in_free_pages(folder: Path) -> None:
    """Delete a long text as earlier releases did, from a file in which it frees only a small share."""
    with edit_database(folder) as db:
        db.execute("PRAGMA secure_delete = OFF")
        db.execute("INSERT INTO register (kind, key, value) VALUES ('kept', '', ?)", (f'"{"x" * 2_000_000}"',))
        db.execute("INSERT INTO register (kind, key, value) VALUES ('gone', '', ?)", ("a hidden drawer " * 1000,))
        db.execute("DELETE FROM register WHERE kind = 'gone'")
    assert list_files_with(b"a hidden drawer", folder) == ["record.sqlite"]


def test_a_deleted_story_is_overwritten_in_the_database(folder: Path) -> None:
    with closing(EmbeddedIndex(folder)) as index:
        index.put([make_story("secret", "Zora", "a hidden drawer " * 1000)])
        index.refresh()
        index.delete(["secret"])
    assert "record.sqlite" not in list_files_with(b"a hidden drawer", folder)


def test_compacting_removes_what_an_earlier_release_has_deleted(folder: Path) -> None:
    leave_words_in_free_pages(folder)
    EmbeddedMaintenance(folder).compact_files(ignore_progress)
    assert list_files_with(b"a hidden drawer", folder) == []


def test_a_backup_is_one_file_without_what_an_earlier_release_has_deleted(folder: Path) -> None:
    leave_words_in_free_pages(folder)
    backup = folder / os.fsdecode(b"caf\xe9")
    backup.mkdir()
    with closing(EmbeddedIndex(folder)) as index:
        index.copy_to(backup / "record.sqlite")
    assert [path.name for path in backup.iterdir()] == ["record.sqlite"]
    assert list_files_with(b"a hidden drawer", backup) == []
    with closing(sqlite3.connect(backup / "record.sqlite")) as db:
        assert db.execute("PRAGMA journal_mode").fetchone() == ("delete",)
        assert db.execute("SELECT count(*) FROM stories").fetchone() == (32,)


def test_a_vacuum_that_times_out_leaves_the_database_intact(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with closing(EmbeddedIndex(folder)) as index:
        index.put([make_story(f"big{n}", "Zora", f"word{n} " * 5000) for n in range(60)])
        index.delete([f"big{n}" for n in range(40)])
    times = chain([0.0], repeat(BUSY_TIMEOUT_S))  # after this long, a writer that waits would give up
    monkeypatch.setattr("aggregator.index.embedded.storage_maintenance.time", Mock(monotonic=lambda: next(times)))
    _, _, is_done = EmbeddedMaintenance(folder).compact_files(ignore_progress)
    assert not is_done
    assert list_problems(folder) == []


@pytest.mark.parametrize("start", [0, 4096])
def test_a_damaged_database_leads_to_the_backup(folder: Path, start: int) -> None:
    with (folder / "record.sqlite").open("r+b") as file:
        file.seek(start)
        file.write(bytes(4096 * 20))
    with pytest.raises(IndexUnavailable, match=r"is damaged: .* keep this project .* restore .* loses .* takedowns"):
        EmbeddedIndex(folder)
    assert {problem.advice for problem in EmbeddedMaintenance(folder).find_problems(ignore_progress)} == {DAMAGE_ADVICE}


def test_damage_within_a_story_is_reported(folder: Path) -> None:
    with edit_database(folder) as db:
        db.execute("UPDATE stories SET story = substr(story, 1, 50) WHERE id = 's1'")
    assert list_problems(folder) == ["the database is damaged: malformed JSON"]


@pytest.mark.parametrize(
    ("name", "advice"),
    [
        ("SQLITE_BUSY", "wait for"),
        ("SQLITE_FULL", "free some"),
        ("SQLITE_CANTOPEN", "writable"),
        ("SQLITE_READONLY", "writable"),
    ],
)
def test_other_errors_are_no_damage(folder: Path, name: str, advice: str, monkeypatch: pytest.MonkeyPatch) -> None:
    error = sqlite3.OperationalError("refused")
    error.sqlite_errorname, error.sqlite_errorcode = name, getattr(sqlite3, name)
    monkeypatch.setattr(sqlite3, "connect", Mock(side_effect=error))
    with pytest.raises(IndexUnavailable, match=advice) as failure:
        list_problems(folder)
    assert "`aggregator" not in str(failure.value)


def test_a_commit_is_flushed_once_before_sqlite_records_it(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    mark_indexed, was_on_disk = SqliteStorage.mark_indexed, []

    def check_and_mark(storage: SqliteStorage, seq: int, name: str) -> bool:
        was_on_disk.append(disk.keeps_name(tmp_path / name / "meta.json"))
        return mark_indexed(storage, seq, name)

    monkeypatch.setattr(SqliteStorage, "mark_indexed", check_and_mark)
    with closing(EmbeddedIndex(tmp_path)) as index:
        disk = FlushedDisk(tmp_path, monkeypatch)
        index.put([make_story(f"s{n}") for n in range(5)])
    assert set(was_on_disk) == {True}
    assert len(disk.flushes) == len(was_on_disk)
