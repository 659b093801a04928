"""Keeps what is known about an outage outside the index, in the name of an empty file: a full disk allows renaming.

The file is in ARCHIVE_DIR. While that is read-only, a private folder in memory or among the temporary files takes over.

Machines that don't share ARCHIVE_DIR each send their own messages.
"""

import os
import stat
import tempfile
from contextlib import suppress
from dataclasses import astuple, dataclass
from hashlib import blake2b
from pathlib import Path

PREFIX = ".outage-"
MEMORY_DIR = Path("/dev/shm")  # unlike /tmp, it outlasts each run of a systemd service that has PrivateTmp


@dataclass(frozen=True, slots=True)
class OutageMarker:
    """The times are Unix times, and 0 means none.

    since_s: when the outage began. next_s: when the next message is due, once the first one was.
    refusals: how many messages in a row the channel has refused. ended_s: when it ended, until that has been told.
    """

    since_s: int = 0
    next_s: int = 0
    refusals: int = 0
    ended_s: int = 0

    @property
    def file_name(self) -> str:
        """The last two numbers are left out if they are 0."""
        numbers = astuple(self) if self.refusals or self.ended_s else (self.since_s, self.next_s)
        return PREFIX + "-".join(map(str, numbers))


def read_marker(archive_dir: Path) -> OutageMarker | None:
    """Return None if no marker has been written yet."""
    for folder in (*_existing_spare_folders(archive_dir), archive_dir):
        for path in sorted(_list_files(folder), reverse=True):
            with suppress(TypeError, ValueError):  # somebody else's file
                return OutageMarker(*map(int, path.name.removeprefix(PREFIX).split("-")))
    return None


def write_marker(archive_dir: Path, marker: OutageMarker) -> None:
    """Replace the marker. Raises OSError if no folder can be written."""
    try:
        archive_dir.mkdir(parents=True, exist_ok=True)
        _write(archive_dir, marker)
    except OSError:
        _write(_create_spare_folder(archive_dir), marker)
        return
    for folder in _existing_spare_folders(archive_dir):
        for path in _list_files(folder):
            path.unlink()
        folder.rmdir()


def _write(folder: Path, marker: OutageMarker) -> None:
    target = folder / marker.file_name
    old_paths = _list_files(folder)
    if not old_paths:
        target.touch()
    for path in old_paths:
        path.rename(target)


def _list_files(folder: Path) -> list[Path]:
    try:
        return list(folder.glob(f"{PREFIX}*"))
    except OSError:
        return []


def _spare_folders(archive_dir: Path) -> list[Path]:
    name = f"aggregator-{os.getuid()}-{blake2b(bytes(archive_dir), digest_size=8).hexdigest()}"
    folders = [MEMORY_DIR / name]
    with suppress(FileNotFoundError):  # no temporary folder can be written
        folders.append(Path(tempfile.gettempdir()) / name)
    return folders


def _existing_spare_folders(archive_dir: Path) -> list[Path]:
    return [folder for folder in _spare_folders(archive_dir) if _is_ours(folder)]


def _create_spare_folder(archive_dir: Path) -> Path:
    for folder in _spare_folders(archive_dir):
        with suppress(OSError):
            folder.mkdir(mode=0o700)
        if _is_ours(folder):
            return folder
    raise OSError(f"neither {str(archive_dir)!r} nor a temporary folder can be written")


def _is_ours(folder: Path) -> bool:
    """Return whether the path is a real directory, not a link, and belongs to the current user.

    Other users can create a folder or a link of this name.
    """
    try:
        status = folder.lstat()
    except OSError:
        return False
    return stat.S_ISDIR(status.st_mode) and status.st_uid == os.getuid()
