"""The format of a packed archive file: WARC records in zstd frames, in any order.

Before each frame is its table of contents, in a skippable frame (RFC 8878), which other programs ignore. The tables
say in which order the records were written, and let a reader decompress only the frames that it needs.
"""

import logging
import mmap
import os
import struct
import sys
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from compression import zstd
from dataclasses import dataclass
from datetime import datetime
from io import BytesIO
from typing import BinaryIO, NamedTuple

import msgspec

from aggregator.utils.batches import group_by_size

log = logging.getLogger(__name__)
SUFFIX = ".warc.zst"
MAGIC = b"\x50\x2a\x4d\x18"  # of a skippable frame
TABLE_HEAD = struct.Struct("<4sI")  # the magic number, and the size of the table
MAX_FRAME_BYTES = 32 << 20  # uncompressed; a larger record has a frame of its own
MAX_SORT_BYTES = 128 << 20  # of the records that a reader holds in memory to restore their order
ZSTD_OPTIONS: dict[int, int] = {
    zstd.CompressionParameter.compression_level: 6,
    zstd.CompressionParameter.window_log: 23,  # 8 MiB, which spans several of the largest pages
    zstd.CompressionParameter.checksum_flag: 1,
}


class TableRow(NamedTuple):
    """position: the number of a record in the order of writing. run: the one that wrote it."""

    position: int
    run: str
    fetched: datetime
    size_bytes: int


PackedRecord = tuple[TableRow, bytes]
RecordEdit = Callable[[bytes], bytes] | None  # gives the record that replaces an uncompressed one; None removes it


@dataclass(frozen=True, slots=True)
class _Frame:
    """table_start, start, end: byte offsets in the file."""

    table_start: int
    start: int
    end: int
    rows: list[TableRow]


def write_records(file: BinaryIO, records: Iterable[PackedRecord]) -> None:
    """Append the records. The more alike their neighbours are, the less space they take."""
    for group in group_by_size(records, lambda record: len(record[1]), MAX_FRAME_BYTES):
        compressor = zstd.ZstdCompressor(options=ZSTD_OPTIONS)
        frame = b"".join(compressor.compress(data) for _, data in group) + compressor.flush()
        table = zstd.compress(msgspec.json.encode((len(frame), [row for row, _ in group])), options=ZSTD_OPTIONS)
        file.writelines((TABLE_HEAD.pack(MAGIC, len(table)), table, frame))


def _edit_records(records: Iterable[PackedRecord], edits: Mapping[int, RecordEdit]) -> Iterator[PackedRecord]:
    for row, data in records:
        if row.position not in edits:
            yield row, data
        elif edit := edits[row.position]:
            edited = edit(data)
            yield row._replace(size_bytes=len(edited)), edited


def copy_range(source: BinaryIO, target: BinaryIO, start: int, end: int = sys.maxsize) -> None:
    source.seek(start)
    while chunk := source.read(min(end - source.tell(), MAX_FRAME_BYTES)):
        target.write(chunk)


def skip_damage(file: BinaryIO, offset: int, magic: bytes, error: Exception) -> int:
    """Warn of a damaged part. Returns the offset of the next one that starts with *magic*, or of the file's end."""
    log.warning("archive damaged at byte=%d (%s), that part is skipped path=%s", offset, error, file.name)
    with mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as content:
        next_start = content.find(magic, offset + 1)
        return next_start if next_start >= 0 else len(content)


class PackedReader:
    """Reads a packed file. It skips a damaged frame with a warning. damage: the byte offsets of those found so far."""

    def __init__(self, file: BinaryIO) -> None:
        self._file = file
        self.damage: list[int] = []
        self._frames = list(self._read_tables())
        self.rows = sorted(row for frame in self._frames for row in frame.rows)

    def read(self, rows: Iterable[TableRow]) -> Iterator[PackedRecord]:
        """Yield the records of these rows, in the order in which they are stored."""
        wanted = set(rows)
        for frame in tuple(self._frames):
            if not wanted.isdisjoint(frame.rows):
                yield from self._read_frame(frame, wanted)

    def read_in_order(self, rows: Sequence[TableRow]) -> Iterator[PackedRecord]:
        """Yield the records of these rows, sorted by position.

        That takes several passes over a large file, but no disk space.
        """
        for group in group_by_size(rows, lambda row: row.size_bytes, MAX_SORT_BYTES):
            yield from sorted(self.read(group))

    def copy_to(self, target: BinaryIO, edits: Mapping[int, RecordEdit]) -> None:
        """Copy the file with these edits, by position. Only changed frames are compressed again, and damage stays."""
        offset = 0
        for frame in tuple(self._frames):
            if not any(row.position in edits for row in frame.rows):
                continue
            if records := self._read_frame(frame, set(frame.rows)):
                copy_range(self._file, target, offset, frame.table_start)
                write_records(target, _edit_records(records, edits))
                offset = frame.end
        copy_range(self._file, target, offset)

    def _read_tables(self) -> Iterator[_Frame]:
        offset, file_bytes = 0, self._file.seek(0, os.SEEK_END)
        while offset < file_bytes:
            try:
                magic, table_bytes = TABLE_HEAD.unpack(self._read_bytes(offset, offset + TABLE_HEAD.size))
                start = offset + TABLE_HEAD.size + table_bytes
                if magic != MAGIC or table_bytes > MAX_FRAME_BYTES:
                    raise ValueError("a table of contents is missing")
                table = zstd.ZstdDecompressor()
                text = table.decompress(self._read_bytes(start - table_bytes, start), MAX_FRAME_BYTES)
                if not table.eof or table.unused_data:
                    raise ValueError("a table of contents has the wrong size")
                frame_bytes, rows = msgspec.json.decode(text, type=tuple[int, list[TableRow]])
                end = start + frame_bytes
                yield _Frame(offset, start, end, rows)
            except (ValueError, struct.error, zstd.ZstdError) as error:
                end = skip_damage(self._file, offset, MAGIC, error)
                self.damage.append(offset)
            offset = end

    def _read_frame(self, frame: _Frame, wanted: Container[TableRow]) -> list[PackedRecord]:
        try:
            with zstd.ZstdFile(BytesIO(self._read_bytes(frame.start, frame.end))) as stream:
                all_records = ((row, stream.read(row.size_bytes)) for row in frame.rows)
                records = [(row, data) for row, data in all_records if row in wanted]
                if stream.read(1):  # reading to the end verifies the checksum
                    raise ValueError("a frame is too long")
        except (EOFError, ValueError, zstd.ZstdError) as error:
            log.warning("archive damaged (%s), pages=%d are skipped path=%s", error, len(frame.rows), self._file.name)
            self._frames.remove(frame)
            self.damage.append(frame.start)
            return []
        return records

    def _read_bytes(self, start: int, end: int) -> bytes:
        self._file.seek(start)
        return self._file.read(end - start)
