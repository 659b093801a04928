"""The archive and the quarantine of a finished run are on the disk."""

import errno
import os
from pathlib import Path
from unittest.mock import Mock

import pytest

from aggregator.config import Config
from aggregator.errors import ArchiveFull
from aggregator.pipeline.archive import quarantine
from aggregator.pipeline.archive.runs import DONE, INCOMING, QUARANTINE, ArchiveWriter, unfinished_files
from aggregator.runs import ProjectRun, replay
from tests.support.archive_runs import make_numbered_page
from tests.support.backups import make_config_in
from tests.support.power_cuts import FlushedDisk

pytestmark = pytest.mark.usefixtures("small_gazetteer")


@pytest.fixture
def config(tmp_path: Path) -> Config:
    config = make_config_in(tmp_path)
    config.archive_dir.mkdir(parents=True)
    return config


@pytest.fixture
def disk(config: Config, monkeypatch: pytest.MonkeyPatch) -> FlushedDisk:
    return FlushedDisk(config.archive_dir, monkeypatch)


def write_pages(folder: Path, part: str, count: int) -> Path:
    writer = ArchiveWriter(folder, INCOMING if part == DONE else part)
    for number in range(count):
        writer.write(make_numbered_page(number))
    writer.close(is_done=part == DONE)
    return writer.path


@pytest.mark.parametrize("part", [DONE, INCOMING, QUARANTINE])
def test_a_file_is_flushed_once_for_all_its_pages(disk: FlushedDisk, part: str) -> None:
    path = write_pages(disk.root, part, 10)
    assert disk.find_losses(disk.root) == []
    assert disk.flushes.count(path.stat().st_ino) == 1


def test_a_deleted_file_does_not_return(disk: FlushedDisk) -> None:
    write_pages(disk.root, QUARANTINE, 1)
    quarantine.drop(disk.root, [page.id for page in quarantine.list_pages(disk.root)])
    assert disk.is_flushed(disk.root / QUARANTINE)


def test_a_moved_page_is_on_the_disk_before_its_original_goes(
    disk: FlushedDisk, monkeypatch: pytest.MonkeyPatch
) -> None:
    write_pages(disk.root, QUARANTINE, 1)
    losses = []

    def note_losses(*_: object) -> int:
        losses.append(disk.find_losses(disk.root))
        return 1

    monkeypatch.setattr(quarantine, "remove_pages", note_losses)
    quarantine.move_to_new_file(disk.root, [page.id for page in quarantine.list_pages(disk.root)])
    assert losses == [[]]


@pytest.mark.slow
def test_a_replay_flushes_outside_the_event_loop(config: Config, disk: FlushedDisk) -> None:
    replay(config, [write_pages(disk.root, INCOMING, 1)])
    assert disk.find_losses(disk.root / DONE) == []
    assert disk.flushes_in_event_loop == 0


def test_a_failed_flush_fails_the_run_and_leaves_its_file(config: Config, monkeypatch: pytest.MonkeyPatch) -> None:
    with ProjectRun(config) as run:
        run.turns.begin("daily", lambda: None)
        archive = run.turns.pages["daily"].archive
        assert archive
        archive.write(make_numbered_page(1))
        monkeypatch.setattr(os, "fsync", Mock(side_effect=OSError(errno.EIO, "Input/output error")))
    assert isinstance(run.error, ArchiveFull)
    assert unfinished_files(config.archive_dir) == (archive.path,)
