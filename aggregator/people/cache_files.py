"""Finds, writes and cleans up the cache files of the gazetteer.

A file is called KEY.CHECKSUM.sqlite. The key identifies the sources, so several versions and projects can share a
directory. The checksum of the content reveals a damaged file.
"""

import os
import tempfile
import time
import zlib
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from aggregator.config import project
from aggregator.config.permissions import close_to_others

MAX_TOTAL_BYTES = 200 * 2**20  # the shipped gazetteer takes a tenth of this
MAX_UNUSED_S = 30 * 24 * 3600
_CHUNK_BYTES = 2**18


def cache_directories() -> list[Path]:
    """Return the gazetteer's cache directories: the user's, then the current project's. They may not exist yet."""
    directories = []
    user_cache = Path(os.environ.get("XDG_CACHE_HOME", ""))
    if not user_cache.is_absolute():
        user_cache = Path(os.path.expanduser("~/.cache"))
    if user_cache.is_absolute():  # it stays relative for a user without a home directory
        directories.append(user_cache / "celebrity-aggregator" / "gazetteer")
    with suppress(OSError):
        home = project.home()
        if project.is_project(home) or (home / "var").is_dir():  # a container has only var/
            directories.append(home / "var" / "cache" / "gazetteer")
    return directories


def find_cache_file(cache_key: str) -> Path | None:
    """Return the path of an undamaged cache file with this key, or None if there is none.

    The file is marked as recently used. Damaged ones are deleted.
    """
    for directory in cache_directories():
        with suppress(OSError):
            for path in directory.glob(f"{cache_key}.*.sqlite"):
                if path.name != _file_name(cache_key, path):
                    path.unlink()
                    continue
                with suppress(OSError):  # a read-only cache is usable too
                    path.touch()
                return path
    return None


def create_cache_file(cache_key: str, write: Callable[[Path], None]) -> Path | None:
    """Have *write* fill a temporary file, and publish it atomically.

    Returns None, without calling *write*, if no cache directory is writable.
    """
    for directory in cache_directories():
        with suppress(OSError):
            directory.mkdir(parents=True, exist_ok=True)
            handle, name = tempfile.mkstemp(suffix=".tmp", dir=directory)
            os.close(handle)
            temporary = Path(name)
            try:
                write(temporary)
                temporary.chmod(0o640)  # it has the people whom the operator has entered
                path = temporary.replace(directory / _file_name(cache_key, temporary))
            finally:
                temporary.unlink(missing_ok=True)
            _delete_old_files(path)
            close_to_others(directory.glob("*.sqlite"))  # those of earlier releases
            return path
    return None


def _file_name(cache_key: str, path: Path) -> str:
    checksum = 0
    with path.open("rb") as file:
        while chunk := file.read(_CHUNK_BYTES):
            checksum = zlib.crc32(chunk, checksum)
    return f"{cache_key}.{checksum:08x}.sqlite"


def _delete_old_files(newest: Path) -> None:
    """Delete the files beside *newest* that are long unused, and the least recently used beyond the size limit."""
    with suppress(OSError):  # another process may be cleaning up too
        stats = {path: path.stat() for path in newest.parent.iterdir()}
        total_bytes = 0
        for path in sorted(stats, key=lambda path: -stats[path].st_mtime):
            total_bytes += stats[path].st_size
            is_expired = time.time() - stats[path].st_mtime > MAX_UNUSED_S
            if path != newest and (is_expired or total_bytes > MAX_TOTAL_BYTES):
                path.unlink(missing_ok=True)
