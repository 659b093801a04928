"""Gives the removal of a person to the stories that later join the corrected event or its thread, or name a namesake.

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
from aggregator.people import Gazetteer
from aggregator.people.printed_occupations import means_namesake
from aggregator.revisions.corrections import has_correction, with_printed_name, without_corrections
from aggregator.store.entries import KeyValueStore, StoreEntry, update_entry
from aggregator.threads.records import current_thread_id

KIND = "event_correction"  # of the entries in the key-value store, which are under the id of the correction
DUE = ("due_corrections", "ids")  # the kind and key of the entry that lists those which may be missing from stories
MAX_DUE_STORIES = 1_000  # outside the corrected events and threads; an entry holds 64 KiB


class CorrectableIndex(KeyValueStore, Protocol):
    """See `Index`."""

    def get(self, ids: Sequence[str]) -> tuple[Story | None, ...]: ...

    def correct(self, ids: Sequence[str], edit: Callable[[Story], Sequence[Correction]]) -> int: ...


@dataclass(frozen=True, slots=True)
class EventCorrection:
    """A correction of a whole event, and of the stories in its thread that were first seen from *since* on.

    anchors: stories that were in the event when it was corrected. Events and threads change their ids, so the event is
    the one that has most of these. The first is the one that the editor chose.
    person, occupations: the removed person's current id, which a merge changes, and what tells them from the namesake.
    """

    correction: Correction
    anchors: tuple[str, ...]
    event: str
    thread: str | None
    since: datetime
    person: str = ""
    occupations: tuple[str, ...] = ()

    def with_person(self, gazetteer: Gazetteer, chosen: Story | None) -> "EventCorrection":
        """chosen: the first anchor. If even that prints the person's own occupation, this tells nobody apart."""
        person = gazetteer.merged.get(self.correction.value, self.correction.value)
        entry = gazetteer.entries.get(person)
        current = replace(self, person=person, occupations=entry.person.occupations if entry else ())
        return replace(current, occupations=()) if chosen and current.means_namesake(chosen) is False else current

    def means_namesake(self, story: Story) -> bool | None:
        ids = self.correction.value, self.person
        return means_namesake(without_corrections(story), ids, self.occupations, self.correction.occupation)

    def covers(self, story: Story) -> bool:
        """An occupation beside the name decides, in any event."""
        if (is_namesake := self.means_namesake(story)) is not None:
            return is_namesake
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


def follow_gazetteer(index: CorrectableIndex, gazetteer: Gazetteer) -> None:
    """Bring the ids and occupations of the removed people up to date. The next `Index.refresh` applies them."""
    for listed in index.list_entries(KIND):
        while entry := index.get_entry(KIND, listed.key):
            stored = from_dict(EventCorrection, entry.value)
            current = stored.with_person(gazetteer, index.get(stored.anchors[:1])[0])
            if current == stored:
                break
            index.put_entry(KIND, entry.key, to_dict(current), entry.version)
            mark_due(index, [current])


def mark_namesakes(store: KeyValueStore, corrections: Iterable[EventCorrection], stories: Sequence[Story]) -> None:
    """Mark the corrections as due whose namesake is in one of these new or changed stories."""
    for each in corrections:
        if each.correction.occupation and (ids := [story.id for story in stories if each.means_namesake(story)]):
            mark_due(store, [each], ids)


def mark_due(store: KeyValueStore, corrections: Iterable[EventCorrection], stories: Sequence[str] = ()) -> None:
    """stories: the ids of those that they may cover outside their events and threads."""

    def add(entry: StoreEntry | None) -> dict[str, list[str]]:
        due = entry.value if entry else {}
        story_ids = [*due.get("stories", ()), *stories][-MAX_DUE_STORIES:]
        return {"ids": sorted(ids.union(due.get("ids", ()))), "stories": story_ids}

    if ids := {each.correction.id for each in corrections}:
        update_entry(store, *DUE, add)


def apply_due(index: CorrectableIndex, assignments: AssignmentStore) -> None:
    """The caller must hold the lease for clustering."""
    while due := index.get_entry(*DUE):
        for correction_id in due.value["ids"]:
            if entry := index.get_entry(KIND, correction_id):
                current = _follow_anchors(index, from_dict(EventCorrection, entry.value))
                index.put_entry(KIND, entry.key, to_dict(current), entry.version)
                _apply(index, assignments, current, due.value.get("stories", ()))
        index.delete_entry(*DUE, due.version)


def _follow_anchors(index: CorrectableIndex, stored: EventCorrection) -> EventCorrection:
    places = [(story.event_id, story.thread) for story in index.get(stored.anchors) if story]
    event, thread = mode(places) if places else (stored.event, stored.thread)
    return replace(stored, event=event, thread=thread and current_thread_id(index, thread))


def _apply(
    index: CorrectableIndex, assignments: AssignmentStore, current: EventCorrection, others: Iterable[str]
) -> None:
    correction = current.correction

    def add(story: Story) -> list[Correction]:
        """Ids sort by time, so an editor's later decision about the story wins."""
        merged = with_printed_name(replace(correction, value=current.person or correction.value), story)
        named = replace(correction, name=with_printed_name(correction, story).name or merged.name)
        by_id = {each.id: each for each in (named, *story.corrections)}
        return [by_id[id] for id in sorted(by_id)]

    ids = {*assignments.stories_in_event(current.event), *others}
    if current.thread:
        ids.update(assignments.stories_in_thread(current.thread))
    covered = filter(current.covers, read_in_chunks(index.get, sorted(ids)))
    if missing := [story.id for story in covered if not has_correction(story, correction.id)]:
        index.correct(missing, add)
