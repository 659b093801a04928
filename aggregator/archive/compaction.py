"""Merges the archive files of each day. Every crawl writes a file, which would add up to half a million a year."""

import os
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack
from datetime import datetime, timedelta
from pathlib import Path
from shutil import copyfileobj

from aggregator.archive import runs
from aggregator.archive.runs import DONE

MIN_AGE = timedelta(days=2)  # no process still writes to a run this old
MAX_FILE_BYTES = 1 << 30
DAY_PREFIX_LENGTH = len("20261125")  # the name of a run starts with its day


def compact(folder: Path, now: datetime) -> tuple[int, int]:
    """Merge the finished runs of each past day. Returns (files before, files after). Safe to repeat if interrupted.

    Every record is a separate gzip member, so files can simply be concatenated. The result has the first one's name.
    """
    before = after = 0
    cutoff = f"{now - MIN_AGE:%Y%m%d}"
    for day, paths in _group_by_day(runs.unlocked_files(folder, DONE)).items():
        if day >= cutoff:
            continue
        for group in _group_by_size(paths):
            if len(group) > 1 and _concatenate(group):
                before += len(group)
                after += 1
    return before, after


def _group_by_day(paths: Iterable[Path]) -> Mapping[str, list[Path]]:
    groups: dict[str, list[Path]] = defaultdict(list)
    for path in paths:
        groups[runs.run_name(path)[:DAY_PREFIX_LENGTH]].append(path)
    return groups


def _group_by_size(paths: Iterable[Path]) -> Iterator[list[Path]]:
    """Groups of consecutive files that together stay within MAX_FILE_BYTES."""
    group: list[Path] = []
    group_bytes = 0
    for path in paths:
        size_bytes = path.stat().st_size
        if group and group_bytes + size_bytes > MAX_FILE_BYTES:
            yield group
            group, group_bytes = [], 0
        group.append(path)
        group_bytes += size_bytes
    yield group


def _concatenate(paths: list[Path]) -> bool:
    """Append all files to the first. Returns False if one has been deleted; the next compaction merges the rest.

    The others are deleted only after the result is complete. A crash may leave pages twice, which does no harm.
    """
    temporary = paths[0].with_suffix(".joining")
    with ExitStack() as locks:
        try:
            files = [locks.enter_context(runs.open_exclusive(path)) for path in paths]
        except FileNotFoundError:
            return False
        with temporary.open("wb") as merged:
            for file in files:
                copyfileobj(file, merged, 1 << 20)
            merged.flush()
            os.fsync(merged.fileno())
        temporary.rename(paths[0])
        for path in paths[1:]:
            path.unlink()
    return True
