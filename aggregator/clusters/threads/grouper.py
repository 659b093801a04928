"""Joins events into threads, one story at a time.

An event starts as a group of its own. Each new story compares its group with the groups of the stories that share its
people and terms, and the two most similar are joined if they are about the same matter. A group of several events is a
thread. Events never leave a thread unless an editor moves them.

A decision uses only the stories within SPAN_DAYS of the new one, so it is the same whatever else has been loaded.
"""

import hashlib
from bisect import bisect_left, insort
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from operator import attrgetter, itemgetter

from aggregator.clusters.threads.similarity import GroupSummary, ThreadStory, link_margin
from aggregator.utils.postings import Postings

SPAN_DAYS = 14  # a matter that nobody writes about for longer starts a new thread
LOOKUP_TERMS = 6  # the heaviest terms of a story, under which it is indexed
STORIES_PER_KEY = 20  # the nearest in time, for each person and term
MAX_CANDIDATES = 6
ID_CHARS = 12

_day = attrgetter("day")
_posted_day = itemgetter(0)


@dataclass(slots=True, eq=False)
class _Group:
    """A thread, or an event that has none. stories: those that are compared, sorted. is_edited: it has a pin."""

    thread: str | None = None
    events: set[str] = field(default_factory=set)
    stories: list[ThreadStory] = field(default_factory=list)
    is_edited: bool = False
    cached_summary: tuple[int, GroupSummary] | None = None

    def summary(self, day: float) -> GroupSummary:
        """Return the summary of the group's stories that are within SPAN_DAYS of a day."""
        if self.cached_summary is None or self.cached_summary[0] != int(day):
            start, end = _span(self.stories, day)
            self.cached_summary = int(day), GroupSummary.from_stories(self.stories[start:end])
        return self.cached_summary[1]


@dataclass(frozen=True, slots=True)
class ThreadChanges:
    """threads: the new thread by story id. merges: for each thread that has ended, the one that took its events."""

    threads: Mapping[str, str | None]
    merges: Mapping[str, str]


class ThreadGrouper:
    """The threads of a few weeks of stories. pins: the thread that an editor chose, or None, by event id.

    postings: those of stored stories, which are loaded on demand, with `restore`.
    read_places: returns the id, the event and the thread of stored stories, without loading them.
    """

    def __init__(
        self,
        pins: Mapping[str, str | None] | None = None,
        postings: Postings | None = None,
        read_places: Callable[[Iterable[str]], Iterable[tuple[str, str, str | None]]] | None = None,
    ) -> None:
        self._read_places = read_places
        self._pins = pins or {}
        self._groups: dict[str, _Group] = {}  # by event id
        self._threads: dict[str, _Group] = {}  # by thread id
        self._members: defaultdict[str, set[str]] = defaultdict(set)  # event id → story ids
        self._event_of: dict[str, str] = {}  # by story id
        self._stored: dict[str, str | None] = {}  # story id → the thread that the caller knows
        self._stories: dict[str, ThreadStory] = {}  # those that are compared
        self._by_key = Postings() if postings is None else postings  # by person or term
        self._changed_events: set[str] = set()
        self._merges: dict[str, str] = {}

    def load(self, story_id: str, event: str, thread: str | None, story: ThreadStory | None) -> None:
        """Add or replace a story with its stored thread. story: None if it only follows its event."""
        old = self._stories.get(story_id)
        if old and old is not story:
            self._by_key.discard(lookup_keys(old), (old.day, story_id))
        if story and old is not story:
            self._by_key.add(lookup_keys(story), (story.day, story_id))
        self.restore(story_id, event, thread, story)

    def restore(self, story_id: str, event: str, thread: str | None, story: ThreadStory | None) -> None:
        """Put a stored story into its event and thread, as `load` does, when it is already in the postings."""
        self._stored[story_id] = thread
        if story_id in self._event_of:
            thread = self._groups[self._event_of[story_id]].thread
            self._remove(story_id)
        if event not in self._groups:
            self._groups[event] = self._new_group(event, self._pins.get(event, self._merges.get(thread or "", thread)))
        self._add(story_id, event, story)

    def move(self, story_id: str, event: str, *, is_duplicate: bool = False) -> None:
        """Follow a story into an event. If the event is new, it stays in the thread. Unknown stories are ignored."""
        if story_id in self._event_of:
            story = None if is_duplicate else self._stories.get(story_id)
            self.load(story_id, event, self._stored[story_id], story)

    def link(self, story_id: str) -> None:
        """Join the group of a story with the most similar other group, if they are about the same matter."""
        self._changed_events.add(self._event_of[story_id])
        story = self._stories.get(story_id)
        if story is None:
            return
        group = self._groups[self._event_of[story_id]]
        margins = {other: self._margin(group, other, story.day) for other in self._candidates(story, group)}
        best = max(margins, key=margins.__getitem__, default=None)
        if best and margins[best] >= 0:
            self._join(group, best, story.day)

    def collect_changes(self) -> ThreadChanges:
        """Return the changes of stories' threads, and the merges of threads, since the last call."""
        threads: dict[str, str | None] = {}
        for event in self._changed_events & self._groups.keys():
            thread = self._groups[event].thread
            threads |= {story_id: thread for story_id in self._members[event] if self._stored[story_id] != thread}
        changes = ThreadChanges(threads, self._merges)
        self._stored |= threads
        self._changed_events, self._merges = set(), {}
        return changes

    def _new_group(self, event: str, thread: str | None) -> _Group:
        group = self._threads.setdefault(thread, _Group(thread)) if thread else _Group()
        group.events.add(event)
        group.is_edited |= event in self._pins
        return group

    def _add(self, story_id: str, event: str, story: ThreadStory | None) -> None:
        self._event_of[story_id] = event
        self._members[event].add(story_id)
        if self._stored[story_id] != self._groups[event].thread:
            self._changed_events.add(event)
        if story is None:
            return
        self._stories[story_id] = story
        group = self._groups[event]
        group.cached_summary = None
        insort(group.stories, story)

    def _remove(self, story_id: str) -> None:
        event = self._event_of.pop(story_id)
        group = self._groups[event]
        self._members[event].discard(story_id)
        if not self._members[event]:
            group.events.discard(event)
            del self._members[event], self._groups[event]
        story = self._stories.pop(story_id, None)
        if story:
            group.cached_summary = None
            del group.stories[bisect_left(group.stories, story)]

    def _candidates(self, story: ThreadStory, own: _Group) -> list[_Group]:
        """Return the other groups that share the most people and terms with a story. A person counts as two terms."""
        votes: defaultdict[_Group | str, float] = defaultdict(float)
        member: dict[_Group | str, str] = {}  # the id of one story of each group
        for key in lookup_keys(story):
            postings = self._by_key[key]
            start, end = _span(postings, story.day, _posted_day)
            position = bisect_left(postings, (story.day, story.id))
            nearest = postings[max(start, position - STORIES_PER_KEY) : min(end, position + STORIES_PER_KEY)]
            groups = self._groups_of([id for _, id in nearest])
            member |= {group: id for id, group in groups.items()}
            for group, count in Counter(groups.values()).items():
                votes[group] += 1 + count / STORIES_PER_KEY + (key in story.people)
        votes.pop(own, None)
        ids = [member[group] for group in sorted(votes, key=votes.__getitem__, reverse=True)[:MAX_CANDIDATES]]
        self._by_key.load_stories(ids)  # only the winners: hundreds of groups may have a vote
        return [self._groups[self._event_of[id]] for id in ids]

    def _groups_of(self, ids: Sequence[str]) -> dict[str, _Group | str]:
        """Return the group of each of these stories, by story id, leaving out those that are not compared.

        For a story that is not loaded, the id of its thread or event stands in for the group.
        """
        if self._read_places is None:
            self._by_key.load_stories(ids)
        unloaded = [id for id in ids if id not in self._event_of]
        places = self._read_places(unloaded) if self._read_places and unloaded else ()
        names = {id: self._pins.get(event, thread) or event for id, event, thread in places}
        compared = (id for id in ids if id in names or id in self._stories)
        return {id: names.get(id) or self._groups[self._event_of[id]] for id in compared}

    def _margin(self, first: _Group, second: _Group, day: float) -> float:
        """Return by how much two groups are more similar than they must be to join, or a negative number if less.

        This is `link_margin`, except that a corrected thread never merges, and an event that an editor took out of its
        thread stays alone.
        """
        are_threads = bool(first.thread and second.thread)
        if any(group.is_edited and (are_threads or not group.thread) for group in (first, second)):
            return -1.0
        return link_margin(first.summary(day), second.summary(day), partial(self._count_stories, day))

    def _count_stories(self, day: float, person: str) -> int:
        start, end = _span(self._by_key[person], day, _posted_day)
        return end - start

    def _join(self, first: _Group, second: _Group, day: float) -> None:
        """Merge two groups into one thread. If both are threads already, the larger one keeps its id."""
        absorbed, group = sorted((first, second), key=lambda group: (bool(group.thread), group.summary(day).size))
        if group.thread is None:
            group.thread = new_thread_id(*sorted(group.events | absorbed.events))
            self._threads[group.thread] = group
            self._changed_events |= group.events
        elif absorbed.thread:
            del self._threads[absorbed.thread]
            self._merges = {old: group.thread if new == absorbed.thread else new for old, new in self._merges.items()}
            self._merges[absorbed.thread] = group.thread
        self._groups |= dict.fromkeys(absorbed.events, group)
        self._changed_events |= absorbed.events
        group.events |= absorbed.events
        group.stories = sorted(group.stories + absorbed.stories)
        group.cached_summary = None


def new_thread_id(*parts: str) -> str:
    """Return the id for a new thread, which is a hash of what started the thread and depends on nothing else."""
    return hashlib.sha256(" ".join(parts).encode()).hexdigest()[:ID_CHARS]


def lookup_keys(story: ThreadStory) -> Sequence[str]:
    """Return the people and terms under which a story is indexed."""
    return [*dict.fromkeys((*story.people, *story.terms[:LOOKUP_TERMS]))]


def _span[T](stories: Sequence[T], day: float, key: Callable[[T], float] = _day) -> tuple[int, int]:
    """Return the start and end index of the sorted stories that are within SPAN_DAYS of a day, in whole days."""
    midnight = float(int(day))
    return bisect_left(stories, midnight - SPAN_DAYS, key=key), bisect_left(stories, midnight + SPAN_DAYS, key=key)
