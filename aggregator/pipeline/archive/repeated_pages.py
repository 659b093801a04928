"""Removes records that the archive has twice, as after a killed compaction, or if it was copied over a restored one.

The two copies differ if `replay --reselect` has changed one of them. The compacted file is the later one, so its copy
stays. That file is packed, or has the name of the first file that it replaced.
"""

from collections.abc import Iterable
from contextlib import suppress
from datetime import datetime
from itertools import groupby
from pathlib import Path

from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.page_removal import remove_pages
from aggregator.pipeline.archive.runs import DONE, ArchivedPage
from aggregator.utils.file_locks import lock_directory

_RecordKey = tuple[str, str, datetime]


def remove_repeated_pages(folder: Path, paths: Iterable[Path]) -> list[Path]:
    """Keep one copy of each record in these files. Return all but the emptied ones. Raises ArchiveFull and OSError."""
    remaining = []
    with lock_directory(folder / DONE):
        for _, day_paths in groupby(sorted(paths, key=lambda path: path.name), runs.run_day):
            remaining += _clean_day(list(day_paths))
    return remaining


def _clean_day(paths: list[Path]) -> list[Path]:
    if len(paths) == 1 or all(map(runs.is_packed, paths)):
        return paths
    known_keys: set[_RecordKey] = set()
    emptied_paths = set()
    for path in sorted(paths, key=lambda path: (not runs.is_packed(path), path.parent.name != DONE, path.name)):
        with suppress(FileNotFoundError):  # it has moved to `done/`, or a takedown has deleted it
            keys = {_record_key(record) for record in runs.read_records(path, any_order=True) if record.id}
            if not known_keys.isdisjoint(keys):
                remove_pages(path, lambda record: _record_key(record) in known_keys)
                if not path.exists():
                    emptied_paths.add(path)
            known_keys.update(keys)
    return [path for path in paths if path not in emptied_paths]


def _record_key(record: ArchivedPage) -> _RecordKey:
    """Return the key by which a repeated record is recognised: its id, its URL and its time of fetch.

    The id alone is not enough, because another program may have compressed several records as one.
    """
    return record.id, record.page.url, record.page.fetched
