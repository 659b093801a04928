"""Runs `aggregator`, and kills it with SIGKILL before one of its writes to the embedded index or renames of a file."""

import os
import signal
import sys
from collections.abc import Callable
from itertools import count
from typing import Any

from aggregator.cli import main
from aggregator.index.embedded.entries import SqliteKeyValueStore
from aggregator.index.embedded.index import EmbeddedIndex

WRITE_VARIABLE = "KILL_BEFORE_WRITE"  # its number, from 1
WRITE_MARK = "\0"  # is printed for each write, so that a run that is not killed shows how many there are
WRITES = (
    (SqliteKeyValueStore, "put_entry"),
    (SqliteKeyValueStore, "delete_entry"),
    (EmbeddedIndex, "put"),
    (EmbeddedIndex, "delete"),
    (os, "replace"),
    (os, "rename"),
)
_numbers = count(1)


def _make_deadly(write: Callable[..., Any]) -> Callable[..., Any]:
    def deadly_write(*arguments: Any, **options: Any) -> Any:
        if next(_numbers) == int(os.environ[WRITE_VARIABLE]):
            os.kill(os.getpid(), signal.SIGKILL)
        os.write(sys.stdout.fileno(), WRITE_MARK.encode())
        return write(*arguments, **options)

    return deadly_write


if __name__ == "__main__":
    for owner, name in WRITES:
        setattr(owner, name, _make_deadly(getattr(owner, name)))
    main()
