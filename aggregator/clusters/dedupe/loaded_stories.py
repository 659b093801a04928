"""Compares new stories with the stored ones that they may belong with, and returns their assignments."""

import sys
import weakref
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import partial

from aggregator.clusters.assigning import EventGrouper
from aggregator.clusters.dedupe import window_file
from aggregator.clusters.dedupe.assignments import (
    UNDATED_HISTORY,
    Assignment,
    ClusteredStory,
    StoryLabels,
    assignment_of,
    fallback_profile,
)
from aggregator.clusters.dedupe.event_corrections import CorrectableIndex
from aggregator.clusters.dedupe.originals import ROUND, DuplicateFinder
from aggregator.clusters.dedupe.thread_writer import load_thread_story
from aggregator.clusters.dedupe.window_file import CachedStory, WindowFile
from aggregator.clusters.threads.grouper import ThreadChanges, ThreadGrouper
from aggregator.clusters.threads.records import read_pins
from aggregator.clusters.threads.similarity import ThreadStory
from aggregator.clusters.window import ClusterInput, StoryWindow
from aggregator.model import Profile, Story
from aggregator.utils.postings import Postings, share_postings


class LoadedStories:
    """Assigns new stories, and keeps the events, threads and duplicates that they have touched in memory.

    Each event and thread is loaded from the window file as a whole, when a new story first needs it.
    """

    def __init__(self, index: CorrectableIndex, file: WindowFile) -> None:
        self._index = index
        self._file = file
        self._pins = read_pins(index)
        self._loaded_ids: set[str] = set()  # of stories, events and threads
        self.added_count = 0  # of the new or changed stories that were assigned
        # With a reference cycle, the stories of one turn of a backfill could stay in memory during the next.
        load = partial(LoadedStories._load, weakref.proxy(self))
        read_term = partial(file.read_postings, window_file.EVENT_TERM)
        by_term = Postings(share_postings(read_term), load)
        by_key = Postings(partial(file.read_postings, window_file.THREAD_KEY), load)
        self._duplicates = DuplicateFinder(index.get)
        self._threads = ThreadGrouper(self._pins, by_key, file.read_places)
        self._events = EventGrouper(window=StoryWindow(weights=file.weights, postings=by_term))
        self._events.latest_hours = file.state.latest_hours
        self._events.window.languages |= file.state.languages

    @property
    def loaded_count(self) -> int:
        """Return the number of stories in memory."""
        return len(self._events.window.stories)

    def assign(self, stories: Sequence[Story]) -> list[Assignment]:
        """Return the assignments of new or changed stories, and of other stories that move as a result."""
        self.added_count += len(stories)
        starter_ids = {story.id for story in stories if story.event_id == story.id}
        for story in stories:
            self._duplicates.discard(story.id)
            self._events.put(_window_entry(story))

        duplicate_ids = self._duplicates.deduplicate(stories, self._events.window)
        for duplicate_id in duplicate_ids:
            had_own_event = duplicate_id in starter_ids or self._events.event_id(duplicate_id) == duplicate_id
            if had_own_event or self._events.is_handed_over(duplicate_id):
                self._keep_event_id(duplicate_id)
            self._events.detach(duplicate_id)

        undated_ids = {story.id for story in stories if _stays_alone(story)} - duplicate_ids
        ungrouped_ids = duplicate_ids | undated_ids
        originals = {story.id: assignment_of(story) for story in stories if story.id not in ungrouped_ids}
        entries = self._events.window.stories
        with_terms = [entries[story.id] for story in stories if story.profile and story.id in originals]
        moves = self._events.assign(with_terms, history_ids={story.id for story in stories if story.is_history})

        assignments = [Assignment(story_id, story_id, UNDATED_HISTORY) for story_id in sorted(undated_ids)]
        for story_id, stored in originals.items():
            if story_id not in moves:  # a story without terms stays in its cluster
                assignments.append(replace(stored, duplicate_of=None, duplicate_kind=None))
        for story_id, move in moves.items():
            is_manual = story_id in originals and originals[story_id].is_manual
            reason = originals[story_id].joined if is_manual else move.reason
            assignments.append(Assignment(story_id, move.event, reason))
        follower_ids = duplicate_ids | self._duplicates.duplicates_of(moves)
        assignments += (self._follow_original(story_id, undated_ids) for story_id in follower_ids)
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

    def with_their_duplicates(self, stories: Sequence[Story]) -> list[Story]:
        """Load the events and threads of these stories, and return the stories followed by their duplicates.

        When an original changes, its duplicates must be compared with it again.
        """
        related_ids = [*self._related_ids(assignment_of(story), story.thread) for story in stories]
        self._load(related_ids)

        ids = {story.id for story in stories}
        duplicate_ids = self._duplicates.duplicates_of(ids) - ids
        duplicates = [story for story in self._index.get(sorted(duplicate_ids)) if story]
        return [*stories, *duplicates]

    def _keep_event_id(self, duplicate_id: str) -> None:
        """Let a duplicate's event keep its id if the original came so late that the id may have been shown."""
        original_id = self._duplicates.original_of(duplicate_id)
        duplicate, original = (self._events.window.stories.get(id) for id in (duplicate_id, original_id))
        if duplicate and original and duplicate.seen and original.seen and original.seen > duplicate.seen + ROUND:
            self._events.hand_over(duplicate_id, original_id)

    def _follow_original(self, duplicate_id: str, undated_ids: set[str]) -> Assignment:
        """Return the assignment that puts a duplicate into the cluster of its original."""
        assignment = self._duplicates[duplicate_id]
        original_id = self._duplicates.original_of(duplicate_id)
        cluster = original_id if original_id in undated_ids else self._events.event_id(original_id)
        return replace(assignment, cluster=cluster or assignment.cluster)

    def _load(self, ids: Iterable[str]) -> None:
        """Load stories with all others of their events and threads, so that the groupers never see a part of one."""
        found = self._read_related(ids)
        oldest_first = sorted(found, key=lambda story: story.for_events.posting)
        for assignment, thread, for_events, for_threads in oldest_first:
            # Many stories have the same terms, and interning keeps one copy of each in memory.
            for_events.terms = {sys.intern(term): weight for term, weight in for_events.terms.items()}
            self._events.restore(for_events)
            self._threads.restore(assignment.id, assignment.cluster, thread, _intern_terms(for_threads))
            if assignment.duplicate_of:
                self._duplicates.add(assignment)
        for story in oldest_first:
            if story.assignment.duplicate_of and story.assignment.cluster == story.assignment.id:
                self._keep_event_id(story.assignment.id)

    def _read_related(self, ids: Iterable[str]) -> Iterable[CachedStory]:
        """Return the stories that are not loaded yet and that these ids lead to, directly or through other stories."""
        found: dict[str, CachedStory] = {}

        def is_known(story_id: str) -> bool:
            return story_id in found or story_id in self._events.window.stories

        unread_ids = set(ids) - self._loaded_ids
        while unread_ids:
            self._loaded_ids |= unread_ids
            related_ids: set[str] = set()
            for story in self._file.read_groups(unread_ids, is_known):
                found[story.assignment.id] = story
                related_ids.update(self._related_ids(story.assignment, story.thread))
            unread_ids = related_ids - self._loaded_ids
        return found.values()

    def _related_ids(self, story: Assignment, thread: str | None) -> Iterable[str]:
        """Return the ids of a story, its event, its original and its thread, and of its event's pinned thread."""
        pinned_thread = self._pins.get(story.cluster)
        return filter(None, (story.id, story.cluster, story.duplicate_of, thread, pinned_thread))


def _stays_alone(story: Story) -> bool:
    """Return whether a story is undated history that no user has placed. Its `time` is only that of its fetch.

    It may be of any age, so it joins no event or thread.
    """
    return story.is_history and story.published is None and not assignment_of(story).is_manual


def _intern_terms(story: ThreadStory | None) -> ThreadStory | None:
    if story is None:
        return None
    terms = tuple(map(sys.intern, story.terms))
    return replace(story, terms=terms)


def _window_entry(story: Story) -> ClusterInput:
    """Return a pending story as the event grouper takes it. It keeps its event only if a user chose that."""
    assignment = assignment_of(story)
    event = assignment.cluster if assignment.is_manual else ""
    profile = story.profile or fallback_profile(story.title, story.body)
    return ClusterInput(story.id, profile, story.time, story.first_seen, event, assignment.is_manual)
