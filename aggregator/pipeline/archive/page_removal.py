"""Removes single pages from archive files."""

import logging
import zlib
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import BinaryIO

from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.record_format import DAMAGE_ERRORS, GZIP_WBITS, parse_pages
from aggregator.pipeline.archive.rewriting import REMOVAL_SUFFIX, rewrite_records
from aggregator.pipeline.archive.runs import ArchivedPage
from aggregator.utils.file_locks import open_exclusive
from aggregator.utils.files import flush_to_disk

log = logging.getLogger(__name__)
SUFFIX = REMOVAL_SUFFIX  # of the temporary copy that will replace a file
PageFilter = Callable[[ArchivedPage], bool]


def remove_pages(path: Path, is_unwanted: PageFilter, damage: list[int] | None = None) -> int:
    """Remove pages from a finished archive file, and return how many. A file that becomes empty is deleted.

    All else is copied byte for byte, even if it is damaged, and the file is replaced atomically. Raises ArchiveFull if
    the copy cannot be written; the file is then unchanged.

    damage: an empty list, which gets the offsets of the parts that may still hold unwanted pages.
    """
    try:
        with open_exclusive(path) as file:
            return _remove_from_locked_file(path, file, is_unwanted, [] if damage is None else damage)
    except FileNotFoundError:  # it was moved or deleted after it was listed
        return 0


def _remove_from_locked_file(path: Path, file: BinaryIO, is_unwanted: PageFilter, damage: list[int]) -> int:
    path.with_name(path.name + SUFFIX).unlink(missing_ok=True)  # left by a killed process; may hold unwanted pages
    wanted, unwanted = set(), set()
    for record in _read_all(path, file, damage):
        if is_unwanted(record):
            unwanted.add((record.start, record.end))
        else:
            wanted.add((record.start, record.end))
    damage += (start for start, _ in unwanted & wanted)  # another program has compressed several pages as one
    unwanted -= wanted
    if not unwanted:
        return 0
    if wanted or damage:
        rewrite_records(path, file, dict.fromkeys(unwanted))
    else:
        path.unlink()
        flush_to_disk(path.parent)
    log.info("removed from the archive pages=%d path=%s", len(unwanted), path)
    return len(unwanted)


def _read_all(path: Path, file: BinaryIO, damage: list[int]) -> Iterator[ArchivedPage]:
    """Yield all pages of an archive file, including a last one that a crash has cut off.

    The headers of that page say whose it is, so it does not count as damage.
    """
    end = 0
    for record in runs.read_records(path, any_order=True, damage=damage):
        end = record.end
        yield record
    if damage == [end] and not runs.is_packed(path):
        file.seek(end)
        with suppress(*DAMAGE_ERRORS):
            ((page, error),) = parse_pages(zlib.decompressobj(GZIP_WBITS).decompress(file.read()))
            damage.clear()
            yield ArchivedPage(page, error, end, file.tell())
