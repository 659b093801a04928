"""Imports luqum's Lucene parser silently.

luqum builds its parser when it is imported. If the table that it ships does not match the Python version, it generates
another and tries to save it in its own folder, as Python does with bytecode. In a read-only installation it cannot,
and prints harmless warnings at every start. It has no setting for this. Nor does it save the table atomically, so
processes take turns.
"""

import fcntl
import os
from contextlib import ExitStack, redirect_stderr, suppress
from io import StringIO

import luqum

with ExitStack() as _stack, redirect_stderr(StringIO()):
    with suppress(OSError):  # a zip file or a file system without locks
        _folder = os.open(luqum.__path__[0], os.O_RDONLY)
        _stack.callback(os.close, _folder)
        fcntl.flock(_folder, fcntl.LOCK_EX)
    from luqum.thread import parse as parse_lucene

__all__ = ["parse_lucene"]
