"""Writes messages to a folder as JSON Lines, one file for each series."""

import errno
import fcntl
import os
from pathlib import Path

from aggregator.channels.message import Message, NotDelivered
from aggregator.utils import jsonlines
from aggregator.utils.files import flush_to_disk, make_folder


def append(message: Message, folder: Path) -> None:
    """Append a message to SERIES.jsonl, completely or not at all, and flush it to disk. Raises NotDelivered."""
    path = folder / f"{message.series}.jsonl"
    line = f"{jsonlines.dump(message.record)}\n".encode()
    try:
        make_folder(folder)
        with path.open("ab+") as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            if not file.tell():  # a new file
                flush_to_disk(folder)
            _append_line(file.fileno(), line)
    except OSError as error:
        is_full = error.errno in (errno.ENOSPC, errno.EDQUOT)
        advice = "free some disk space" if is_full else "choose a folder that this user can write to"
        raise NotDelivered(f"{str(path)!r} cannot be written ({error.strerror}); {advice}") from error


def _append_line(descriptor: int, line: bytes) -> None:
    size = os.fstat(descriptor).st_size
    if size and os.pread(descriptor, 1, size - 1) != b"\n":  # a crash left part of a line
        line = b"\n" + line
    try:
        if os.write(descriptor, line) != len(line):
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
        os.fsync(descriptor)
    except OSError:
        os.ftruncate(descriptor, size)
        raise
