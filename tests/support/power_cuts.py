"""Finds what a power cut could lose, by noting what each call of `os.fsync` has put on the disk."""

import asyncio
import os
import stat
from contextlib import suppress
from pathlib import Path

import pytest


class FlushedDisk:
    """Assumes the worst file system: a name lasts only if its folder was flushed, and content only if its file was.

    What is beneath *root* at the start counts as flushed. `flushes` has the inode of each call.
    """

    def __init__(self, root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.root = root
        self.flushes: list[int] = []
        self.flushes_in_event_loop = 0
        self._states = {path.stat().st_ino: _read_state(path) for path in (root, *root.rglob("*"))}
        monkeypatch.setattr(os, "fsync", self._note_flush)

    def _note_flush(self, descriptor: int) -> None:
        inode = os.fstat(descriptor).st_ino
        self._states[inode] = _read_state(descriptor)
        self.flushes.append(inode)
        with suppress(RuntimeError):
            asyncio.get_running_loop()
            self.flushes_in_event_loop += 1

    def is_flushed(self, path: Path) -> bool:
        """Whether a file's content, or all the names in a folder, are on the disk."""
        return self._states.get(path.stat().st_ino) == _read_state(path)

    def keeps_name(self, path: Path) -> bool:
        """Whether the path would still lead to this file or folder."""
        if path == self.root:
            return True
        names = self._states.get(path.parent.stat().st_ino, {})
        return names.get(path.name) == path.stat().st_ino and self.keeps_name(path.parent)

    def find_losses(self, folder: Path) -> list[Path]:
        """Return the files beneath a folder that could lose their name or their content."""
        files = [path for path in folder.rglob("*") if path.is_file() and path.stat().st_size]
        assert files, f"{folder} has nothing to lose"
        return [path for path in files if not (self.is_flushed(path) and self.keeps_name(path))]


def _read_state(file: Path | int) -> dict[str, int]:
    status = os.stat(file)
    if stat.S_ISDIR(status.st_mode):
        with os.scandir(file) as entries:
            return {entry.name: entry.inode() for entry in entries}
    return {"size": status.st_size, "modified": status.st_mtime_ns}
