"""Stores editors' decisions about a story: in the story, and in the key-value store.

The second copy outlives the story. Both backends apply it when the story is stored again, as by the replay that
follows the restore of a backup.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from aggregator.clusters.dedupe.assignments import MANUAL_PREFIX
from aggregator.index.base import Index
from aggregator.model import Correction, Story
from aggregator.revisions.corrections import with_corrections
from aggregator.utils.store.entries import StoreEntry
from aggregator.utils.store.table import EntryTable

BULK_COUNT = "count"  # in the log, the detail that only a correction of many stories has: their number

CorrectionsEdit = Callable[[tuple[Correction, ...]], tuple[Correction, ...]]


@dataclass(frozen=True, slots=True)
class EditorDecisions:
    """event, placed_by: the event that an editor chose for the story, and that editor; empty if none did."""

    corrections: tuple[Correction, ...] = ()
    event: str = ""
    placed_by: str = ""


DECISIONS = EntryTable.of_dataclass("correction", EditorDecisions)  # by story id


def _list_correction_ids(stored: Mapping[str, Any]) -> list[str]:
    return [correction["id"] for correction in stored.get("corrections", ())]


CORRECTION_IDS = EntryTable[list[str]].read_only(DECISIONS.kind, _list_correction_ids)  # faster to read than DECISIONS


def restore_decisions(story: Story, entry: StoreEntry | None) -> Story:
    """Return a story that is new to the index with the decisions that editors made when it was there before."""
    if entry is None:
        return story
    decisions = DECISIONS.decode(entry.value)
    if decisions.event:
        story = replace(story, cluster=decisions.event, joined=f"{MANUAL_PREFIX}{decisions.placed_by}")
    return with_corrections(story, decisions.corrections)


def load_decisions(index: Index, story_id: str) -> EditorDecisions:
    return DECISIONS.get(index, story_id) or EditorDecisions()


def add_correction(index: Index, story_id: str, correction: Correction) -> None:
    add_corrections(index, {story_id: correction})


def add_corrections(index: Index, corrections: Mapping[str, Correction]) -> None:
    """Give each story its correction, with one write of the stories. corrections: by story id."""
    _edit_corrections(index, {story_id: partial(_with, correction) for story_id, correction in corrections.items()})


def add_to_decisions(index: Index, story_id: str, correction: Correction) -> None:
    """Record a correction that a story has got from its original, so that `find_decided_stories` finds it."""
    _edit_decisions(index, story_id, partial(_apply_to_decisions, partial(_with, correction)))


def remove_correction(index: Index, story_id: str, correction_id: str) -> None:
    _edit_corrections(index, {story_id: partial(_without, correction_id)})


def find_decided_stories(index: Index, correction_id: str) -> list[str]:
    """Return the ids of the stories whose decisions have a correction. They may be merged or deleted by now."""
    return [story_id for story_id, ids in CORRECTION_IDS.read(index).items() if correction_id in ids]


def remove_from_stories(index: Index, story_ids: Sequence[str], correction_id: str) -> None:
    """Take the first step of `remove_correction` for many stories. Their decisions stay."""
    stored_ids = {story.id for story in index.get(story_ids) if story}
    index.correct(sorted(stored_ids), lambda story: _without(correction_id, story.corrections))


def remove_from_decisions(index: Index, story_ids: Iterable[str], correction_id: str) -> None:
    """Finish `remove_from_stories`. That also covers a story that has been merged or stored again since."""
    _edit_corrections(index, dict.fromkeys(story_ids, partial(_without, correction_id)))


def place_stories(index: Index, events: Mapping[str, str], by: str) -> None:
    """Move stories into events, where they stay. events: by story id."""
    for story_id, event in events.items():
        _edit_decisions(index, story_id, partial(replace, event=event, placed_by=by))
    index.regroup(events, by)


def unpin_stories(index: Index, reasons: Mapping[str, str]) -> None:
    """Undo what `place_stories` says about who placed the stories. reasons: their earlier `joined`, by story id."""
    for story_id, reason in reasons.items():
        if reason.startswith(MANUAL_PREFIX):
            _edit_decisions(index, story_id, partial(replace, placed_by=reason.removeprefix(MANUAL_PREFIX)))
        else:
            _edit_decisions(index, story_id, partial(replace, event="", placed_by=""))
    index.unpin(reasons)


def _without(correction_id: str, corrections: tuple[Correction, ...]) -> tuple[Correction, ...]:
    return tuple(correction for correction in corrections if correction.id != correction_id)


def _with(correction: Correction, corrections: tuple[Correction, ...]) -> tuple[Correction, ...]:
    return (*_without(correction.id, corrections), correction)


def _edit_corrections(index: Index, edits: Mapping[str, CorrectionsEdit]) -> None:
    """Apply an edit to the decisions and the corrections of each story. The keys are the ids of the stories."""
    for story_id, edit in edits.items():
        _edit_decisions(index, story_id, partial(_apply_to_decisions, edit))
    index.correct(list(edits), lambda story: edits[story.id](story.corrections))
    stories = zip(edits, index.get(list(edits)), strict=True)
    merged = {story.id: edits[story_id] for story_id, story in stories if story and story.id != story_id}
    if merged:  # perhaps just now
        _edit_corrections(index, merged)


def _apply_to_decisions(edit: CorrectionsEdit, decisions: EditorDecisions) -> EditorDecisions:
    return replace(decisions, corrections=edit(decisions.corrections))


def _edit_decisions(index: Index, story_id: str, edit: Callable[[EditorDecisions], EditorDecisions]) -> None:
    DECISIONS.update(index, story_id, edit, EditorDecisions())
