"""Records in the index which jobs are in the broker's queue, so that none is queued twice.

The beat marks a job when it queues it, and the job removes the mark when it starts. A mark is an entry in the key-value
store.
"""

from collections.abc import Callable, Collection, Iterable
from datetime import datetime, timedelta
from typing import NamedTuple

from aggregator.index.base import Index
from aggregator.utils.store.table import EntryTable

KIND = "queue"  # of the entries in the key-value store
QUEUED_SINCE = EntryTable[str].of_field(KIND, "since")  # by job, a time in ISO 8601
EXPIRY = timedelta(minutes=15)  # a job that has waited longer was dropped by the workers or lost with the broker
START_LIMIT = timedelta(minutes=1)  # a job that has left the queue usually has its lease within a few seconds


class _Mark(NamedTuple):
    """The entry that marks a job as queued. If the job is queued again, its mark has another version."""

    job: str
    version: int


class LostJobFinder:
    """Finds the jobs that have left the broker's queue and never started, so that they need not wait for EXPIRY.

    That happens if a worker dies just after taking a job, or Redis loses its data. A job that was only slow to start
    is queued twice, and its second run does nothing.
    """

    def __init__(self) -> None:
        self._left_at: dict[_Mark, datetime] = {}  # when each marked job was first missing from the broker's queue

    def unmark_lost(
        self,
        index: Index,
        now: datetime,
        waiting_jobs: Callable[[], Collection[str]],
        among: Iterable[str] | None = None,
    ) -> list[str]:
        """Remove the marks of the jobs that left the queue at least START_LIMIT ago, and return those jobs.

        Call this regularly, because the time counts from the first call that misses a job in the queue.

        waiting_jobs: returns the names of the jobs in the broker's queue.
        among: check only these jobs.
        """
        marks = {_Mark(entry.key, entry.version): entry for entry in QUEUED_SINCE.read_versioned(index, among)}
        waiting = waiting_jobs() if marks else ()
        missing = [mark for mark in marks if mark.job not in waiting]
        self._left_at = {mark: self._left_at.get(mark, now) for mark in missing}
        lost_jobs = []
        for mark, left_at in self._left_at.items():
            if now - left_at < START_LIMIT:
                continue
            if QUEUED_SINCE.delete_if_unchanged(index, marks[mark]):
                lost_jobs.append(mark.job)
        return lost_jobs


def mark_queued(index: Index, job: str, now: datetime) -> bool:
    """Record that a job is being queued. Return False if it is already in the queue, and must not be sent again."""
    entry = QUEUED_SINCE.get_versioned(index, job)
    if entry and not _has_expired(entry.record, now):
        return False
    new_entry = QUEUED_SINCE.put_if_unchanged(index, job, now.isoformat(), entry)
    return new_entry is not None  # it is None if another process has just marked the job


def mark_dequeued(index: Index, job: str) -> None:
    """Record that a job has started, or could not be sent to the broker."""
    entry = QUEUED_SINCE.get_versioned(index, job)
    if entry:
        QUEUED_SINCE.delete_if_unchanged(index, entry)


def queued_jobs(index: Index, now: datetime, among: Iterable[str] | None = None) -> Collection[str]:
    """Return the names of the jobs that are marked as queued, unless the mark has expired. among: read only these."""
    return {job for job, since in QUEUED_SINCE.read(index, among).items() if not _has_expired(since, now)}


def _has_expired(since: str, now: datetime) -> bool:
    age = now - datetime.fromisoformat(since)
    return abs(age) >= EXPIRY  # the age is negative if the clock has been set back
