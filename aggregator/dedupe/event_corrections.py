"""Gives the removal of a person to the stories that later join the corrected event or its thread.

The clusterer marks a correction as due before it saves stories near it, and applies it afterwards. Clustering is not
finished while one is due, so `Index.refresh` returns only when the new stories have it, even after a crash.
"""

from collections.abc import Callable, Iterable, Sequence, Set
from dataclasses import dataclass, replace
from datetime import datetime
from statistics import mode
from typing import Protocol

from aggregator.dedupe.assignments import AssignmentStore
from aggregator.dedupe.duplicates import read_in_chunks
from aggregator.model import Correction, Story, from_dict, to_dict
from aggregator.revisions.corrections import has_correction, with_printed_name
from aggregator.store.entries import KeyValueStore, update_entry
from aggregator.threads.records import current_thread_id

KIND = "event_correction"  # of the entries in the key-value store, which are under the id of the correction
DUE = ("due_corrections", "ids")  # the kind and key of the entry that lists those which may be missing from stories


class CorrectableIndex(KeyValueStore, Protocol):
    """See `Index`."""

    def get(self, ids: Sequence[str]) -> tuple[Story | None, ...]: ...

    def correct(self, ids: Sequence[str], edit: Callable[[Story], Sequence[Correction]]) -> int: ...


@dataclass(frozen=True, slots=True)
class EventCorrection:
    """A correction of a whole event, and of the stories in its thread that were first seen from *since* on.

    anchors: stories that were in the event when it was corrected. Events and threads change their ids, so the event is
    the one that has most of these.
    """

    correction: Correction
    anchors: tuple[str, ...]
    event: str
    thread: str | None
    since: datetime

    def covers(self, story: Story) -> bool:
        is_in_thread = self.thread is not None and story.thread == self.thread
        return story.event_id == self.event or (is_in_thread and story.first_seen >= self.since)

    def involves(self, ids: Set[str | None]) -> bool:
        """ids: of stories, events, threads and corrections."""
        return not ids.isdisjoint(filter(None, (self.correction.id, *self.anchors, self.event, self.thread)))


def list_event_corrections(store: KeyValueStore) -> list[EventCorrection]:
    return [from_dict(EventCorrection, entry.value) for entry in store.list_entries(KIND)]


def add_event_correction(store: KeyValueStore, added: EventCorrection) -> None:
    """The next `Index.refresh` applies it."""
    store.put_entry(KIND, added.correction.id, to_dict(added), None)
    mark_due(store, [added])


def delete_event_correction(store: KeyValueStore, correction_id: str) -> None:
    """The stories that have the correction keep it."""
    while entry := store.get_entry(KIND, correction_id):
        store.delete_entry(KIND, correction_id, entry.version)


def mark_due(store: KeyValueStore, corrections: Iterable[EventCorrection]) -> None:
    if ids := {each.correction.id for each in corrections}:
        update_entry(store, *DUE, lambda due: {"ids": sorted(ids.union(due.value["ids"] if due else ()))})


def apply_due(index: CorrectableIndex, assignments: AssignmentStore) -> None:
    """The caller must hold the lease for clustering."""
    while due := index.get_entry(*DUE):
        for correction_id in due.value["ids"]:
            if entry := index.get_entry(KIND, correction_id):
                current = _follow_anchors(index, from_dict(EventCorrection, entry.value))
                index.put_entry(KIND, entry.key, to_dict(current), entry.version)
                _apply(index, assignments, current)
        index.delete_entry(*DUE, due.version)


def _follow_anchors(index: CorrectableIndex, stored: EventCorrection) -> EventCorrection:
    places = [(story.event_id, story.thread) for story in index.get(stored.anchors) if story]
    event, thread = mode(places) if places else (stored.event, stored.thread)
    return replace(stored, event=event, thread=thread and current_thread_id(index, thread))


def _apply(index: CorrectableIndex, assignments: AssignmentStore, current: EventCorrection) -> None:
    correction = current.correction

    def add(story: Story) -> list[Correction]:
        """Ids sort by time, so an editor's later decision about the story wins."""
        by_id = {each.id: each for each in (with_printed_name(correction, story), *story.corrections)}
        return [by_id[id] for id in sorted(by_id)]

    ids = set(assignments.stories_in_event(current.event))
    if current.thread:
        ids.update(assignments.stories_in_thread(current.thread))
    covered = filter(current.covers, read_in_chunks(index.get, sorted(ids)))
    if missing := [story.id for story in covered if not has_correction(story, correction.id)]:
        index.correct(missing, add)
