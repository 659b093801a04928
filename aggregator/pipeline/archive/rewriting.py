"""Replaces archive files atomically, and deletes the temporary files that killed processes have left."""

import zlib
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import BinaryIO

from aggregator.errors import ArchiveFull
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.packed import PackedReader, RecordEdit, copy_range
from aggregator.pipeline.archive.record_format import GZIP_WBITS, compress_record
from aggregator.utils.file_locks import lock_directory, try_lock
from aggregator.utils.files import replace_file

COMPACTION_SUFFIX, REMOVAL_SUFFIX = ".joining", ".part"  # of their temporary files


@contextmanager
def write_atomically(path: Path, suffix: str) -> Iterator[BinaryIO]:
    """Yield a temporary file. Unless the block raises, it is then safely on the disk as *path*."""
    temporary = path.with_name(path.name + suffix)
    with replace_file(path, temporary=temporary), temporary.open("w+b") as file:
        yield file


def rewrite_records(path: Path, file: BinaryIO, edits: Mapping[tuple[int, int], RecordEdit]) -> None:
    """Replace a file with a copy in which some records are edited or removed. All else is copied byte for byte.

    file: the same file, which the caller has locked. edits: by the `start` and the `end` of each record.
    Raises ArchiveFull if the copy cannot be written; the file is then unchanged.
    """
    try:
        with write_atomically(path, REMOVAL_SUFFIX) as copy:
            if runs.is_packed(path):
                PackedReader(file).copy_to(copy, {start: edit for (start, _), edit in edits.items()})
            else:
                _copy_gzip_file(file, copy, edits)
    except OSError as error:
        raise ArchiveFull(
            f"ARCHIVE_DIR: {str(path)!r} cannot be rewritten ({error.strerror}). Free some disk space and try again"
        ) from error


def _copy_gzip_file(file: BinaryIO, copy: BinaryIO, edits: Mapping[tuple[int, int], RecordEdit]) -> None:
    offset = 0
    for start, end in sorted(edits):
        copy_range(file, copy, offset, start)
        if edit := edits[start, end]:
            record = zlib.decompress(file.read(end - start), GZIP_WBITS)
            copy.write(compress_record(edit(record)))
        offset = end
    copy_range(file, copy, offset)


def delete_leftovers(folder: Path) -> None:
    """Delete the archive's abandoned temporary files. They only hold copies of pages."""
    with lock_directory(folder / runs.DONE):
        for path in (folder / runs.DONE).glob(f"*{COMPACTION_SUFFIX}"):
            path.unlink(missing_ok=True)
        for path in folder.glob(f"*/*.warc.*{REMOVAL_SUFFIX}"):
            original = path.with_suffix("")
            with try_lock(original) as has_lock:
                if has_lock or not original.exists():
                    path.unlink(missing_ok=True)
