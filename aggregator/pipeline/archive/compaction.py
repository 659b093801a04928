"""Merges or packs the archive files of each day. Every crawl writes one, which would make half a million a year."""

from collections.abc import Iterable, Iterator
from datetime import UTC, datetime, timedelta
from itertools import groupby
from pathlib import Path
from shutil import copyfileobj

from aggregator.errors import ArchiveFull
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.packing import RecordLocation, locate_records, pack_files
from aggregator.pipeline.archive.repeated_pages import remove_repeated_pages
from aggregator.pipeline.archive.rewriting import COMPACTION_SUFFIX, delete_leftovers, write_atomically
from aggregator.pipeline.archive.runs import DONE
from aggregator.utils.batches import group_by_size
from aggregator.utils.file_locks import lock_directory

MIN_AGE = timedelta(days=2)  # no process still writes to a run this old
MAX_FILE_BYTES = 1 << 30  # of the files that become one


def compact(folder: Path, now: datetime, *, pack: bool = False) -> tuple[int, int]:
    """Merge or pack the finished runs of each past day. Returns (files before, files after).

    Safe to repeat if interrupted. If a day cannot be read or written, raises ArchiveFull after compacting the others.
    """
    delete_leftovers(folder)
    cutoff = f"{now.astimezone(UTC) - MIN_AGE:%Y%m%d}"
    file_counts: list[int] = []
    failures = []
    files = runs.list_files(folder, DONE)
    for day, day_paths in groupby(files, runs.run_day):
        if not day.isdigit() or day >= cutoff:
            continue
        try:
            for is_packed, paths in groupby(remove_repeated_pages(folder, day_paths), runs.is_packed):
                if not is_packed:
                    file_counts.extend(_compact_day(paths, pack))
        except FileNotFoundError:  # deleted by another process; the next compaction does the rest
            continue
        except OSError as error:
            failures.append(f"{day} ({error.strerror})")
    if failures:
        others = f" and {len(failures) - 1} more" if failures[1:] else ""
        raise ArchiveFull(
            f"ARCHIVE_DIR: the day {failures[0]}{others} cannot be compacted. "
            f"Check the free space and the permissions of {str(folder)!r}; no page is lost"
        )
    return sum(file_counts), len(file_counts)


def _compact_day(paths: Iterable[Path], pack: bool) -> Iterator[int]:
    """Merge or pack the archive files of one day, and yield how many files each new one replaces."""
    for group in group_by_size(paths, lambda path: path.stat().st_size, MAX_FILE_BYTES):
        if len(group) == 1 and not pack:
            continue
        with lock_directory(group[0].parent, exclusive=True):
            for files in _split_at_damage(group):
                if pack:
                    pack_files(files)
                    yield len(files)
                elif len(files) > 1:
                    _concatenate(list(files))
                    yield len(files)


def _split_at_damage(paths: list[Path]) -> list[dict[Path, list[RecordLocation]]]:
    """Split the files into series of consecutive intact ones, each file with its records.

    A damaged file is left out, because it would hide the pages after it.
    """
    intact = {path: records for path in paths if (records := locate_records(path)) is not None}
    series = groupby(paths, lambda path: path in intact)
    return [{path: intact[path] for path in files} for is_intact, files in series if is_intact]


def _concatenate(paths: list[Path]) -> None:
    """Append all files to the first, which works because every record is a separate gzip member.

    The others are deleted only after the result is complete. If a crash leaves them, the next compaction does that.
    """
    with write_atomically(paths[0], COMPACTION_SUFFIX) as merged:
        for path in paths:
            with path.open("rb") as file:
                copyfileobj(file, merged, 1 << 20)
    for path in paths[1:]:
        path.unlink(missing_ok=True)
