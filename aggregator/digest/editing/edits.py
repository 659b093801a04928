"""An editor's changes to the digest of a day. They name stories only by id, so the draft stays current.

A change is stored under the story whose headline the editor saw, and is given to that story's event when it is read.
So no regrouping moves or loses it. Earlier releases stored the ids of events, which are those of stories too.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence, Set
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from typing import Self

from aggregator.errors import BadInput
from aggregator.index.base import Index
from aggregator.index.query.nodes import Exact
from aggregator.model import Story
from aggregator.utils.printable import sanitize
from aggregator.utils.store.table import EntryTable

MAX_NOTE_CHARS = 500
MAX_KEPT_EVENTS = 30
RETENTION = timedelta(days=400)


@dataclass(frozen=True, slots=True)
class DigestEdits:
    """The changes that editors have made to one digest. All ids are those of events, except the values of `headlines`.

    pinned: the events that come first, in this order.
    added: the events that are in the digest whatever their rank. dropped: those that are left out.
    order: the order of unpinned events among themselves. An event that is not in it keeps the place of its rank.
    headlines: the story to show for an event.
    notes: the editor's line below an event. intro: the editor's line at the top of the digest.
    """

    pinned: tuple[str, ...] = ()
    added: tuple[str, ...] = ()
    dropped: tuple[str, ...] = ()
    order: tuple[str, ...] = ()
    headlines: Mapping[str, str] = field(default_factory=dict)
    notes: Mapping[str, str] = field(default_factory=dict)
    intro: str = ""

    @property
    def edited_events(self) -> tuple[str, ...]:
        """Return the events that the editor has worked on, which later news must not push out."""
        events = dict.fromkeys((*self.pinned, *self.added, *self.headlines, *self.notes))
        return tuple(event for event in events if event not in self.dropped)

    def without_pinned_drops(self) -> DigestEdits:
        """Return the edits as they apply. If a pinned event and a dropped one have merged, the pin wins."""
        return replace(self, dropped=tuple(event for event in self.dropped if event not in self.pinned))

    def followed_by(self, later: DigestEdits) -> DigestEdits:
        """Combine the edits of two days, for a digest that covers both. Where they disagree, the later day wins."""
        still_dropped = tuple(event for event in self.dropped if event not in later.edited_events)
        dropped = (*still_dropped, *later.dropped)
        pinned = dict.fromkeys((*later.pinned, *self.pinned))
        return DigestEdits(
            pinned=tuple(event for event in pinned if event not in dropped),
            added=tuple(dict.fromkeys((*later.added, *self.added))),
            dropped=dropped,
            order=tuple(dict.fromkeys((*later.order, *self.order))),
            headlines={**self.headlines, **later.headlines},
            notes={**self.notes, **later.notes},
            intro=later.intro or self.intro,
        )

    def pin(self, event: str) -> DigestEdits:
        """Pin an event below those that are already pinned. A dropped event comes back."""
        return replace(self, pinned=_with_last(self.pinned, event), dropped=_without(self.dropped, event))

    def unpin(self, event: str) -> DigestEdits:
        """Undo `pin`."""
        return replace(self, pinned=_without(self.pinned, event))

    def add(self, event: str) -> DigestEdits:
        """Put an event into the digest whatever its rank. A dropped event comes back."""
        return replace(self, added=_with_last(self.added, event), dropped=_without(self.dropped, event))

    def unclip(self, event: str) -> DigestEdits:
        """Undo `add`. The event stays if its rank is high enough."""
        return replace(self, added=_without(self.added, event))

    def drop(self, event: str) -> DigestEdits:
        """Leave an event out of the digest, even if it was pinned."""
        return replace(self.unpin(event), dropped=_with_last(self.dropped, event))

    def move(self, event: str, step: int, shown: Iterable[str]) -> DigestEdits:
        """Swap an event with its neighbour among the pinned or among the unpinned events, if it has one.

        step: -1 moves it up, and 1 down. shown: all events of the digest, in their order.
        """
        is_pinned = event in self.pinned
        group = [other for other in shown if (other in self.pinned) == is_pinned]
        if event not in group:
            return self
        position = group.index(event)
        target = position + step
        if not 0 <= target < len(group):
            return self
        group[position], group[target] = group[target], event
        if is_pinned:
            return replace(self, pinned=tuple(group))
        return replace(self, order=tuple(group))

    def with_headline(self, event: str, story: str) -> DigestEdits:
        """Choose the story whose headline stands for an event."""
        return replace(self, headlines={**self.headlines, event: story})

    def with_note(self, event: str, text: str) -> DigestEdits:
        """Set the note below an event. An empty text removes it. Raises BadInput if the text is too long."""
        notes = {**self.notes, event: _clean_note(text)}
        return replace(self, notes={key: note for key, note in notes.items() if note})

    def with_intro(self, text: str) -> DigestEdits:
        """Set the note at the top of the digest. Raises BadInput if the text is too long."""
        return replace(self, intro=_clean_note(text))


DRAFTS = EntryTable.of_dataclass("draft", DigestEdits)  # by ISO date, for each edited day


def load_edits(index: Index, day: date) -> DigestEdits | None:
    """Return the edits of a day's digest, or None if nobody has edited it."""
    edits = DRAFTS.get(index, day.isoformat())
    return _StoredEdits.read(index, edits).group_by_event().without_pinned_drops() if edits else None


def list_dropped_stories(index: Index, day: date) -> tuple[str, ...]:
    """Return the ids of the stories whose headlines the editors saw when they dropped events from a day's digest."""
    edits = DRAFTS.get(index, day.isoformat())
    return edits.dropped if edits else ()


def list_added_stories(index: Index) -> set[str]:
    """Return the ids of the stories whose events editors have added to the digest of any day."""
    return {*edits.added for edits in DRAFTS.read(index).values()}


def update_edits(
    index: Index, day: date, change: Callable[[DigestEdits], DigestEdits], seen_ids: Sequence[str] = ()
) -> None:
    """Apply a change to the stored edits of a day. Raises BadInput.

    The update is atomic, so that two editors lose none of each other's changes.

    seen_ids: the stories whose headlines the editor saw. Of several in one event, the last counts.
    """
    events = current_events(index, seen_ids) if seen_ids else {}
    seen = {events[id]: id for id in seen_ids if id in events}
    new_draft = DigestEdits()

    def edit_draft(draft: DigestEdits) -> DigestEdits:
        if draft is new_draft:
            _delete_before(index, day - RETENTION)
        stored = _StoredEdits.read(index, draft)
        edits = change(stored.group_by_event())
        if len(edits.edited_events) > MAX_KEPT_EVENTS:
            raise BadInput(f"a digest can have {MAX_KEPT_EVENTS} pinned, added or edited items; drop one first")
        return stored.change_to(edits, seen)

    DRAFTS.update(index, day.isoformat(), edit_draft, new_draft)


def detach_edits(index: Index, story_ids: Set[str]) -> None:
    """Take the changes off stories that are about to be taken down.

    Their notes are deleted, because those may repeat what they said. Other changes pass to a story of the same event.
    """

    def detach(edits: DigestEdits) -> DigestEdits:
        heirs = _find_heirs(index, story_ids & _list_keys(edits), story_ids)

        def pass_on(ids: Iterable[str]) -> tuple[str, ...]:
            return tuple(dict.fromkeys(heirs.get(id, id) for id in ids))

        return DigestEdits(
            pinned=pass_on(edits.pinned),
            added=pass_on(edits.added),
            dropped=pass_on(edits.dropped),
            order=pass_on(edits.order),
            headlines={heirs.get(id, id): story for id, story in edits.headlines.items()},
            notes={id: note for id, note in edits.notes.items() if id not in story_ids},
            intro=edits.intro,
        )

    for entry in DRAFTS.read_versioned(index):
        if not story_ids.isdisjoint(_list_keys(entry.record)):
            DRAFTS.update(index, entry.key, detach)


def current_events(index: Index, ids: Iterable[str]) -> dict[str, str]:
    """Map ids of stories or earlier events to the events that they are in now. Ids that lead nowhere are left out."""
    ids = sorted(set(ids))
    return {id: story.event_id for id, story in zip(ids, index.get(ids), strict=True) if story}


@dataclass(frozen=True, slots=True)
class _StoredEdits:
    """Edits as they are stored, with the ids of stories in place of those of events.

    stories: by these ids, as far as they lead anywhere.
    """

    edits: DigestEdits
    stories: Mapping[str, Story]

    @classmethod
    def read(cls, index: Index, edits: DigestEdits) -> Self:
        ids = sorted(_list_keys(edits).union(edits.headlines.values()))
        return cls(edits, {id: story for id, story in zip(ids, index.get(ids), strict=True) if story})

    def group_by_event(self) -> DigestEdits:
        """Return the edits by the current ids of their events. An event with several notes has them all."""
        stored = self.edits
        headlines = {}
        for key, id in stored.headlines.items():
            if event := self._find_headline_event(key):
                headlines[event] = self.stories[id].id if id in self.stories else id
        notes = {}
        for event in self._list_events(stored.notes):
            texts = dict.fromkeys(stored.notes[id] for id in self._select(stored.notes, event))
            notes[event] = " ".join(texts)
        return DigestEdits(
            pinned=self._list_events(stored.pinned),
            added=self._list_events(stored.added),
            dropped=self._list_events(stored.dropped),
            order=self._list_events(stored.order),
            headlines=headlines,
            notes=notes,
            intro=stored.intro,
        )

    def change_to(self, edits: DigestEdits, seen: Mapping[str, str]) -> DigestEdits:
        """Return what to store for changed edits. What the editor has not touched stays under its story.

        seen: by event, the story whose headline she saw. If she chooses another, all changes of the event move to that.
        """
        stored, before = self.edits, self.group_by_event()
        if edits == DigestEdits() != before:  # this also discards the changes whose stories are gone
            return edits
        chosen = {event: id for event, id in edits.headlines.items() if id != before.headlines.get(event)}
        targets = {**seen, **chosen}

        def rewrite(ids: Sequence[str], events: Iterable[str]) -> tuple[str, ...]:
            rewritten = self._select(ids, None)
            for event in events:
                own_ids = [] if event in chosen else self._select(ids, event)
                rewritten += own_ids or [targets.get(event, event)]
            return tuple(dict.fromkeys(rewritten))

        notes = {id: stored.notes[id] for id in self._select(stored.notes, None)}
        for event, note in edits.notes.items():
            if note == before.notes.get(event) and event not in chosen:
                notes |= {id: stored.notes[id] for id in self._select(stored.notes, event)}
            else:
                notes[targets.get(event, event)] = note
        unchanged = edits.headlines.keys() - chosen.keys()
        headlines = {key: id for key, id in stored.headlines.items() if self._find_headline_event(key) in unchanged}
        headlines |= {id: id for id in chosen.values()}
        return DigestEdits(
            pinned=rewrite(stored.pinned, edits.pinned),
            added=rewrite(stored.added, edits.added),
            dropped=rewrite(stored.dropped, edits.dropped),
            order=rewrite(stored.order, edits.order),
            headlines=headlines,
            notes=notes,
            intro=edits.intro,
        )

    def _find_event(self, id: str) -> str | None:
        return self.stories[id].event_id if id in self.stories else None

    def _find_headline_event(self, key: str) -> str | None:
        """Return the event of a chosen headline. If its story was taken down, the key still leads to the event."""
        return self._find_event(self.edits.headlines[key]) or self._find_event(key)

    def _list_events(self, ids: Iterable[str]) -> tuple[str, ...]:
        return tuple(dict.fromkeys(filter(None, map(self._find_event, ids))))

    def _select(self, ids: Iterable[str], event: str | None) -> list[str]:
        """Return the ids of the stories in an event. None selects those that the index lacks, as during a restore."""
        return [id for id in ids if self._find_event(id) == event]


def _list_keys(edits: DigestEdits) -> set[str]:
    return {*edits.pinned, *edits.added, *edits.dropped, *edits.order, *edits.headlines, *edits.notes}


def _find_heirs(index: Index, ids: Iterable[str], leaving_ids: Set[str]) -> dict[str, str]:
    """Map the ids of stories to that of one which stays in the same event, if there is any."""
    heirs = {}
    for id, event in current_events(index, ids).items():
        of_event = (str(fields["id"]) for fields in index.scan_fields(Exact("cluster", event), ("id",)))
        if heir := next((other for other in of_event if other not in leaving_ids), None):
            heirs[id] = heir
    return heirs


def _delete_before(index: Index, day: date) -> None:
    for entry in DRAFTS.read_versioned(index):
        if entry.key < day.isoformat():
            DRAFTS.delete_if_unchanged(index, entry)


def _clean_note(text: str) -> str:
    note = sanitize(text)
    if len(note) > MAX_NOTE_CHARS:
        raise BadInput(f"the note has {len(note)} characters; shorten it to {MAX_NOTE_CHARS}")
    return note


def _without(events: tuple[str, ...], event: str) -> tuple[str, ...]:
    return tuple(other for other in events if other != event)


def _with_last(events: tuple[str, ...], event: str) -> tuple[str, ...]:
    """Return the events with this one added or moved to the end."""
    return (*_without(events, event), event)
