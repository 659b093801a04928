"""Takes file locks in a way that also works if the archive is on NFS.

NFS gives an exclusive lock only on a file that is open for writing, and a lock on a directory holds only on the machine
that took it.
"""

import fcntl
import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import BinaryIO

from aggregator.errors import BadInput
from aggregator.utils.folders import exists


def open_lockable(path: Path) -> BinaryIO:
    """Open an existing file for reading, and for writing too if that is allowed, as an exclusive lock on NFS needs."""
    try:
        return path.open("r+b")
    except OSError:
        return path.open("rb")


@contextmanager
def lock_across_machines(lock_file: Path, operation: int) -> Iterator[None]:
    """Lock a file that stands for a directory, so that the caller's lock on that directory holds on other machines too.

    If the file is missing and cannot be created, as on a read-only or full disk, the block runs without this lock.

    operation: `fcntl.LOCK_SH` or `fcntl.LOCK_EX`.
    """
    with suppress(OSError):
        lock_file.parent.mkdir(parents=True, exist_ok=True)
        lock_file.touch(exist_ok=False)
    with ExitStack() as stack:
        with suppress(FileNotFoundError, NotADirectoryError, PermissionError):
            file = stack.enter_context(open_lockable(lock_file))
            fcntl.flock(file, operation)
        yield


@contextmanager
def lock_or_refuse(lock_file: Path, message: str) -> Iterator[None]:
    """Create and lock a file for the block. Raises BadInput with this message if another process has locked it."""
    with lock_file.open("wb") as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise BadInput(message) from None
        yield


@contextmanager
def try_lock(path: Path) -> Iterator[bool]:
    """Lock a file without waiting. Yields False if it is gone, or if another process is writing or replaying it."""
    try:
        file = open_lockable(path)
    except FileNotFoundError:
        yield False
        return
    with file:
        try:
            fcntl.flock(file, (fcntl.LOCK_EX if file.writable() else fcntl.LOCK_SH) | fcntl.LOCK_NB)
        except BlockingIOError:
            yield False
            return
        yield path.exists()


@contextmanager
def open_directory(directory: Path) -> Iterator[int]:
    """Yield a file descriptor."""
    descriptor = os.open(directory, os.O_RDONLY)
    try:
        yield descriptor
    finally:
        os.close(descriptor)


@contextmanager
def lock_directory(directory: Path, *, exclusive: bool = False) -> Iterator[None]:
    """Wait for the lock on a subfolder of the archive, if it exists. That needs no disk space.

    Compaction holds it exclusively. So while a process shares it, no page moves to another file of the subfolder.
    """
    if not exists(directory):
        yield
        return
    operation = fcntl.LOCK_EX if exclusive else fcntl.LOCK_SH
    with open_directory(directory) as descriptor:
        fcntl.flock(descriptor, operation)
        with lock_across_machines(directory.with_name(f".{directory.name}.lock"), operation):
            yield


@contextmanager
def open_exclusive(path: Path) -> Iterator[BinaryIO]:
    """Wait for the lock on a file, and open it for reading. Raises FileNotFoundError if it is gone."""
    while True:
        with lock_directory(path.parent), open_lockable(path) as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            if path.stat().st_ino == os.fstat(file.fileno()).st_ino:  # it was not replaced while we waited
                yield file
                return


def is_locked(path: Path) -> bool:
    try:
        with path.open("rb") as file:
            fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except BlockingIOError, FileNotFoundError:
        return True
    except PermissionError:  # whoever goes on to read the file reports that
        return False
    return False
