"""Backups are complete and incremental, and can be created while other processes write."""

import fcntl
import os
from datetime import timedelta
from pathlib import Path
from threading import Event, Thread

import pytest

from aggregator.config import Config
from aggregator.errors import ArchiveFull, BadInput
from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Everything
from aggregator.operations.backup import create_backup, find_latest_backup, restore, verify_backup
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.page_removal import remove_pages
from aggregator.pipeline.archive.runs import DONE, ArchiveWriter
from tests.support.archive_runs import make_numbered_page
from tests.support.backups import NOW, make_config_in
from tests.support.newsroom import make_full_story
from tests.support.stories import unique_body
from tests.support.waiting import WAIT_LIMIT_S


def test_a_backup_has_all_parts(data_dir: Path, config: Config, index: Index, tmp_path: Path) -> None:
    backup = create_backup(index, config, tmp_path / "backups", NOW)
    assert backup.path == tmp_path / "backups" / "20261125T020000Z"
    assert backup.path.stat().st_mode & 0o077 == 0
    names = set(backup.manifest.files)
    assert {"index/record.sqlite", "project/scrapy.cfg", "project/settings/crawl.py", "people/people.jsonl"} <= names
    assert "digests/written/a/2026-11-20.json" in names
    assert len([*backup.manifest.files_under("archive/done")]) == 3
    assert len([*backup.manifest.files_under("archive/quarantine")]) == 1
    assert not [name for name in names if "__pycache__" in name]
    assert verify_backup(backup.path) == backup.manifest


def test_the_next_backup_hard_links_unchanged_files(
    data_dir: Path, config: Config, index: Index, tmp_path: Path
) -> None:
    folder = tmp_path / "backups"
    first = create_backup(index, config, folder, NOW)
    archive_file = runs.list_files(config.archive_dir, DONE)[0]
    with ArchiveWriter(config.archive_dir) as writer:
        writer.write(make_numbered_page(5))
    with ArchiveWriter(config.archive_dir) as writer:
        writer.write(make_numbered_page(6))
        writer.write(make_numbered_page(7))
    second = create_backup(index, config, folder, NOW + timedelta(days=1))
    name = f"archive/done/{archive_file.name}"
    assert (first.path / name).stat().st_ino == (second.path / name).stat().st_ino
    assert second.linked == len(first.manifest.files) - 1  # all but the index
    assert verify_backup(second.path)

    for path in runs.list_files(config.archive_dir, DONE):
        remove_pages(path, lambda record: record.page.url.endswith("6"))
    third = create_backup(index, config, folder, NOW + timedelta(days=2))
    pages = [page.url for path in runs.list_files(third.path / "archive", DONE) for page in runs.read_pages(path)]
    assert "https://news.example/6" not in pages
    assert "https://news.example/7" in pages
    assert verify_backup(second.path)
    assert verify_backup(third.path)


def test_a_backup_is_consistent_during_concurrent_writes(
    data_dir: Path, config: Config, index: Index, tmp_path: Path
) -> None:
    has_written, stop = Event(), Event()

    def write_until_stopped() -> None:
        writer, number = open_index(config.index), 0
        while not stop.is_set():
            writer.put([make_full_story(f"s{number}", body=unique_body(f"s{number}x"))])
            writer.put_entry("alert", f"s{number}", {}, None)
            number += 1
            has_written.set()
        writer.close()

    thread = Thread(target=write_until_stopped)
    thread.start()
    try:
        assert has_written.wait(WAIT_LIMIT_S)
        backup = create_backup(index, config, tmp_path / "backups", NOW)
    finally:
        stop.set()
        thread.join()
    target_config = make_config_in(tmp_path / "other")
    restore(backup.path, verify_backup(backup.path), target_config)
    restored = open_index(target_config.index)
    restored.refresh()
    stories = {story.url.rpartition("/")[2] for story in restored.scan(Everything())} - {
        "bakery",
        "copy",
    }
    alerts = {entry.key for entry in restored.list_entries("alert")}
    restored.close()
    assert stories
    assert len(stories) - len(alerts) in (0, 1)  # each alert follows its story


def test_a_backup_that_fails_leaves_nothing(
    data_dir: Path, config: Config, index: Index, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def raise_disk_full(*_: object, **__: object) -> None:
        raise OSError(28, "No space left on device")

    folder = tmp_path / "backups"
    with monkeypatch.context() as patch:
        patch.setattr(os, "utime", raise_disk_full)
        with pytest.raises(ArchiveFull, match=r"cannot be written \(No space left on device\)"):
            create_backup(index, config, folder, NOW)
    assert [path.name for path in folder.iterdir()] == [".lock"]
    with pytest.raises(BadInput, match="no backup found"):
        find_latest_backup(folder)
    (folder / "20261124T020000Z.part").mkdir()
    (folder / "mine.part").mkdir()
    backup = create_backup(index, config, folder, NOW)
    assert find_latest_backup(folder) == backup.path
    assert [*folder.glob("*.part")] == [folder / "mine.part"]


def test_a_second_concurrent_backup_is_rejected(data_dir: Path, config: Config, index: Index, tmp_path: Path) -> None:
    with (tmp_path / ".lock").open("wb") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        with pytest.raises(BadInput, match="another backup is running"):
            create_backup(index, config, tmp_path, NOW)


def test_a_damaged_previous_backup_does_not_stop_the_next(
    data_dir: Path, config: Config, index: Index, tmp_path: Path
) -> None:
    first = create_backup(index, config, tmp_path / "backups", NOW)
    (first.path / "manifest.json").write_text("{", encoding="utf-8")
    assert create_backup(index, config, tmp_path / "backups", NOW + timedelta(days=1)).linked == 0


def test_a_damaged_file_of_the_previous_backup_is_copied_again_and_reported(
    data_dir: Path, config: Config, index: Index, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    first = create_backup(index, config, tmp_path / "backups", NOW)
    name = next(first.manifest.files_under("archive/done"))
    (first.path / name).write_bytes(bytes(first.manifest.files[name].size))
    second = create_backup(index, config, tmp_path / "backups", NOW + timedelta(days=1))
    assert verify_backup(second.path).files[name] == first.manifest.files[name]
    assert second.linked == len(first.manifest.files) - 2  # all but the index and that file
    assert f"{first.path} is damaged: {name} has the wrong checksum" in caplog.text
