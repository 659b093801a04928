"""An editor's changes to the digest of a day. They name events and stories only by id, so the draft stays current."""

from collections.abc import Callable, Iterable, Mapping, Set
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from typing import Any

from aggregator.errors import BadInput
from aggregator.index.base import Index
from aggregator.model import from_dict, to_dict
from aggregator.utils.printable import sanitize
from aggregator.utils.store.entries import StoreEntry, update_entry

KIND = "draft"  # of the entries in the key-value store, one for each edited day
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


def load_edits(index: Index, day: date) -> DigestEdits | None:
    """Return the edits of a day's digest, or None if nobody has edited it."""
    entry = index.get_entry(KIND, day.isoformat())
    return _read_entry(index, entry) if entry else None


def update_edits(index: Index, day: date, change: Callable[[DigestEdits], DigestEdits]) -> None:
    """Apply a change to the stored edits of a day. Raises BadInput.

    The update is atomic, so that two editors lose none of each other's changes.
    """

    def edit_entry(entry: StoreEntry | None) -> dict[str, Any]:
        if entry is None:
            _delete_before(index, day - RETENTION)
        stored = _read_entry(index, entry) if entry else DigestEdits()
        edits = change(stored)
        if len(edits.edited_events) > MAX_KEPT_EVENTS:
            raise BadInput(f"a digest can have {MAX_KEPT_EVENTS} pinned, added or edited items; drop one first")
        return to_dict(edits)

    update_entry(index, KIND, day.isoformat(), edit_entry)


def delete_notes(index: Index, story_ids: Set[str]) -> None:
    """Delete the notes that are stored under the ids of stories which are taken down. No digest could show them."""

    def without_notes(entry: StoreEntry | None) -> dict[str, Any] | None:
        if entry is None:
            return None
        notes = {id: note for id, note in entry.value["notes"].items() if id not in story_ids}
        return {**entry.value, "notes": notes}

    for entry in index.list_entries(KIND):
        if not story_ids.isdisjoint(entry.value.get("notes", ())):
            update_entry(index, KIND, entry.key, without_notes)


def current_events(index: Index, ids: Iterable[str]) -> dict[str, str]:
    """Map ids of stories or earlier events to the events that they are in now. Ids that lead nowhere are left out."""
    ids = sorted(set(ids))
    return {id: story.event_id for id, story in zip(ids, index.get(ids), strict=True) if story}


def _read_entry(index: Index, entry: StoreEntry) -> DigestEdits:
    stored = from_dict(DigestEdits, entry.value)
    return _follow_merges(index, stored)


def _follow_merges(index: Index, edits: DigestEdits) -> DigestEdits:
    """Return the edits with the current ids of their events and stories, which may have merged since."""
    edited_ids = (*edits.pinned, *edits.added, *edits.dropped, *edits.order, *edits.headlines, *edits.notes)
    events = current_events(index, edited_ids)

    def follow(ids: Iterable[str]) -> tuple[str, ...]:
        return tuple(dict.fromkeys(events[id] for id in ids if id in events))

    leads = index.get(list(edits.headlines.values()))
    headlines = {}
    for (event_id, story_id), lead in zip(edits.headlines.items(), leads, strict=True):
        if event_id in events:
            headlines[events[event_id]] = lead.id if lead else story_id
    pinned = follow(edits.pinned)
    return DigestEdits(
        pinned=pinned,
        added=follow(edits.added),
        dropped=tuple(event for event in follow(edits.dropped) if event not in pinned),
        order=follow(edits.order),
        headlines=headlines,
        notes={events[id]: note for id, note in edits.notes.items() if id in events},
        intro=edits.intro,
    )


def _delete_before(index: Index, day: date) -> None:
    for entry in index.list_entries(KIND):
        if entry.key < day.isoformat():
            index.delete_entry(KIND, entry.key, entry.version)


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
