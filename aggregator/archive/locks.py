"""File locks that also hold on NFS. It gives an exclusive lock only to a writer, and none on a directory."""

import fcntl
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import BinaryIO


def open_lockable(path: Path) -> BinaryIO:
    """Open an existing file for reading, and also for writing if that is allowed."""
    try:
        return path.open("r+b")
    except OSError:
        return path.open("rb")


@contextmanager
def lock_across_machines(lock_file: Path, operation: int) -> Iterator[None]:
    """Extend the lock on a directory to other machines. It stays local if a read-only or full disk lacks the file."""
    with suppress(OSError):
        lock_file.parent.mkdir(parents=True, exist_ok=True)
        lock_file.touch(exist_ok=False)
    with ExitStack() as stack:
        with suppress(FileNotFoundError, NotADirectoryError, PermissionError):
            fcntl.flock(stack.enter_context(open_lockable(lock_file)), operation)
        yield
