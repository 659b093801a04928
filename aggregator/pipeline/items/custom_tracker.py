"""Keeps an item's field `custom` in step with the `custom` of its story."""

from collections.abc import Mapping
from typing import Any


class CustomTracker:
    """The field may hold anything, but the story gets only what can be stored. So both are compared with own copies.

    Each method takes the item's fields.
    """

    def __init__(self) -> None:
        self._unedited: Any = {}  # the field before its pending edits
        self._received: Mapping[str, Any] = {}  # what `receive` last got: the story's `custom`, or else the spider's

    def is_edited(self, fields: Mapping[str, Any]) -> bool:
        """Return whether the field has changes that the story lacks."""
        return bool(fields.get("custom", {}) != self._unedited)

    def mark_unedited(self, fields: Mapping[str, Any]) -> None:
        custom = fields.get("custom", {})
        self._unedited = dict(custom) if isinstance(custom, Mapping) else custom

    def receive(self, fields: dict[str, Any], story_custom: Mapping[str, Any]) -> None:
        """Apply to the field what has changed in the story's `custom`. A pipeline's edits of the other keys stay."""
        if story_custom == self._received or not isinstance(story_custom, Mapping):
            return
        was_edited = self.is_edited(fields)
        custom = fields.get("custom", {})
        if isinstance(custom, Mapping):
            removed_keys = self._received.keys() - story_custom.keys()
            remaining = {key: value for key, value in custom.items() if key not in removed_keys}
            changed = {key: value for key, value in story_custom.items() if value != self._received.get(key)}
            fields["custom"] = remaining | changed
        self._received = dict(story_custom)
        if not was_edited:
            self.mark_unedited(fields)
