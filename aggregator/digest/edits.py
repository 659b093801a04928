"""An editor's changes to the digest of a day. They name events and stories only by id, so the draft stays current."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from typing import Any

from aggregator.errors import BadInput
from aggregator.index.base import Index
from aggregator.model import from_dict, to_dict
from aggregator.store.entries import StoreEntry, update_entry
from aggregator.text.printable import sanitize

KIND = "draft"  # of the entries in the key-value store, one for each edited day
MAX_NOTE_CHARS = 500
MAX_KEPT_EVENTS = 30
RETENTION = timedelta(days=400)


@dataclass(frozen=True, slots=True)
class DigestEdits:
    """All ids are those of events, except the values of `headlines`.

    pinned: these come first, in this order. added: these are in the digest whatever their rank.
    order: the order of other events among themselves. An event that is not in it keeps the place of its rank.
    headlines: the story to show for an event. notes: the editor's line under an event. intro: that at the top.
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
        """The events that the editor has worked on, which later news must not push out."""
        events = dict.fromkeys((*self.pinned, *self.added, *self.headlines, *self.notes))
        return tuple(event for event in events if event not in self.dropped)

    def followed_by(self, later: "DigestEdits") -> "DigestEdits":
        """The edits of two days, for a digest that covers both. Where they disagree, the later day's count."""
        dropped = (*(event for event in self.dropped if event not in later.edited_events), *later.dropped)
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

    def pin(self, event: str) -> "DigestEdits":
        return replace(self, pinned=(*_without(self.pinned, event), event), dropped=_without(self.dropped, event))

    def unpin(self, event: str) -> "DigestEdits":
        return replace(self, pinned=_without(self.pinned, event))

    def add(self, event: str) -> "DigestEdits":
        return replace(self, added=(*_without(self.added, event), event), dropped=_without(self.dropped, event))

    def unclip(self, event: str) -> "DigestEdits":
        """Undo `add`. The event stays if its rank is high enough."""
        return replace(self, added=_without(self.added, event))

    def drop(self, event: str) -> "DigestEdits":
        return replace(self.unpin(event), dropped=(*_without(self.dropped, event), event))

    def move(self, event: str, step: int, shown: Iterable[str]) -> "DigestEdits":
        """Swap an event with its neighbour among the pinned or the unpinned events. shown: all, in their order."""
        is_pinned = event in self.pinned
        group = [other for other in shown if (other in self.pinned) == is_pinned]
        if event not in group or not 0 <= group.index(event) + step < len(group):
            return self
        position = group.index(event)
        group[position], group[position + step] = group[position + step], event
        return replace(self, pinned=tuple(group)) if is_pinned else replace(self, order=tuple(group))

    def with_headline(self, event: str, story: str) -> "DigestEdits":
        return replace(self, headlines={**self.headlines, event: story})

    def with_note(self, event: str, text: str) -> "DigestEdits":
        """An empty text removes the note. Raises BadInput."""
        notes = {**self.notes, event: _clean_note(text)}
        return replace(self, notes={key: note for key, note in notes.items() if note})

    def with_intro(self, text: str) -> "DigestEdits":
        """Raises BadInput."""
        return replace(self, intro=_clean_note(text))


def load_edits(index: Index, day: date) -> DigestEdits | None:
    """Return the edits of a day's digest, or None if nobody has edited it."""
    entry = index.get_entry(KIND, day.isoformat())
    return _follow_merges(index, from_dict(DigestEdits, entry.value)) if entry else None


def update_edits(index: Index, day: date, change: Callable[[DigestEdits], DigestEdits]) -> None:
    """Atomic, so that two editors lose none of each other's changes. Raises BadInput."""

    def edit_entry(entry: StoreEntry | None) -> dict[str, Any]:
        if entry is None:
            _delete_before(index, day - RETENTION)
        edits = change(_follow_merges(index, from_dict(DigestEdits, entry.value)) if entry else DigestEdits())
        if len(edits.edited_events) > MAX_KEPT_EVENTS:
            raise BadInput(f"a digest can have {MAX_KEPT_EVENTS} pinned, added or edited items; drop one first")
        return to_dict(edits)

    update_entry(index, KIND, day.isoformat(), edit_entry)


def current_events(index: Index, ids: Iterable[str]) -> dict[str, str]:
    """The event that each story or earlier event is in now. Stories that no longer exist are left out."""
    ids = sorted(set(ids))
    return {id: story.event_id for id, story in zip(ids, index.get(ids), strict=True) if story}


def _follow_merges(index: Index, edits: DigestEdits) -> DigestEdits:
    """Two events may have merged since they were edited."""
    events = current_events(
        index, (*edits.pinned, *edits.added, *edits.dropped, *edits.order, *edits.headlines, *edits.notes)
    )

    def follow(ids: Iterable[str]) -> tuple[str, ...]:
        return tuple(dict.fromkeys(events[id] for id in ids if id in events))

    pinned = follow(edits.pinned)
    leads = zip(edits.headlines, index.get([*edits.headlines.values()]), strict=True)
    return DigestEdits(
        pinned=pinned,
        added=follow(edits.added),
        dropped=tuple(event for event in follow(edits.dropped) if event not in pinned),
        order=follow(edits.order),
        headlines={events[id]: story.id if story else edits.headlines[id] for id, story in leads if id in events},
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
