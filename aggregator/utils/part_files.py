"""The hidden `.part` files that become other files when they are complete.

Its writer holds a lock on each, so one without a lock was left by a process that was killed.
"""

import fcntl
import os
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import BinaryIO

SUFFIX = ".part"
_OWN_NAME = re.compile(r"\..{1,50}\.[0-9a-f]{12}\.part")


@contextmanager
def create_part_file(target: Path, mode: int) -> Iterator[BinaryIO]:
    """Yield a new, locked file next to *target*, and delete it unless it has been renamed. Raises OSError."""
    while True:
        path = target.with_name(f"{_name_prefix(target)}{os.urandom(6).hex()}{SUFFIX}")
        with open(path, "xb", opener=partial(os.open, mode=mode)) as file:
            try:
                with suppress(OSError):  # some network shares have no locks
                    fcntl.flock(file, fcntl.LOCK_EX)
                if path.exists():  # otherwise another process has deleted it before it was locked
                    yield file
                    return
            finally:
                path.unlink(missing_ok=True)


def is_own_part_file(path: Path) -> bool:
    """Return whether a file has a name that `create_part_file` gives."""
    return _OWN_NAME.fullmatch(path.name) is not None


def delete_abandoned_parts(folder: Path) -> list[Path]:
    """Delete our abandoned `.part` files in a folder and its subfolders.

    Returns those that remain, because they are being written, can't be deleted, or belong to another program.
    """
    paths = sorted(set(filter(os.path.isfile, _find_part_files(folder))))
    for path in filter(is_own_part_file, paths):
        with suppress(OSError), path.open("rb") as file:
            fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
            path.unlink()
    return [path for path in paths if path.exists()]


def _find_part_files(folder: Path) -> Iterator[Path]:
    for parent, _, names in os.walk(folder):
        for name in names:
            path = Path(parent, name)
            if path.suffix == SUFFIX:
                yield path
            elif os.path.islink(path):  # its target is what gets replaced
                target = Path(os.path.realpath(path))
                neighbours = target.parent.glob(f".*{SUFFIX}")
                with suppress(OSError):
                    yield from (other for other in neighbours if other.name.startswith(_name_prefix(target)))


def _name_prefix(target: Path) -> str:
    return f".{target.name[:50]}."
