"""Saves changes of threads, and builds the threads of stories that were stored before there were any.

Both take several writes, so their progress is recorded in the key-value store, and the next process finishes the work
of one that was killed. The caller must hold the lease for clustering.
"""

import logging
from collections.abc import Collection, Iterator, Mapping
from datetime import UTC, datetime, timedelta
from itertools import islice
from typing import Literal, TypedDict, cast

from aggregator.clusters.dedupe.assignments import Assignment, AssignmentStore, ClusteredStory
from aggregator.clusters.dedupe.window_log import clear_changes, record_change
from aggregator.clusters.threads.grouper import SPAN_DAYS, ThreadChanges, ThreadGrouper
from aggregator.clusters.threads.records import MERGES, read_pins
from aggregator.clusters.threads.similarity import ThreadStory
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

log = logging.getLogger(__name__)

PROGRESS = "threads"  # both the kind and the key of the entry that records the progress
MAX_LOADED_STORIES = 100_000
STEP = timedelta(days=7)
SPAN = timedelta(days=SPAN_DAYS + 1)

_BEGINNING = datetime.min.replace(year=2, tzinfo=UTC)


class ThreadProgress(TypedDict, total=False):
    """The work on threads that is left.

    built_until: the time up to which stories have their threads. It is removed once all stories have them.
    merges: maps each thread that has ended to the one that its stories must still be moved into.
    """

    built_until: str
    merges: Mapping[str, str]


_THREAD_PROGRESS = EntryTable[ThreadProgress].of_json(PROGRESS)


class ThreadWriter:
    """Writes the threads of stories. Both arguments must belong to the same index.

    It reads the recorded progress only once, so create it after taking the lease.
    """

    def __init__(self, store: KeyValueStore, assignments: AssignmentStore) -> None:
        self._store = store
        self._assignments = assignments
        stored = _THREAD_PROGRESS.get(store, PROGRESS)
        self._progress = ThreadProgress(built_until=_BEGINNING.isoformat()) if stored is None else stored

    def has_unfinished_work(self) -> bool:
        """Return whether `finish_merges` or `build_missing` has anything to do."""
        if "merges" in self._progress:
            return True
        return "built_until" in self._progress and self._assignments.first_time_from(_BEGINNING) is not None

    def save(
        self, assignments: Collection[Assignment], processed: Mapping[str, object], changes: ThreadChanges
    ) -> None:
        """Save assignments and threads as `AssignmentStore.save` does, and then carry out the merges of threads."""
        if changes.merges:
            unfinished = self._progress.get("merges", {})
            self._record("merges", {**unfinished, **changes.merges})
        self._assignments.save(assignments, processed, changes.threads)
        self.finish_merges()

    def finish_merges(self) -> None:
        """Move the older stories of merged threads, which the grouper has not loaded."""
        for ended, into in self._progress.get("merges", {}).items():
            MERGES.put(self._store, ended, into)
            if ids := self._assignments.stories_in_thread(ended):
                record_change(self._store, ids)
                self._assignments.save((), {}, dict.fromkeys(ids, into))
        self._record("merges", None)

    def build_missing(self) -> Iterator[int]:
        """Assign threads to the stories that an earlier release stored without one, a week at a time, oldest first.

        After each week it yields the number of that week's stories.
        """
        while built_until := self._progress.get("built_until"):
            start = self._assignments.first_time_from(datetime.fromisoformat(built_until))
            if start is None:
                self._record("built_until", None)
                return
            end = start + STEP
            clear_changes(self._store)
            count = self._build_between(start, end)
            self._record("built_until", end.isoformat())
            log.info("built the threads of the stories until %s", end.date())
            yield count

    def _build_between(self, since: datetime, until: datetime) -> int:
        """Assign the stories of a period to threads, save the changes, and return the number of stories.

        They may join the threads of earlier stories.
        """
        grouper = ThreadGrouper(read_pins(self._store))
        newest_first = self._assignments.clustered_between(since - SPAN, until)
        stories = islice(newest_first, MAX_LOADED_STORIES)
        count = 0
        for story in sorted(stories, key=lambda story: (story.at, story.assignment.id)):
            load_thread_story(grouper, story)
            if story.at >= since:
                grouper.link(story.assignment.id)
                count += 1
        self.save((), {}, grouper.collect_changes())
        return count

    def _record(self, field: Literal["built_until", "merges"], value: object) -> None:
        """Set a field of the recorded progress, or remove it if the value is None."""
        progress: dict[str, object] = {name: old for name, old in self._progress.items() if name != field}
        if value is not None:
            progress[field] = value
        if progress != dict(self._progress):
            changed = cast("ThreadProgress", progress)
            _THREAD_PROGRESS.put(self._store, PROGRESS, changed)
            self._progress = changed


def load_thread_story(grouper: ThreadGrouper, story: ClusteredStory) -> None:
    """Add a story to the grouper."""
    grouper.load(story.assignment.id, story.assignment.cluster, story.thread, build_thread_story(story))


def build_thread_story(story: ClusteredStory) -> ThreadStory | None:
    """Return a story in the form in which threading compares it.

    The result is None for a story that is not compared and only follows its event: a duplicate, a promotion, undated
    history, or one without terms to look it up by.
    """
    assignment, labels = story.assignment, story.labels
    if not story.is_compared or labels.promotion:
        return None
    return ThreadStory.build(assignment.id, story.at, story.profile, labels.about, labels.happenings)
