"""Finds the page of an earlier fetch in the archive."""

import re
import zlib
from collections import defaultdict
from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from pathlib import Path

from aggregator.model import Page
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.packed import PackedReader
from aggregator.pipeline.archive.record_format import GZIP_START, GZIP_WBITS
from aggregator.pipeline.archive.runs import DONE, INCOMING

MAX_CACHED_FILES = 256
SCAN_BYTES = 1 << 20
HEAD_BYTES = 8_192  # of a record; its date follows its URL
GZIP_START_PATTERN = re.compile(GZIP_START)
RECORD_DATE = re.compile(rb"WARC/.+\n(?:.+\r\n)*?WARC-Date: (\S+)\r")


def find_pages(folder: Path, fetched: datetime) -> Iterator[Page]:
    """Yield the pages that a crawl fetched at exactly this time. Pages of imported archives are not found."""
    for path in _candidate_files(folder, fetched.astimezone(UTC)):
        try:
            status = path.stat()
            for offset in _read_offsets(path, status.st_ino, status.st_size).get(fetched, ()):
                record = next(runs.read_records(path, offset, offset + 1), None)
                if record and record.page.fetched == fetched:
                    yield record.page
        except FileNotFoundError:  # moved or deleted by another process
            continue


def _candidate_files(folder: Path, fetched: datetime) -> list[Path]:
    """Return the archive files that may hold a page fetched at this time, the newest first.

    They are those of the runs that started before it, on the same day or the one before.
    """
    patterns = [f"{day:%Y%m%d}T*.{kind}" for day in (fetched, fetched - timedelta(days=1)) for kind in ("gz", "zst")]
    paths = [path for part in (INCOMING, DONE) for pattern in patterns for path in (folder / part).glob(pattern)]
    latest_start = f"{fetched:%Y%m%dT%H%M%SZ}"
    earlier = (path for path in paths if path.name[: len(latest_start)] <= latest_start)
    return sorted(earlier, key=lambda path: path.name, reverse=True)


@lru_cache(MAX_CACHED_FILES)
def _read_offsets(path: Path, inode: int, size_bytes: int) -> Mapping[datetime, list[int]]:
    """Return the positions at which the records of an archive file start, by time of fetch.

    inode, size_bytes: part of the cache key, so that a rewritten file is read again.
    """
    offsets = defaultdict(list)
    if runs.is_packed(path):
        with path.open("rb") as file:
            for row in PackedReader(file).rows:
                offsets[row.fetched].append(row.position)
        return offsets
    for offset, compressed in _find_gzip_starts(path, size_bytes):
        with suppress(zlib.error, ValueError):  # the same bytes also occur inside records
            if date := RECORD_DATE.match(zlib.decompressobj(GZIP_WBITS).decompress(compressed, HEAD_BYTES)):
                offsets[datetime.fromisoformat(date[1].decode())].append(offset)
    return offsets


def _find_gzip_starts(path: Path, size_bytes: int) -> Iterator[tuple[int, bytes]]:
    """Yield the offset and first bytes of everything in a file that may be the start of a gzip record.

    A whole day's pages would take too long to decompress.
    """
    with path.open("rb") as file:
        for offset in range(0, size_bytes, SCAN_BYTES):
            file.seek(offset)
            chunk = file.read(SCAN_BYTES + HEAD_BYTES)
            starts = (match.start() for match in GZIP_START_PATTERN.finditer(chunk))
            yield from ((offset + start, chunk[start : start + HEAD_BYTES]) for start in starts if start < SCAN_BYTES)
