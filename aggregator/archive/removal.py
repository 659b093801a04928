"""Removes single pages from archive files."""

import logging
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import BinaryIO

from aggregator.archive import runs
from aggregator.archive.packed import PackedReader
from aggregator.archive.rewriting import REMOVAL_SUFFIX, write_atomically
from aggregator.archive.runs import ArchivedPage
from aggregator.errors import ArchiveFull

log = logging.getLogger(__name__)
SUFFIX = REMOVAL_SUFFIX  # of the temporary copy that will replace a file


def remove_pages(path: Path, is_unwanted: Callable[[ArchivedPage], bool]) -> int:
    """Remove pages from a finished archive file, and return how many. A file that becomes empty is deleted.

    The other pages are copied byte for byte, and the file is replaced atomically. Pages that damage hides cannot
    be read, so they are lost as soon as one page is removed. Raises ArchiveFull if the copy cannot be written; the
    file is then unchanged.
    """
    try:
        with runs.open_exclusive(path) as file:
            return _remove_from_locked_file(path, file, is_unwanted)
    except FileNotFoundError:  # it was moved or deleted after it was listed
        return 0


def _remove_from_locked_file(path: Path, file: BinaryIO, is_unwanted: Callable[[ArchivedPage], bool]) -> int:
    path.with_name(path.name + SUFFIX).unlink(missing_ok=True)  # left by a killed process; may hold unwanted pages
    ranges_to_keep = []
    removed = 0
    for record in runs.read_records(path, any_order=True):
        if is_unwanted(record):
            removed += 1
        else:
            ranges_to_keep.append((record.start, record.end))
    if not removed:
        return 0
    if ranges_to_keep:
        _rewrite(path, file, ranges_to_keep)
    else:
        path.unlink()
    log.info("removed from the archive pages=%d path=%s", removed, path)
    return removed


def _rewrite(path: Path, file: BinaryIO, ranges: Sequence[tuple[int, int]]) -> None:
    try:
        with write_atomically(path, SUFFIX) as copy:
            if runs.is_packed(path):
                PackedReader(file).copy_to(copy, {start for start, _ in ranges})
            else:
                for start, end in ranges:
                    file.seek(start)
                    copy.write(file.read(end - start))
    except OSError as error:
        raise ArchiveFull(
            f"ARCHIVE_DIR: {str(path)!r} cannot be rewritten ({error.strerror}). Free some disk space and try again"
        ) from error
