"""Assigns stored stories to their originals, their clusters and their threads.

Crawlers only store stories, which are then pending. One process at a time, holding a lease, takes the pending stories
in the order in which they were first seen and saves their assignments. It caches the stories of the surrounding weeks.
If it is killed, the unsaved stories are still pending, and the next process gets the same result.
"""

import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import accumulate, groupby, islice
from typing import Protocol

from aggregator.clusters.events import EventGrouper
from aggregator.clusters.window import MAX_SPAN, ClusterInput
from aggregator.dedupe import event_corrections
from aggregator.dedupe.assignments import (
    Assignment,
    AssignmentStore,
    ClusteredStory,
    StoryLabels,
    assignment_of,
    fallback_profile,
)
from aggregator.dedupe.duplicates import CHUNK_SIZE, DuplicateFinder, read_in_chunks
from aggregator.dedupe.thread_writer import ThreadWriter, load_thread_story
from aggregator.model import Profile, Story
from aggregator.store.entries import KeyValueStore
from aggregator.store.lease import Lease, LeaseHeld, LeaseManager
from aggregator.threads.grouper import SPAN_DAYS, ThreadChanges, ThreadGrouper
from aggregator.threads.records import read_pins

BATCH_SIZE = 500  # pending stories per request
MAX_LOADED_STORIES = 50_000  # three weeks of more than a hundred sites, in 150 MB
MAX_ADDED_STORIES = 10_000  # after this many new stories, the cache is reloaded
LEASE_POLL_S = 0.05
CACHE_MARKER = "desk"  # kind and key of an entry whose version changes when cached stories become stale
WEEK = timedelta(days=7)
SPAN = max(MAX_SPAN, timedelta(days=SPAN_DAYS))

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_LEASE_KEY = "clusters"


class ClusteredIndex(event_corrections.CorrectableIndex, Protocol):
    """What the clusterer needs from an index, apart from the assignments."""


class Clusterer:
    """Each open index has one. *assignments* must belong to the same index."""

    def __init__(self, index: ClusteredIndex, assignments: AssignmentStore) -> None:
        self._index = index
        self._assignments = assignments
        self._cache: _WeekCache | None = None
        self._marker_version: int | None = None  # of CACHE_MARKER, when this clusterer last finished

    def cluster_pending(self) -> None:
        """Return once this or another process has assigned all pending stories. Raises IndexUnavailable, LeaseLost."""
        leases = LeaseManager(self._index)
        with _lease_when_free(leases, self._has_work) as lease:
            if lease:
                self._process(leases, lease)

    def build_missing_threads(self, max_stories: int) -> None:
        """Start to thread the stories of an older index, unless a process is clustering. `cluster_pending` finishes."""
        leases = LeaseManager(self._index)
        try:
            lease = leases.acquire(_LEASE_KEY)
        except LeaseHeld:
            return
        try:
            for count in accumulate(ThreadWriter(self._index, self._assignments).build_missing()):
                lease = leases.renew_if_due(lease)
                if count > max_stories:
                    break
        finally:
            leases.release(lease)

    def set_threads(self, threads: Mapping[str, str | None]) -> None:
        """See `Index.set_threads`."""
        self._assignments.save((), {}, threads)
        self.invalidate_caches()

    def unpin(self, reasons: Mapping[str, str]) -> None:
        """See `Index.unpin`."""
        stories = filter(None, self._index.get(list(reasons)))
        restored = [replace(assignment_of(story), joined=reasons[story.id], is_undo=True) for story in stories]
        self._assignments.save(restored, {})
        self.invalidate_caches()

    def invalidate_caches(self) -> None:
        """Make every process reload its cache. Call this after deleting or moving stories."""
        marker = self._index.get_entry(CACHE_MARKER, CACHE_MARKER)
        if marker:
            self._index.delete_entry(CACHE_MARKER, CACHE_MARKER, marker.version)

    def _has_work(self) -> bool:
        if self._assignments.pending(1) or self._index.get_entry(*event_corrections.DUE):
            return True
        return ThreadWriter(self._index, self._assignments).has_unfinished_work()

    def _process(self, leases: LeaseManager, lease: Lease) -> None:
        writer = ThreadWriter(self._index, self._assignments)
        for _ in writer.build_missing():
            lease = leases.renew_if_due(lease)
        marker = self._index.get_entry(CACHE_MARKER, CACHE_MARKER)
        if marker is None or marker.version != self._marker_version:
            self._cache = None
            marker = self._index.put_entry(CACHE_MARKER, CACHE_MARKER, {}, marker.version if marker else None)
        self._marker_version = None  # after a failure the cache holds unsaved assignments, and must be reloaded
        corrections = event_corrections.list_event_corrections(self._index)
        while pending := self._assignments.pending(BATCH_SIZE):
            for week, stories in self._read_by_week(list(pending)):
                lease = leases.renew_if_due(lease)
                cache = self._cache_for(week)
                assignments = cache.assign(stories)
                processed = {story.id: pending[story.id] for story in stories}
                threads = cache.assign_threads(stories, assignments)
                ids = _changed_ids(assignments, threads)
                event_corrections.mark_due(self._index, (each for each in corrections if each.involves(ids)))
                writer.save(assignments, processed, threads)
            if len(pending) < BATCH_SIZE:
                break
        writer.finish_merges()
        event_corrections.apply_due(self._index, self._assignments)
        self._marker_version = marker.version if marker else None

    def _read_by_week(self, ids: Sequence[str]) -> Iterator[tuple[int, list[Story]]]:
        """Yield chunks of stories that were first seen in the same week, with the number of that week."""
        stories = read_in_chunks(self._index.get, ids)
        for week, group in groupby(stories, key=lambda story: _week_number(story.first_seen)):
            while chunk := list(islice(group, CHUNK_SIZE)):
                yield week, chunk

    def _cache_for(self, week: int) -> "_WeekCache":
        """Term weights depend only on the stories before the week, so that all processes compute the same ones."""
        if self._cache is None or self._cache.week != week or self._cache.is_full:
            self._cache = None  # free the old cache before the new one is loaded
            self._cache = _WeekCache(self._index, self._assignments, week)
        return self._cache


@contextmanager
def hold_lease(store: KeyValueStore) -> Iterator[None]:
    """Wait until no process is clustering, and keep them from starting. For a short task only."""
    with _lease_when_free(LeaseManager(store), is_needed=lambda: True):
        yield


@contextmanager
def _lease_when_free(leases: LeaseManager, is_needed: Callable[[], bool]) -> Iterator[Lease | None]:
    """Wait for the lease for clustering, and hold it. Yields None if it is no longer needed before it is free."""
    lease = None
    while lease is None and is_needed():
        try:
            lease = leases.acquire(_LEASE_KEY)
        except LeaseHeld:
            time.sleep(LEASE_POLL_S)
    try:
        yield lease
    finally:
        if lease:
            leases.release(lease)


class _WeekCache:
    """The events, threads and duplicates among the stories around one week."""

    def __init__(self, index: ClusteredIndex, assignments: AssignmentStore, week: int) -> None:
        self.week = week
        self._index = index
        self._assignments = assignments
        self._duplicates = DuplicateFinder(index.get)
        self._threads = ThreadGrouper(read_pins(index))
        week_start = _EPOCH + week * WEEK
        self._loaded_weeks = _weeks_around([week_start])
        self._events = EventGrouper(self._read_weeks(self._loaded_weeks), week_start.date())
        self._max_size = len(self._events.window.stories) + MAX_ADDED_STORIES

    @property
    def is_full(self) -> bool:
        return len(self._events.window.stories) > self._max_size

    def assign(self, stories: Sequence[Story]) -> list[Assignment]:
        """Return the assignments of new or changed stories, and of other stories that move as a result."""
        stories = self._with_their_duplicates(stories)
        self._load_weeks([story.time for story in stories])
        for story in stories:
            self._duplicates.discard(story.id)
            self._events.put(_window_entry(story))

        duplicate_ids = self._duplicates.deduplicate(stories, self._events.window)
        for duplicate_id in duplicate_ids:
            self._events.detach(duplicate_id)

        originals = {story.id: assignment_of(story) for story in stories if story.id not in duplicate_ids}
        entries = self._events.window.stories
        moves = self._events.assign(entries[story.id] for story in stories if story.profile and story.id in originals)
        assignments = [  # stories without terms stay in their cluster
            replace(assignment, duplicate_of=None, duplicate_kind=None)
            for story_id, assignment in originals.items()
            if story_id not in moves
        ]
        for story_id, move in moves.items():
            is_manual = story_id in originals and originals[story_id].is_manual
            assignments.append(
                Assignment(story_id, move.event, originals[story_id].joined if is_manual else move.reason)
            )
        assignments += map(self._follow_original, duplicate_ids | self._duplicates.duplicates_of(moves))
        return assignments

    def assign_threads(self, stories: Sequence[Story], assignments: Iterable[Assignment]) -> ThreadChanges:
        """Return the changes of threads that follow from the result of `assign` for these stories."""
        by_id = {assignment.id: assignment for assignment in assignments}
        for assignment in by_id.values():
            self._threads.move(assignment.id, assignment.cluster, is_duplicate=bool(assignment.duplicate_of))
        for story in stories:
            profile = story.profile or Profile({}, (), (), ())
            labels = StoryLabels.from_story(story)
            clustered = ClusteredStory(by_id[story.id], profile, story.time, story.first_seen, story.thread, labels)
            load_thread_story(self._threads, clustered)
            self._threads.link(story.id)
        return self._threads.collect_changes()

    def _with_their_duplicates(self, stories: Sequence[Story]) -> list[Story]:
        """When an original changes, its duplicates must be compared again."""
        ids = {story.id for story in stories}
        duplicate_ids = self._duplicates.duplicates_of(ids) - ids
        return [*stories, *filter(None, self._index.get(sorted(duplicate_ids)))]

    def _follow_original(self, duplicate_id: str) -> Assignment:
        """Put a duplicate into the cluster of its original."""
        assignment = self._duplicates[duplicate_id]
        cluster = self._events.event_id(self._duplicates.original_of(duplicate_id))
        return replace(assignment, cluster=cluster or assignment.cluster)

    def _load_weeks(self, timestamps: Iterable[datetime]) -> None:
        """Load the stories published near these timestamps."""
        missing_weeks = _weeks_around(timestamps) - self._loaded_weeks
        self._loaded_weeks |= missing_weeks
        self._events.load(self._read_weeks(missing_weeks))

    def _read_weeks(self, weeks: Iterable[int]) -> Iterator[ClusterInput]:
        for first_week, last_week in _consecutive_runs(weeks):
            stories = self._assignments.clustered_between(_EPOCH + first_week * WEEK, _EPOCH + (last_week + 1) * WEEK)
            for story in islice(stories, MAX_LOADED_STORIES):
                load_thread_story(self._threads, story)
                assignment, profile, at, first_seen, *_ = story
                if assignment.duplicate_of:
                    self._duplicates.add(assignment)
                has_event = not assignment.duplicate_of and bool(profile.lookup)
                event = assignment.cluster if has_event else ""
                yield ClusterInput(assignment.id, profile, at, first_seen, event, has_event and assignment.is_manual)


def _changed_ids(assignments: Iterable[Assignment], changes: ThreadChanges) -> set[str | None]:
    """The ids of the stories that move, and of the events and threads that gain stories or end."""
    ids = {id for assignment in assignments for id in (assignment.id, assignment.cluster)}
    return {*ids, *changes.threads, *changes.threads.values(), *changes.merges, *changes.merges.values()}


def _week_number(timestamp: datetime) -> int:
    return (timestamp - _EPOCH) // WEEK


def _weeks_around(timestamps: Iterable[datetime]) -> set[int]:
    """Return the weeks whose stories can share an event or a thread with stories of these times."""
    return {week for at in timestamps for week in range(_week_number(at - SPAN), _week_number(at + SPAN) + 1)}


def _consecutive_runs(numbers: Iterable[int]) -> list[tuple[int, int]]:
    """Return (first, last) of each run: {1, 2, 5} gives [(1, 2), (5, 5)]."""
    runs: list[tuple[int, int]] = []
    for number in sorted(numbers):
        if runs and runs[-1][1] == number - 1:
            runs[-1] = (runs[-1][0], number)
        else:
            runs.append((number, number))
    return runs


def _window_entry(story: Story) -> ClusterInput:
    assignment = assignment_of(story)
    event = assignment.cluster if assignment.is_manual else ""
    profile = story.profile or fallback_profile(story.title, story.body)
    return ClusterInput(story.id, profile, story.time, story.first_seen, event, assignment.is_manual)
