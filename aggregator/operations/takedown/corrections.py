"""Removes what corrections hold of a story that is taken down."""

from collections.abc import Set
from dataclasses import replace

from aggregator.index.audit_log import load_changes, save_change
from aggregator.index.base import Index
from aggregator.index.corrections import KIND, delete_decisions

PLACEHOLDER = "Corrected a story that was later taken down"


def redact_corrections(index: Index, story_ids: Set[str]) -> None:
    """The log keeps who made a correction and when. Its text may have a name from the story."""
    for entry in index.list_entries(KIND):
        if entry.key in story_ids:
            delete_decisions(index, entry.key)
    for change in load_changes(index):
        if change.topic == "story" and change.details.get("story") in story_ids:
            save_change(index, replace(change, text=PLACEHOLDER))
