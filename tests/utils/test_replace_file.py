"""A replaced file survives a power cut, whichever part of the program writes it."""

import errno
import os
import stat
from collections.abc import Callable
from pathlib import Path
from unittest.mock import Mock

import pytest

from aggregator.digest.files.folder import overwrite_file
from aggregator.digest.storage import write_record
from aggregator.errors import BadInput
from aggregator.operations.sites.verified import save_verified_dates, verified_dates_path
from aggregator.utils.files import replace_file, save
from tests.support.power_cuts import FlushedDisk

WRITERS: dict[str, Callable[[Path], None]] = {
    "export": lambda path: save(path, ["new"]),
    "record": lambda path: write_record(path, "new"),
    "takedown": lambda path: overwrite_file(path, "new"),
    "check": lambda path: save_verified_dates(path.parent.parent, {"new": "2026-11-23"}),
}
OLD_TEXT = '{"verified": {}}'


@pytest.fixture
def path(tmp_path: Path) -> Path:
    path = verified_dates_path(tmp_path)
    path.parent.mkdir()
    path.write_text(OLD_TEXT)
    return path


@pytest.mark.parametrize("writer", WRITERS)
def test_file_and_folder_are_flushed(path: Path, writer: str, monkeypatch: pytest.MonkeyPatch) -> None:
    disk = FlushedDisk(path.parent, monkeypatch)
    WRITERS[writer](path)
    assert "new" in path.read_text()
    assert disk.find_losses(path.parent) == []


def test_new_folders_are_flushed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    disk = FlushedDisk(tmp_path, monkeypatch)
    save(tmp_path / "a" / "b" / "stories.gz", ["new"])
    assert disk.find_losses(tmp_path) == []


@pytest.mark.parametrize("writer", WRITERS)
def test_failed_flush_leaves_only_the_old_file(path: Path, writer: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "fsync", Mock(side_effect=OSError(errno.ENOSPC, "No space left")))
    with pytest.raises(BadInput, match="No space left"):
        WRITERS[writer](path)
    assert [file.read_text() for file in path.parent.iterdir()] == [OLD_TEXT]


def test_interruption_leaves_only_the_old_file(path: Path) -> None:
    with pytest.raises(KeyboardInterrupt), replace_file(path):
        raise KeyboardInterrupt
    assert [file.read_text() for file in path.parent.iterdir()] == [OLD_TEXT]


@pytest.mark.parametrize("code", [errno.EINVAL, errno.ENOTSUP, errno.EACCES])
def test_file_system_without_flushes_is_no_error(path: Path, code: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "fsync", Mock(side_effect=OSError(code, os.strerror(code))))
    save(path, ["new"])
    assert path.read_text() == "new"


@pytest.mark.parametrize(
    ("writer", "mode"), [("export", 0o640), ("check", 0o640), ("record", 0o600), ("takedown", 0o664)]
)
def test_permissions(path: Path, writer: str, mode: int) -> None:
    path.chmod(0o664)
    old_mask = os.umask(0o027)
    try:
        WRITERS[writer](path)
    finally:
        os.umask(old_mask)
    assert stat.S_IMODE(path.stat().st_mode) == mode
