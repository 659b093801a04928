"""Packs the files of several runs into one. It sorts their pages by site and URL, because those share most bytes."""

import errno
import logging
import zlib
from collections.abc import Iterator, Mapping
from datetime import datetime
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from aggregator.pipeline.archive import packed, runs
from aggregator.pipeline.archive.packed import PackedReader, PackedRecord, TableRow
from aggregator.pipeline.archive.record_format import DAMAGE_ERRORS, GZIP_WBITS, parse_pages, read_gzip_members
from aggregator.pipeline.archive.rewriting import COMPACTION_SUFFIX, write_atomically

log = logging.getLogger(__name__)


class RecordLocation(NamedTuple):
    """A record in a gzip file. These sort in the order of a packed file. digest: of the uncompressed record."""

    site: str
    url: str
    fetched: datetime
    path: Path
    start: int
    end: int
    digest: bytes


def locate_records(path: Path) -> list[RecordLocation] | None:
    """Return the location of each record in a gzip archive file.

    If the file has anything but intact pages, log a warning and return None.
    """
    locations = []
    try:
        with path.open("rb") as file:
            for start, end, data in read_gzip_members(file):
                ((page, _),) = parse_pages(data)
                locations.append(RecordLocation(page.site, page.url, page.fetched, path, start, end, _hash(data)))
    except DAMAGE_ERRORS as error:
        log.warning("archive file is not compacted, because it is damaged or not ours (%s) path=%s", error, path)
        return None
    return locations


def pack_files(files: Mapping[Path, list[RecordLocation]]) -> None:
    """Replace gzip files of one day with a packed file, named after the first. Raises OSError; no page is then lost."""
    already_packed = set(_hash_packed_day(min(files)))  # by a process that was killed before it had deleted its sources
    locations = [location for file in files.values() for location in file if location.digest not in already_packed]
    if locations:
        with write_atomically(_choose_path(locations[0].path), COMPACTION_SUFFIX) as file:
            packed.write_records(file, _read_sorted(locations))
            reader = PackedReader(file)
            digests = {row.position: _hash(data) for row, data in reader.read(reader.rows)}
            if digests != {position: location.digest for position, location in enumerate(locations)}:
                raise OSError(errno.EIO, "the packed file differs from its sources")
    for path in files:
        path.unlink(missing_ok=True)


def _read_sorted(locations: list[RecordLocation]) -> Iterator[PackedRecord]:
    for position, location in sorted(enumerate(locations), key=lambda item: item[1]):
        with location.path.open("rb") as file:
            file.seek(location.start)
            data = zlib.decompress(file.read(location.end - location.start), GZIP_WBITS)
        yield TableRow(position, runs.run_name(location.path), location.fetched, len(data)), data


def _hash_packed_day(source: Path) -> Iterator[bytes]:
    for path in source.parent.glob(f"{runs.run_day(source)}*{packed.SUFFIX}"):
        with path.open("rb") as file:
            reader = PackedReader(file)
            yield from (_hash(data) for _, data in reader.read(reader.rows))


def _choose_path(source: Path) -> Path:
    name = runs.run_name(source)
    while (path := source.with_name(name + packed.SUFFIX)).exists():
        name += "_"
    return path


def _hash(data: bytes) -> bytes:
    return sha256(data).digest()
