"""The list of files in a backup, with the sizes and hashes that reveal damage."""

import hashlib
import json
import sqlite3
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path, PurePosixPath
from typing import BinaryIO, Literal, Self

from aggregator.errors import BadInput
from aggregator.serialization import from_dict, to_dict

MANIFEST_NAME = "manifest.json"
NAME_FORMAT = "%Y%m%dT%H%M%SZ"  # of a backup's folder, so that names sort by age
NAME_PATTERN = f"{'[0-9]' * 8}T{'[0-9]' * 6}Z"
PARTIAL_SUFFIX = ".part"  # of a backup or a file that is being written
LOCK_NAME = ".lock"  # in a folder of backups
DATABASE_PATH = "index/record.sqlite"  # in a backup that has the stories
KEY_VALUES_PATH = "index/register.json"  # in one that hasn't
VERSION = 1  # increase it when the layout of a backup changes
CHUNK_BYTES = 1 << 20


@dataclass(frozen=True, slots=True)
class BackupFile:
    """mtime_ns: the modification time of the original. Together with the size it identifies an unchanged file.

    mode: the permissions of the original. Earlier releases didn't record them.
    """

    size: int
    sha256: str
    mtime_ns: int = 0
    mode: int | None = None

    def compare(self, path: Path) -> str:
        """Say how the file at *path* differs from this one, in words that follow its name. Empty if it is the same."""
        try:
            with path.open("rb") as file:
                size, sha256 = hash_file(file)
        except OSError as error:
            return f"cannot be read ({error.strerror})"
        if size != self.size:
            return f"has {size} bytes instead of {self.size}"
        return "" if sha256 == self.sha256 else "has the wrong checksum"


@dataclass(frozen=True, slots=True)
class Manifest:
    """The contents of a backup.

    made: when it was created. program: the version that created it. files: by relative path.
    folder_modes: the permissions of the original folders, by relative path.
    omissions: a message for each thing that belongs in the backup, but is not in it.
    """

    made: datetime
    program: str
    index: Literal["embedded", "elasticsearch"]
    files: Mapping[str, BackupFile] = field(default_factory=dict)
    version: int = VERSION
    folder_modes: Mapping[str, int] = field(default_factory=dict)
    omissions: tuple[str, ...] = ()

    @classmethod
    def read(cls, folder: Path) -> Self:
        """Read the manifest of the backup in this folder.

        Raises BadInput if the manifest is unreadable, has another version or points outside the folder.
        """
        path = folder / MANIFEST_NAME
        try:
            manifest = from_dict(cls, json.loads(path.read_bytes()))
        except (OSError, ValueError, TypeError) as error:
            raise BadInput(f"{str(path)!r} is not a readable backup manifest; choose another backup") from error
        if manifest.version != VERSION:
            raise BadInput(
                f"{str(path)!r} has version {manifest.version}, but only version {VERSION} is supported; "
                "restore it with the release that created it"
            )
        for name in (*manifest.files, *manifest.folder_modes):
            if PurePosixPath(name).is_absolute() or ".." in PurePosixPath(name).parts:
                raise BadInput(f"{str(path)!r} lists {name!r}, which is outside the backup; choose another backup")
        return manifest

    @property
    def has_stories(self) -> bool:
        """Whether the backup has the whole index, and not only the key-value store."""
        return DATABASE_PATH in self.files

    def write(self, folder: Path) -> None:
        """Write the manifest into the folder of a backup."""
        (folder / MANIFEST_NAME).write_text(json.dumps(to_dict(self), indent=1), encoding="utf-8")

    def files_under(self, name: str) -> Iterator[str]:
        """Yield the paths of the files in one top-level folder of the backup."""
        return (path for path in self.files if path.startswith(f"{name}/"))

    def find_damage(self, folder: Path) -> Iterator[str]:
        """Yield a message for each file that is missing or differs from the manifest."""
        for name, expected in self.files.items():
            if difference := expected.compare(folder / name):
                yield f"{name} {difference}"


def list_backups(folder: Path) -> list[Path]:
    """Return the finished backups in a folder, oldest first."""
    return sorted(path.parent for path in folder.glob(f"*/{MANIFEST_NAME}") if path.parent.suffix != PARTIAL_SUFFIX)


def open_read_only(database: Path) -> sqlite3.Connection:
    """Open the database of a backup without writing anything, not even beside it."""
    return sqlite3.connect(f"{database.absolute().as_uri()}?mode=ro&immutable=1", uri=True)


def hash_file(file: BinaryIO, copy: BinaryIO | None = None) -> tuple[int, str]:
    """Read the rest of a file, and return its size in bytes and its SHA-256.

    copy: a file to which the bytes are also written.
    """
    size, digest = 0, hashlib.sha256()
    while chunk := file.read(CHUNK_BYTES):
        size += len(chunk)
        digest.update(chunk)
        if copy:
            copy.write(chunk)
    return size, digest.hexdigest()
