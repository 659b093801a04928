"""Locks on an imitation of NFS, where each lock is taken as if by another machine."""

import errno
import fcntl
import os
import stat
from pathlib import Path

import pytest

from aggregator.people.gazetteer.changes import record
from aggregator.pipeline.archive.page_removal import remove_pages
from aggregator.utils.file_locks import lock_directory, try_lock
from tests.support.archive_runs import write_archive


@pytest.fixture(autouse=True)
def _imitate_nfs(monkeypatch):
    """A lock that would wait raises BlockingIOError instead."""

    def flock(file, operation, local_flock=fcntl.flock):
        descriptor = file if isinstance(file, int) else file.fileno()
        if stat.S_ISDIR(os.fstat(descriptor).st_mode):
            return
        if operation & fcntl.LOCK_EX and fcntl.fcntl(descriptor, fcntl.F_GETFL) & os.O_ACCMODE == os.O_RDONLY:
            raise OSError(errno.EBADF, os.strerror(errno.EBADF))
        local_flock(file, operation | fcntl.LOCK_NB)

    monkeypatch.setattr(fcntl, "flock", flock)


def test_one_process_at_a_time_replays_or_cleans_a_file(tmp_path):
    path = write_archive(tmp_path, 2)
    with try_lock(path) as first, try_lock(path) as second:
        assert (first, second) == (True, False)
    assert remove_pages(path, lambda _: True) == 2


def test_compaction_waits_for_a_reader(tmp_path):
    done = write_archive(tmp_path, 2).parent
    with lock_directory(done), pytest.raises(BlockingIOError), lock_directory(done, exclusive=True):
        pass


def test_one_process_at_a_time_writes_the_journal_of_people(tmp_path):
    path = tmp_path / "settings" / "people.toml"
    (tmp_path / "var/journal").mkdir(parents=True)
    (tmp_path / "var/journal/people.jsonl").touch()
    with record.locked(path), pytest.raises(BlockingIOError), record.locked(path):
        pass


def test_a_read_only_archive_can_be_locked_for_a_replay(tmp_path, monkeypatch):
    path = write_archive(tmp_path, 2)

    def open_read_only(self, mode="w", original=Path.open, **options):
        if mode != "rb":
            raise OSError(errno.EROFS, os.strerror(errno.EROFS))
        return original(self, mode)

    for method in ("open", "touch"):
        monkeypatch.setattr(Path, method, open_read_only)
    with lock_directory(path.parent), try_lock(path) as has_lock:
        assert has_lock
