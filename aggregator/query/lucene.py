"""Imports luqum's Lucene parser silently.

luqum builds its parser when it is imported. If the table that it ships does not match the Python version, it generates
another and tries to save it in its own folder, as Python does with bytecode. In a read-only installation it cannot,
and prints harmless warnings at every start. It has no setting for this. Nor does it save the table atomically, so
processes take turns.
"""

import fcntl
import os
from contextlib import redirect_stderr, suppress
from io import StringIO

import luqum

_folder = os.open(luqum.__path__[0], os.O_RDONLY)
try:
    with suppress(OSError):  # some file systems have no locks
        fcntl.flock(_folder, fcntl.LOCK_EX)
    with redirect_stderr(StringIO()):
        from luqum.thread import parse as parse_lucene
finally:
    os.close(_folder)

__all__ = ["parse_lucene"]
