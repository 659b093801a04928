"""Replaces archive files atomically, and deletes the temporary files that killed processes have left."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import BinaryIO

from aggregator.pipeline.archive import runs
from aggregator.utils.file_locks import lock_directory, try_lock
from aggregator.utils.files import replace_file

COMPACTION_SUFFIX, REMOVAL_SUFFIX = ".joining", ".part"  # of their temporary files


@contextmanager
def write_atomically(path: Path, suffix: str) -> Iterator[BinaryIO]:
    """Yield a temporary file. Unless the block raises, it is then safely on the disk as *path*."""
    temporary = path.with_name(path.name + suffix)
    with replace_file(path, temporary=temporary), temporary.open("w+b") as file:
        yield file


def delete_leftovers(folder: Path) -> None:
    """Delete the archive's abandoned temporary files. They only hold copies of pages."""
    with lock_directory(folder / runs.DONE):
        for path in (folder / runs.DONE).glob(f"*{COMPACTION_SUFFIX}"):
            path.unlink(missing_ok=True)
        for path in folder.glob(f"*/*.warc.*{REMOVAL_SUFFIX}"):
            original = path.with_suffix("")
            with try_lock(original) as has_lock:
                if has_lock or not original.exists():
                    path.unlink(missing_ok=True)
