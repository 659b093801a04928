"""Removes what corrections hold of a story that is taken down."""

from collections.abc import Set
from dataclasses import replace

from aggregator.index.audit_log import load_changes, save_change
from aggregator.index.base import Index
from aggregator.index.corrections import BULK_COUNT, KIND, delete_decisions, list_correction_ids

PLACEHOLDER = "Corrected a story that was later taken down"
BULK_PLACEHOLDER = "Corrected a selection of {count:,}, of which a story was later taken down"


def redact_corrections(index: Index, story_ids: Set[str]) -> None:
    """The log keeps who made a correction and when. Its text or its query may have a name from the story."""
    entries = [entry for entry in index.list_entries(KIND) if entry.key in story_ids]
    correction_ids = {*list_correction_ids(entry) for entry in entries}
    for change in load_changes(index):
        if change.topic == "story" and change.details.get("story") in story_ids:
            save_change(index, replace(change, text=PLACEHOLDER))
        elif BULK_COUNT in change.details and change.id in correction_ids:
            save_change(index, replace(change, text=BULK_PLACEHOLDER.format(count=change.details[BULK_COUNT])))
    for entry in entries:  # last, because only they lead to a correction of many stories
        delete_decisions(index, entry.key)
