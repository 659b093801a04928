"""What the embedded index does beyond the contract: it survives kills and damage, and rebuilds what is derived."""

import shutil
import sqlite3
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from unittest.mock import Mock

import pytest

from aggregator.errors import BadInput, IndexUnavailable, IndexVersionError
from aggregator.index import Search
from aggregator.index.embedded import EmbeddedIndex
from aggregator.index.embedded.fulltext import FulltextIndex, FulltextSnapshot, FulltextWriter
from aggregator.index.embedded.indexer import lock_timeout_s
from aggregator.index.query.nodes import Between, Everything, Words
from tests.support.old_schemas import UNDO_SCHEMA_6
from tests.support.stories import make_story
from tests.support.waiting import WAIT_LIMIT_S


def list_fulltext_folders(folder: Path) -> list[Path]:
    return sorted(folder.glob("fulltext-*"))


def reopen_and_search(folder: Path, word: str = "zora") -> list[str]:
    """Open the index, and return the ids that a search finds without a refresh."""
    index = EmbeddedIndex(folder)
    ids = [hit.story.id for hit in index.search(Search(Words(word), limit=1000)).hits]
    index.close()
    return sorted(ids)


def create_index(folder: Path) -> None:
    index = EmbeddedIndex(folder)
    index.put([make_story("a", "Zora"), make_story("b", "Zora"), make_story("c", "Else")])
    index.close()


def test_a_kill_loses_nothing_acknowledged_and_leaves_no_lock(tmp_path: Path) -> None:
    acknowledged: list[str] = []
    for name, count in (("one", 12), ("two", 25)):
        command = [
            sys.executable,
            "-m",
            "tests.support.index_writers",
            "write_until_killed",
            f"embedded:{tmp_path}",
            name,
        ]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
            assert process.stdout
            acknowledged += [process.stdout.readline().strip() for _ in range(count)]
            process.kill()
            acknowledged += process.stdout.read().split("\n")[:-1]
    stored_ids = reopen_and_search(tmp_path)
    assert set(acknowledged) <= set(stored_ids)
    assert len(stored_ids) <= len(acknowledged) + 2  # the put that was killed may have been stored, unacknowledged
    index = EmbeddedIndex(tmp_path)
    index.put([make_story("after", "Zora")])
    index.refresh()
    assert index.search(Search(Words("zora"))).total == len(stored_ids) + 1
    index.close()


def test_stories_that_a_killed_process_did_not_index_are_found_after_reopening(tmp_path: Path) -> None:
    create_index(tmp_path)
    with closing(sqlite3.connect(tmp_path / "record.sqlite")) as db, db:  # as if the rows were not indexed yet
        db.execute("INSERT INTO changes (row) SELECT row FROM stories")
    db.close()
    shutil.rmtree(list_fulltext_folders(tmp_path)[0])
    assert reopen_and_search(tmp_path) == ["a", "b"]


@pytest.mark.parametrize("damage", ["missing", "emptied", "truncated", "old schema"])
def test_a_damaged_fulltext_index_is_rebuilt_at_opening(tmp_path: Path, damage: str) -> None:
    create_index(tmp_path)
    (folder,) = list_fulltext_folders(tmp_path)
    match damage:
        case "missing":
            shutil.rmtree(folder)
        case "emptied":
            shutil.rmtree(folder)
            FulltextIndex(folder)
        case "truncated":
            (folder / "meta.json").write_bytes((folder / "meta.json").read_bytes()[:40])
        case _:
            with closing(sqlite3.connect(tmp_path / "record.sqlite")) as db, db:
                db.execute("UPDATE fulltext SET name = 'fulltext-v0-old'")
            db.close()
            folder.rename(tmp_path / "fulltext-v0-old")
    assert reopen_and_search(tmp_path) == ["a", "b"]
    assert len(list_fulltext_folders(tmp_path)) == 1


@pytest.mark.parametrize("size", [0, 3, 17, 39])
@pytest.mark.slow
def test_a_truncated_fulltext_file_causes_a_rebuild(tmp_path: Path, size: int) -> None:
    """Some truncated files make tantivy panic."""
    create_index(tmp_path)
    for number in range(len([*list_fulltext_folders(tmp_path)[0].iterdir()])):
        file = sorted(list_fulltext_folders(tmp_path)[0].iterdir())[number]
        truncated = file.read_bytes()[:size]
        file.unlink()  # a thread of tantivy may still read the file that it has mapped
        file.write_bytes(truncated)
        assert reopen_and_search(tmp_path) == ["a", "b"], file.name


def test_a_fulltext_index_that_is_deleted_while_open_is_rebuilt(tmp_path: Path) -> None:
    index = EmbeddedIndex(tmp_path)
    index.put([make_story("a", "Zora")])
    index.refresh()
    shutil.rmtree(list_fulltext_folders(tmp_path)[0])
    index.put([make_story("b", "Zora")])
    index.refresh()
    assert index.search(Search(Words("zora"))).total == 2
    index.close()


def test_two_openers_agree_on_the_rebuilt_folder(tmp_path: Path) -> None:
    index, other_index = EmbeddedIndex(tmp_path), EmbeddedIndex(tmp_path)
    index.put([make_story("a", "Zora")])
    index.refresh()
    assert other_index.search(Search(Words("zora"))).total == 1
    shutil.rmtree(list_fulltext_folders(tmp_path)[0])
    for opener in (other_index, index):
        opener.refresh()
        opener.put([make_story("b", "Zora")])
        opener.refresh()
    assert [opener.search(Search(Words("zora"))).total for opener in (index, other_index)] == [2, 2]
    assert len(list_fulltext_folders(tmp_path)) == 1
    index.close()
    other_index.close()


def test_reading_opens_no_writer(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    create_index(tmp_path)
    writer = Mock(side_effect=AssertionError("a writer was opened"))
    monkeypatch.setattr(FulltextIndex, "writer", writer)
    assert reopen_and_search(tmp_path) == ["a", "b"]
    index = EmbeddedIndex(tmp_path)
    index.refresh()
    assert len(list(index.scan(Everything()))) == 3
    index.close()
    writer.assert_not_called()


def test_a_larger_index_waits_longer_for_another_writer() -> None:
    storage = Mock()
    storage.size.return_value = 1_000_000, True
    assert lock_timeout_s(storage) > 3 * 110  # the measured time of its largest merge
    storage.size.return_value = 0, True
    assert lock_timeout_s(storage) == 60


def test_searches_work_while_another_process_holds_the_writer_lock(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    create_index(tmp_path)
    other_fulltext = FulltextIndex(list_fulltext_folders(tmp_path)[0])
    index = EmbeddedIndex(tmp_path)
    with other_fulltext.writer():
        index.put([make_story("d", "Zora")])
        assert index.get(["d"]) != (None,)
        assert index.search(Search(Words("zora"))).total == 2
        monkeypatch.setattr("aggregator.index.embedded.indexer.LOCK_TIMEOUT_S", 0.0)
        with pytest.raises(IndexUnavailable, match="another process"):
            index.refresh()
        monkeypatch.undo()
    index.refresh()
    assert index.search(Search(Words("zora"))).total == 3
    index.close()


def test_an_index_closed_while_another_process_writes_catches_up_after_reopening(tmp_path: Path) -> None:
    create_index(tmp_path)
    index = EmbeddedIndex(tmp_path)
    with FulltextIndex(list_fulltext_folders(tmp_path)[0]).writer():
        index.put([make_story("d", "Zora")])
        index.close()
    assert reopen_and_search(tmp_path) == ["a", "b", "d"]


@pytest.mark.parametrize(("version", "advice"), [(99, "install the newer version"), (1, "replay --all")])
def test_an_index_of_another_version_is_rejected(tmp_path: Path, version: int, advice: str) -> None:
    create_index(tmp_path)
    with closing(sqlite3.connect(tmp_path / "record.sqlite")) as db, db:
        db.execute(f"PRAGMA user_version = {version}")
    db.close()
    with pytest.raises(IndexVersionError, match=f"schema {version},.*{advice}"):
        EmbeddedIndex(tmp_path)


def create_schema_2_index(folder: Path) -> None:
    """Create an index of schema 2, which had no key-value store."""
    create_index(folder)
    with closing(sqlite3.connect(folder / "record.sqlite")) as db, db:
        db.execute("DROP TABLE register")
        db.executescript(f"{UNDO_SCHEMA_6} PRAGMA user_version = 2")
    db.close()


def test_a_database_without_a_key_value_store_gets_one_and_keeps_its_stories(tmp_path: Path) -> None:
    create_schema_2_index(tmp_path)
    for _ in range(2):
        index = EmbeddedIndex(tmp_path)
        assert index.get(["a"]) != (None,)
        entry = index.get_entry("watch", "a")
        assert index.put_entry("watch", "a", {}, entry.version if entry else None)
        index.close()
    assert reopen_and_search(tmp_path) == ["a", "b"]


def test_concurrent_openers_of_an_older_database_create_one_key_value_store(tmp_path: Path) -> None:
    create_schema_2_index(tmp_path)

    def add_entry(number: int) -> None:
        index = EmbeddedIndex(tmp_path)
        assert index.put_entry("watch", f"{number}", {}, None)
        index.close()

    with ThreadPoolExecutor(6) as pool:
        list(pool.map(add_entry, range(6)))
    index = EmbeddedIndex(tmp_path)
    assert len(index.list_entries("watch")) == 6
    index.close()


def test_the_error_for_an_invalid_database_names_the_file(tmp_path: Path) -> None:
    (tmp_path / "record.sqlite").write_text("nothing of the kind " * 100)
    with pytest.raises(IndexUnavailable, match=r"record\.sqlite"):
        EmbeddedIndex(tmp_path)


def test_a_database_that_breaks_while_open_raises_index_unavailable(tmp_path: Path) -> None:
    index = EmbeddedIndex(tmp_path / "index")
    with closing(sqlite3.connect(tmp_path / "index" / "record.sqlite")) as db, db:
        db.execute("DROP TABLE stories")
    db.close()
    with pytest.raises(IndexUnavailable, match="stories"):
        index.get(["a"])
    with pytest.raises(IndexUnavailable, match="stories"):
        index.put([make_story("a")])


def test_a_stored_story_that_cannot_be_decoded_raises_a_version_error(tmp_path: Path) -> None:
    create_index(tmp_path)
    with closing(sqlite3.connect(tmp_path / "record.sqlite")) as db, db:
        db.execute("UPDATE stories SET story = '{}' WHERE id = 'a'")
    db.close()
    index = EmbeddedIndex(tmp_path)
    with pytest.raises(IndexVersionError, match="Story does not fit"):
        index.search(Search(Words("zora")))
    index.close()
    assert index.get(["b"]) != (None,)
    index.close()


def test_a_full_disk_keeps_the_existing_fulltext_index(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    create_index(tmp_path)
    index = EmbeddedIndex(tmp_path)
    before = list_fulltext_folders(tmp_path)
    disk_full = ValueError("An IO error occurred: No space left on device (os error 28)")
    monkeypatch.setattr(FulltextWriter, "index_rows", Mock(side_effect=disk_full))
    index.put([make_story("d", "Zora")])
    with pytest.raises(IndexUnavailable, match="free disk space"):
        index.refresh()
    assert list_fulltext_folders(tmp_path) == before
    assert index.search(Search(Words("zora"))).total == 2
    monkeypatch.undo()
    index.refresh()
    assert index.search(Search(Words("zora"))).total == 3
    index.close()


def test_a_persistent_fulltext_write_error_is_reported(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    index = EmbeddedIndex(tmp_path)
    monkeypatch.setattr(FulltextWriter, "index_rows", Mock(side_effect=ValueError("out of sorts")))
    index.put([make_story("a", "Zora")])
    with pytest.raises(IndexUnavailable, match="out of sorts"):
        index.refresh()
    assert index.get(["a"]) != (None,)
    monkeypatch.undo()
    index.close()
    assert reopen_and_search(tmp_path) == ["a"]


def test_a_fulltext_index_that_fails_in_a_search_is_rebuilt(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    create_index(tmp_path)
    index = EmbeddedIndex(tmp_path)
    before = list_fulltext_folders(tmp_path)
    response = index.search(Search(Words("zora")))
    fail_once = Mock(side_effect=[ValueError("a segment is corrupt"), (2, [])])
    monkeypatch.setattr(FulltextSnapshot, "best", fail_once)
    assert index.search(Search(Words("zora"))).total == 2
    assert response.total == 2
    assert list_fulltext_folders(tmp_path) != before
    index.close()


def test_a_query_that_tantivy_rejects_causes_no_rebuild(tmp_path: Path) -> None:
    create_index(tmp_path)
    index = EmbeddedIndex(tmp_path)
    before = list_fulltext_folders(tmp_path)
    with pytest.raises(BadInput, match="make it simpler"):
        index.search(Search(Between(field="no such field")))  # type: ignore[arg-type]
    assert list_fulltext_folders(tmp_path) == before
    assert index.search(Search(Words("zora"))).total == 2
    index.close()


def test_a_failed_background_write_is_retried(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    index = EmbeddedIndex(tmp_path)
    monkeypatch.setattr(FulltextWriter, "index_rows", Mock(side_effect=ValueError("os error 28")))
    monkeypatch.setattr("aggregator.index.embedded.indexer.COMMIT_DELAY_S", 0.0)
    index.put([make_story("a", "Zora")])
    for thread in threading.enumerate():
        if thread.name == "fulltext":
            thread.join(timeout=WAIT_LIMIT_S)
    assert "could not update the full-text index" in caplog.text
    monkeypatch.undo()
    index.refresh()
    assert index.search(Search(Words("zora"))).total == 1
    index.close()


def test_opening_a_new_index_waits_for_another_process_that_is_creating_it(tmp_path: Path) -> None:
    with closing(sqlite3.connect(tmp_path / "record.sqlite", isolation_level=None, check_same_thread=False)) as db:
        db.execute("BEGIN IMMEDIATE")
        release = threading.Timer(0.3, db.rollback)
        release.start()
        try:
            with closing(EmbeddedIndex(tmp_path)) as index:
                assert list(index.scan(Everything())) == []
        finally:
            release.join()
