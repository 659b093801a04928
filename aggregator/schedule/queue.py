"""Records in the index which jobs are in the broker's queue, so that none is queued twice."""

from collections.abc import Callable, Collection
from datetime import datetime, timedelta

from aggregator.index.base import Index
from aggregator.store.entries import StoreEntry

KIND = "queue"  # of the entries in the key-value store
EXPIRY = timedelta(minutes=15)  # a job that has waited longer was dropped by the workers or lost with the broker
START_LIMIT = timedelta(minutes=1)  # from leaving the queue until a job has its lease; it takes a few seconds


class LostJobFinder:
    """Finds the jobs that have left the broker's queue and never started, so that they need not wait for EXPIRY.

    That happens if a worker dies just after taking a job, or Redis loses its data. A job that was only slow to start
    is queued twice, and its second run does nothing.
    """

    def __init__(self) -> None:
        self._left_at: dict[tuple[str, int], datetime] = {}  # by job and the version of its entry

    def unmark_lost(self, index: Index, now: datetime, waiting_jobs: Callable[[], Collection[str]]) -> list[str]:
        """Call it regularly. Returns the jobs that can now be queued again. waiting_jobs: those in the broker."""
        marks = [(entry.key, entry.version) for entry in index.list_entries(KIND)]
        waiting = waiting_jobs() if marks else ()
        self._left_at = {mark: self._left_at.get(mark, now) for mark in marks if mark[0] not in waiting}
        overdue = [mark for mark, left_at in self._left_at.items() if now - left_at >= START_LIMIT]
        return [job for job, version in overdue if index.delete_entry(KIND, job, version)]


def mark_queued(index: Index, job: str, now: datetime) -> bool:
    """Returns False if the job is already in the queue."""
    entry = index.get_entry(KIND, job)
    if entry and not _has_expired(entry, now):
        return False
    return index.put_entry(KIND, job, {"since": now.isoformat()}, entry.version if entry else None) is not None


def mark_dequeued(index: Index, job: str) -> None:
    """Record that a job has started, or could not be sent to the broker."""
    entry = index.get_entry(KIND, job)
    if entry:
        index.delete_entry(KIND, job, entry.version)


def queued_jobs(index: Index, now: datetime) -> Collection[str]:
    return {entry.key for entry in index.list_entries(KIND) if not _has_expired(entry, now)}


def _has_expired(entry: StoreEntry, now: datetime) -> bool:
    return abs(now - datetime.fromisoformat(entry.value["since"])) >= EXPIRY  # the clock may have been set back
