"""What the embedded index does beyond the contract: it survives kills and damage, and rebuilds what is derived."""

import shutil
import sqlite3
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest.mock import Mock

import pytest

from aggregator.errors import BadInput, IndexUnavailable, IndexVersionError
from aggregator.index import Search
from aggregator.index.embedded import EmbeddedIndex
from aggregator.index.embedded.fulltext import FulltextIndex, FulltextSnapshot, FulltextWriter
from aggregator.index.embedded.indexer import lock_timeout_s
from aggregator.query.nodes import Between, Everything, Words
from tests.support.old_schemas import UNDO_SCHEMA_6
from tests.support.stories import make_story


def _folders(folder: Path) -> list[Path]:
    return sorted(folder.glob("fulltext-*"))


def _found(folder: Path, word: str = "zora") -> list[str]:
    """What a fresh opener finds, without asking for a refresh."""
    index = EmbeddedIndex(folder)
    ids = [hit.story.id for hit in index.search(Search(Words(word), limit=1000)).hits]
    index.close()
    return sorted(ids)


def _filled(folder: Path) -> None:
    index = EmbeddedIndex(folder)
    index.put([make_story("a", "Zora"), make_story("b", "Zora"), make_story("c", "Else")])
    index.close()


def test_a_kill_loses_nothing_acknowledged_and_leaves_no_lock(tmp_path: Path) -> None:
    acknowledged: list[str] = []
    for name, enough in (("one", 12), ("two", 25)):
        command = [sys.executable, "-m", "tests.index.writers", f"embedded:{tmp_path}", "until-killed", name]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
            assert process.stdout
            acknowledged += [process.stdout.readline().strip() for _ in range(enough)]
            process.kill()
            acknowledged += process.stdout.read().split("\n")[:-1]
    found = _found(tmp_path)
    assert set(acknowledged) <= set(found)
    assert len(found) <= len(acknowledged) + 2  # the put that was killed may have been stored, unacknowledged
    index = EmbeddedIndex(tmp_path)
    index.put([make_story("after", "Zora")])
    index.refresh()
    assert index.search(Search(Words("zora"))).total == len(found) + 1
    index.close()


def test_what_a_killed_process_left_behind_is_found_at_the_next_opening(tmp_path: Path) -> None:
    _filled(tmp_path)
    with sqlite3.connect(tmp_path / "record.sqlite") as record:  # as if it had not come to the full-text index
        record.execute("INSERT INTO changes (row) SELECT row FROM stories")
    record.close()
    shutil.rmtree(_folders(tmp_path)[0])
    assert _found(tmp_path) == ["a", "b"]


@pytest.mark.parametrize("damage", ["missing", "emptied", "cut", "of another schema"])
def test_a_damaged_fulltext_index_is_rebuilt_at_opening(tmp_path: Path, damage: str) -> None:
    _filled(tmp_path)
    (folder,) = _folders(tmp_path)
    match damage:
        case "missing":
            shutil.rmtree(folder)
        case "emptied":
            shutil.rmtree(folder)
            FulltextIndex(folder)
        case "cut":
            (folder / "meta.json").write_bytes((folder / "meta.json").read_bytes()[:40])
        case _:
            with sqlite3.connect(tmp_path / "record.sqlite") as record:
                record.execute("UPDATE fulltext SET name = 'fulltext-v0-old'")
            record.close()
            folder.rename(tmp_path / "fulltext-v0-old")
    assert _found(tmp_path) == ["a", "b"]
    assert len(_folders(tmp_path)) == 1


@pytest.mark.parametrize("size", [0, 3, 17, 39])
def test_any_file_of_it_that_is_cut_off_is_rebuilt(tmp_path: Path, size: int) -> None:
    """Some of them make tantivy panic."""
    _filled(tmp_path)
    for number in range(len([*_folders(tmp_path)[0].iterdir()])):
        file = sorted(_folders(tmp_path)[0].iterdir())[number]
        kept = file.read_bytes()[:size]
        file.unlink()  # a thread of tantivy may still read the file that it has mapped
        file.write_bytes(kept)
        assert _found(tmp_path) == ["a", "b"], file.name


def test_an_fulltext_index_that_vanishes_while_open_is_rebuilt(tmp_path: Path) -> None:
    index = EmbeddedIndex(tmp_path)
    index.put([make_story("a", "Zora")])
    index.refresh()
    shutil.rmtree(_folders(tmp_path)[0])
    index.put([make_story("b", "Zora")])
    index.refresh()
    assert index.search(Search(Words("zora"))).total == 2
    index.close()


def test_two_openers_agree_on_the_rebuilt_folder(tmp_path: Path) -> None:
    index, other = EmbeddedIndex(tmp_path), EmbeddedIndex(tmp_path)
    index.put([make_story("a", "Zora")])
    index.refresh()
    assert other.search(Search(Words("zora"))).total == 1
    shutil.rmtree(_folders(tmp_path)[0])
    for one in (other, index):
        one.refresh()
        one.put([make_story("b", "Zora")])
        one.refresh()
    assert [one.search(Search(Words("zora"))).total for one in (index, other)] == [2, 2]
    assert len(_folders(tmp_path)) == 1
    index.close()
    other.close()


def test_only_reading_makes_no_writer(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    _filled(tmp_path)
    writer = Mock(side_effect=AssertionError("a writer was made"))
    monkeypatch.setattr(FulltextIndex, "writer", writer)
    assert _found(tmp_path) == ["a", "b"]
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


def test_while_another_process_writes_search_goes_on(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    _filled(tmp_path)
    busy = FulltextIndex(_folders(tmp_path)[0])
    index = EmbeddedIndex(tmp_path)
    with busy.writer():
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


def test_an_index_closed_while_another_process_writes_is_brought_up_later(tmp_path: Path) -> None:
    _filled(tmp_path)
    index = EmbeddedIndex(tmp_path)
    with FulltextIndex(_folders(tmp_path)[0]).writer():
        index.put([make_story("d", "Zora")])
        index.close()
    assert _found(tmp_path) == ["a", "b", "d"]


@pytest.mark.parametrize(("version", "advice"), [(99, "install the newer version"), (1, "replay --all")])
def test_an_index_of_another_version_is_refused(tmp_path: Path, version: int, advice: str) -> None:
    _filled(tmp_path)
    with sqlite3.connect(tmp_path / "record.sqlite") as record:
        record.execute(f"PRAGMA user_version = {version}")
    record.close()
    with pytest.raises(IndexVersionError, match=f"schema {version},.*{advice}"):
        EmbeddedIndex(tmp_path)


def _older(folder: Path) -> None:
    """Make the record one of schema 2, as if written before there was a register."""
    _filled(folder)
    with sqlite3.connect(folder / "record.sqlite") as record:
        record.execute("DROP TABLE register")
        record.executescript(f"{UNDO_SCHEMA_6} PRAGMA user_version = 2")
    record.close()


def test_a_database_without_a_key_value_store_gets_one_and_keeps_its_stories(tmp_path: Path) -> None:
    _older(tmp_path)
    for _ in range(2):
        index = EmbeddedIndex(tmp_path)
        assert index.get(["a"]) != (None,)
        entry = index.get_entry("watch", "a")
        assert index.put_entry("watch", "a", {}, entry.version if entry else None)
        index.close()
    assert _found(tmp_path) == ["a", "b"]


def test_many_that_open_an_older_database_at_once_give_it_one_key_value_store(tmp_path: Path) -> None:
    _older(tmp_path)

    def enter(number: int) -> None:
        index = EmbeddedIndex(tmp_path)
        assert index.put_entry("watch", f"{number}", {}, None)
        index.close()

    with ThreadPoolExecutor(6) as pool:
        list(pool.map(enter, range(6)))
    index = EmbeddedIndex(tmp_path)
    assert len(index.list_entries("watch")) == 6
    index.close()


def test_a_file_that_is_no_record_is_named(tmp_path: Path) -> None:
    (tmp_path / "record.sqlite").write_text("nothing of the kind " * 100)
    with pytest.raises(IndexUnavailable, match=r"record\.sqlite"):
        EmbeddedIndex(tmp_path)


def test_a_database_that_breaks_while_open_is_named(tmp_path: Path) -> None:
    index = EmbeddedIndex(tmp_path / "index")
    with sqlite3.connect(tmp_path / "index" / "record.sqlite") as record:
        record.execute("DROP TABLE stories")
    record.close()
    with pytest.raises(IndexUnavailable, match="stories"):
        index.get(["a"])
    with pytest.raises(IndexUnavailable, match="stories"):
        index.put([make_story("a")])


def test_a_stored_story_that_does_not_fit_the_program_is_reported(tmp_path: Path) -> None:
    _filled(tmp_path)
    with sqlite3.connect(tmp_path / "record.sqlite") as record:
        record.execute("UPDATE stories SET story = '{}' WHERE id = 'a'")
    record.close()
    index = EmbeddedIndex(tmp_path)
    with pytest.raises(IndexVersionError, match="Story does not fit"):
        index.search(Search(Words("zora")))
    index.close()
    assert index.get(["b"]) != (None,)
    index.close()


def test_a_full_disk_keeps_what_there_is(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    _filled(tmp_path)
    index = EmbeddedIndex(tmp_path)
    before = _folders(tmp_path)
    full = ValueError("An IO error occurred: No space left on device (os error 28)")
    monkeypatch.setattr(FulltextWriter, "index_rows", Mock(side_effect=full))
    index.put([make_story("d", "Zora")])
    with pytest.raises(IndexUnavailable, match="free disk space"):
        index.refresh()
    assert _folders(tmp_path) == before
    assert index.search(Search(Words("zora"))).total == 2
    monkeypatch.undo()
    index.refresh()
    assert index.search(Search(Words("zora"))).total == 3
    index.close()


def test_an_fulltext_index_that_can_never_be_written_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    index = EmbeddedIndex(tmp_path)
    monkeypatch.setattr(FulltextWriter, "index_rows", Mock(side_effect=ValueError("out of sorts")))
    index.put([make_story("a", "Zora")])
    with pytest.raises(IndexUnavailable, match="out of sorts"):
        index.refresh()
    assert index.get(["a"]) != (None,)
    monkeypatch.undo()
    index.close()
    assert _found(tmp_path) == ["a"]


def test_an_fulltext_index_that_fails_in_a_search_is_rebuilt(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    _filled(tmp_path)
    index = EmbeddedIndex(tmp_path)
    before = _folders(tmp_path)
    found = index.search(Search(Words("zora")))
    once = Mock(side_effect=[ValueError("a segment is corrupt"), (2, [])])
    monkeypatch.setattr(FulltextSnapshot, "best", once)
    assert index.search(Search(Words("zora"))).total == found.total == 2
    assert _folders(tmp_path) != before
    index.close()


def test_a_query_that_tantivy_refuses_leaves_the_fulltext_index_as_it_is(tmp_path: Path) -> None:
    _filled(tmp_path)
    index = EmbeddedIndex(tmp_path)
    before = _folders(tmp_path)
    with pytest.raises(BadInput, match="make it simpler"):
        index.search(Search(Between(field="no such field")))  # type: ignore[arg-type]
    assert _folders(tmp_path) == before
    assert index.search(Search(Words("zora"))).total == 2
    index.close()


def test_a_writer_that_fails_in_the_background_is_tried_again(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    index = EmbeddedIndex(tmp_path)
    monkeypatch.setattr(FulltextWriter, "index_rows", Mock(side_effect=ValueError("os error 28")))
    monkeypatch.setattr("aggregator.index.embedded.indexer.COMMIT_DELAY_S", 0.0)
    index.put([make_story("a", "Zora")])
    for thread in threading.enumerate():
        if thread.name == "fulltext":
            thread.join(timeout=30)
    assert "could not update the full-text index" in caplog.text
    monkeypatch.undo()
    index.refresh()
    assert index.search(Search(Words("zora"))).total == 1
    index.close()
