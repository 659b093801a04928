"""Reads and writes the WARC file of each run. It stays in `incoming/` until all its pages are indexed."""

import fcntl
import os
import secrets
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from threading import Lock
from typing import BinaryIO, Self

from aggregator.errors import ArchiveFull, BadInput
from aggregator.model import Page
from aggregator.pipeline.archive import packed
from aggregator.pipeline.archive.record_format import (
    DAMAGE_ERRORS,
    GZIP_START,
    find_record_id,
    parse_pages,
    read_gzip_members,
    serialise_page,
)
from aggregator.utils.file_locks import is_locked, lock_directory
from aggregator.utils.files import flush_to_disk, make_folder, move_durably
from aggregator.utils.folders import is_file, list_folder

INCOMING, DONE, QUARANTINE = "incoming", "done", "quarantine"  # the subfolders of ARCHIVE_DIR
RUN_NAME_FORMAT = "%Y%m%dT%H%M%SZ"  # the start of an archive file's name
DAY_PREFIX_LENGTH = len("20261125")  # the name of a run starts with its day


@dataclass(frozen=True, slots=True)
class ArchivedPage:
    """error: why the page was quarantined, if it was. run: the one that wrote it, or the first of a merged file.

    start, end: the byte offsets of its record in a gzip file. In a packed file they count records.
    id: the WARC-Record-ID, which every copy of the record has too.
    """

    page: Page
    error: str
    start: int
    end: int
    run: str = ""
    id: str = ""


class ArchiveWriter:
    """Writes a new WARC file in the subfolder *part*. Thread-safe. Other processes see the open file as locked."""

    def __init__(self, folder: Path, part: str = INCOMING) -> None:
        self.folder = folder
        self.pages = 0
        self._lock = Lock()
        now = datetime.now(UTC)  # the name has microseconds, so that runs within one second replay in order
        run = f"{now:{RUN_NAME_FORMAT}}-{now.microsecond:05x}{secrets.token_hex(4)}"
        self.path = folder / part / f"{run}.warc.gz"
        try:
            self.path.parent.mkdir(parents=True, exist_ok=True)
            self._file = self.path.open("xb", buffering=0)
        except OSError as error:
            raise _write_error(self.path, error) from error
        fcntl.flock(self._file, fcntl.LOCK_EX | fcntl.LOCK_NB)

    @property
    def run(self) -> str:
        """The name of the run, which is that of its file."""
        return run_name(self.path)

    def write(self, page: Page, error: str = "") -> None:
        """Append a page, without buffering. Raises ArchiveFull; the file is then unchanged."""
        record = serialise_page(page, error)
        with self._lock:
            offset = self._file.tell()
            try:
                written_bytes = self._file.write(record)
                if written_bytes != len(record):
                    raise OSError(f"only {written_bytes} of {len(record)} bytes fit")
            except OSError as os_error:
                self._file.truncate(offset)
                self._file.seek(offset)
                raise _write_error(self.path, os_error) from os_error
            self.pages += 1

    def flush(self) -> None:
        """Wait until the pages are on the disk. Raises ArchiveFull."""
        with _report_flush_errors(self.path):
            for path in (self.path, self.path.parent, self.folder):
                flush_to_disk(path)

    def close(self, *, is_done: bool) -> None:
        """Flush the file to the disk, or delete it if it is empty. Raises ArchiveFull.

        is_done: all pages are indexed, so the file moves to `done/`.
        """
        with self._lock:
            if self._file.closed:
                return
            with self._file:
                if not self.pages:
                    self.path.unlink()
                elif is_done:
                    self.path = move_to_done(self.folder, self.path)
                else:
                    self.flush()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close(is_done=exception[0] is None)


def run_name(path: Path) -> str:
    """Return the name of the run that wrote an archive file."""
    return path.name.removesuffix(".warc.gz").removesuffix(packed.SUFFIX)


def run_start(path: Path) -> datetime:
    """Return when an archive file's run started, from the file's name or else from its modification time."""
    try:
        return datetime.strptime(run_name(path).partition("-")[0], RUN_NAME_FORMAT).replace(tzinfo=UTC)
    except ValueError:
        return datetime.fromtimestamp(path.stat().st_mtime, UTC)


def run_day(path: Path) -> str:
    """Return the day in UTC on which a file's run started, such as "20261125"."""
    return path.name[:DAY_PREFIX_LENGTH]


def is_packed(path: Path) -> bool:
    return path.name.endswith(packed.SUFFIX)


def list_files(folder: Path, *parts: str) -> tuple[Path, ...]:
    """Return the files in these subfolders of the archive, the oldest first. Raises OSError."""
    paths = (path for part in parts for path in list_folder(folder / part))
    files = (path for path in paths if path.name.endswith((".warc.gz", packed.SUFFIX)) and is_file(path))
    return tuple(sorted(files, key=lambda path: path.name))


def unfinished_files(folder: Path) -> tuple[Path, ...]:
    """Return the files in `incoming/` whose run has died or lost its index."""
    return unlocked_files(folder, INCOMING)


def unlocked_files(folder: Path, part: str) -> tuple[Path, ...]:
    """Return the files in a subfolder of the archive that no process is writing."""
    return tuple(path for path in list_files(folder, part) if not is_locked(path))


def walk_files(folder: Path, on_error: Callable[[Path, OSError], None] | None = None) -> Iterator[Path]:
    """Yield every archive file that no crawl is writing.

    Compaction waits until the iteration has ended, so no page is missed.
    on_error: is called for each subfolder that cannot be read, and the others are still walked. Without it, the
    error is raised.
    """
    can_be_locked = os.access(folder / DONE, os.R_OK)
    with lock_directory(folder / DONE) if can_be_locked else nullcontext():
        for part in (INCOMING, QUARANTINE, DONE):  # in this order, because files move to `done/`
            try:
                paths = list_files(folder, part)
            except OSError as error:
                if on_error is None:
                    raise
                on_error(folder / part, error)
                continue
            yield from [path for path in paths if part == DONE or not is_locked(path)]


def find_runs(folder: Path, runs: tuple[str, ...]) -> tuple[Path, ...]:
    """Return the archive files of the runs with these names. Raises BadInput if one is unknown."""
    paths = {run_name(path): path for path in list_files(folder, INCOMING, DONE, QUARANTINE)}
    for run in runs:
        if run not in paths:
            raise BadInput(f"run {run!r} is not in the archive {str(folder)!r}; `aggregator stats` lists the runs")
    return tuple(paths[run] for run in runs)


def size_bytes(folder: Path) -> int:
    """Return the total size of the archive's files in bytes."""
    return sum(path.stat().st_size for path in list_files(folder, INCOMING, DONE, QUARANTINE))


def move_to_done(folder: Path, path: Path) -> Path:
    """Mark a file as completely indexed, and flush it to the disk. Returns its new path. Raises ArchiveFull."""
    name = run_name(path)
    suffix = path.name.removeprefix(name)
    while (target := folder / DONE / f"{name}{suffix}").exists():  # after a restore, it may have other pages of the run
        name += "_"
    with _report_flush_errors(path):
        make_folder(target.parent)
        move_durably(path, target)
    return target


def read_pages(path: Path) -> Iterator[Page]:
    """Yield the pages of an archive file in the order in which they were fetched.

    Damaged parts are skipped with a warning. The pages of another program's file have no site, and may still have
    their Content-Encoding.
    """
    return (record.page for record in read_records(path))


def read_records(
    path: Path, offset: int = 0, stop: int = sys.maxsize, *, any_order: bool = False, damage: list[int] | None = None
) -> Iterator[ArchivedPage]:
    """Yield the pages of an archive file as `read_pages` does, each with its error and its position.

    offset: the `start` of the first record to read. stop: records that start there or later are not read.
    any_order: reads a packed file much faster. damage: collects the byte offsets of the parts that cannot be read.
    """
    damage = [] if damage is None else damage
    with path.open("rb") as file:
        if not is_packed(path):
            yield from _read_gzip_records(file, run_name(path), offset, stop, damage)
            return
        reader = packed.PackedReader(file)
        rows = [row for row in reader.rows if offset <= row.position < stop]
        for row, data in reader.read(rows) if any_order else reader.read_in_order(rows):
            for page, error in parse_pages(data):
                yield ArchivedPage(page, error, row.position, row.position + 1, row.run, find_record_id(data))
        damage += reader.damage


def _read_gzip_records(file: BinaryIO, run: str, offset: int, stop: int, damage: list[int]) -> Iterator[ArchivedPage]:
    while True:
        file.seek(offset)
        try:
            for start, end, data in read_gzip_members(file, stop):
                record_id = find_record_id(data)
                yield from (ArchivedPage(page, error, start, end, run, record_id) for page, error in parse_pages(data))
                offset = end
            return
        except DAMAGE_ERRORS as error:
            damage.append(offset)
            offset = packed.skip_damage(file, offset, GZIP_START, error)


@contextmanager
def _report_flush_errors(path: Path) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise ArchiveFull(
            f"ARCHIVE_DIR: {str(path)!r} cannot be saved ({error.strerror}). "
            "Check the disk, its free space and the folder's permissions"
        ) from error


def _write_error(path: Path, error: OSError) -> ArchiveFull:
    return ArchiveFull(
        f"ARCHIVE_DIR: {str(path)!r} cannot be written ({error.strerror or error}). "
        "Free some disk space or choose another folder; no page is lost"
    )
