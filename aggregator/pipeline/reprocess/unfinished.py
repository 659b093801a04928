"""Keeps track of what a replay has left undone."""

from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path

from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

_STARTS = EntryTable[str].of_field("unfinished-replay", "started")
_KEY = "all"


@dataclass(slots=True)
class ReplayGaps:
    """Collects what a replay has left undone. It is true if there is anything that a repeat could finish.

    failed_pages: how many it has put into quarantine, without those that a crawl had put there or the user has dropped.
    skipped_files: another process was holding them. ungrouped_files: their stories are stored, but in no event yet.
    damaged_files: some of their pages can't be read.
    """

    failed_pages: int = 0
    skipped_files: list[Path] = field(default_factory=list)
    ungrouped_files: list[Path] = field(default_factory=list)
    damaged_files: list[Path] = field(default_factory=list)

    def __bool__(self) -> bool:
        return bool(self.failed_pages or self.skipped_files or self.ungrouped_files)


def record_full_replay(store: KeyValueStore, now: datetime) -> None:
    """Note that a replay of the whole archive has begun."""
    _STARTS.put(store, _KEY, now.isoformat())


def clear_full_replay(store: KeyValueStore) -> None:
    """Note that a replay of the whole archive has left nothing undone."""
    _STARTS.delete(store, _KEY)


def find_unfinished_replay(store: KeyValueStore) -> datetime | None:
    """Return when a replay of the whole archive began that is running, was cut off or has left gaps, or else None."""
    started = _STARTS.get(store, _KEY)
    return datetime.fromisoformat(started) if started else None
