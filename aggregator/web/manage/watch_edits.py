"""Merges what a user changed in the form of a watch with what others have saved since the form was opened."""

import json
from dataclasses import dataclass, replace
from typing import Any

from aggregator.people import Gazetteer
from aggregator.serialization import from_dict, to_dict
from aggregator.watch import Watch
from aggregator.web.manage.watch_form import PACE_NAMES, WatchForm
from aggregator.web.requests.forms import SubmittedForm

_PARTS = {  # the fields that change together, by the name that users read
    "name": ("name",),
    "people and search": ("people", "query", "with_mentions"),
    "feed": ("has_feed",),
    "pace": ("pace",),
    "quiet hours": ("quiet",),
    "time zone": ("timezone",),
    "sharing": ("is_shared",),
}


@dataclass(frozen=True, slots=True)
class MergedForm:
    """conflicts: a message for each part that both changed differently. There, `form` has what the user typed."""

    form: WatchForm
    conflicts: tuple[str, ...] = ()


def write_original(form: WatchForm) -> str:
    """Serialise a form as JSON for its hidden field "original", which remembers the values it was opened with."""
    return json.dumps(to_dict(form))


def read_original(submitted: SubmittedForm) -> WatchForm | None:
    """Return the form's values from before the edit, or None if the field "original" is missing or invalid."""
    try:
        return from_dict(WatchForm, json.loads(submitted["original"]))
    except ValueError, TypeError, RecursionError:
        return None


def merge_forms(typed: WatchForm, original: WatchForm, current: WatchForm) -> MergedForm:
    """Merge what the user typed with what others have saved meanwhile, and list the conflicts.

    original: the watch when the form was opened. current: the watch now.
    """
    removed = set(original.kept) - set(typed.kept)
    merged = replace(typed, kept=tuple(id for id in current.kept if id not in removed))
    conflicts = []
    for part, names in _PARTS.items():
        mine, before, theirs = (_select(form, names) for form in (typed, original, current))
        if mine == before:
            merged = replace(merged, **theirs)
        elif theirs not in (before, mine):
            conflicts.append(
                f"Nothing is saved yet, because somebody changed the {part} to “{_describe(current, names)}” while "
                "you were editing. The form shows what you typed. Save again to replace their change."
            )
    return MergedForm(merged, tuple(conflicts))


def describe_changes(gazetteer: Gazetteer, before: Watch, after: Watch) -> str:
    """Describe how a watch was changed, for the log of changes. The result is empty if nothing has changed."""
    old, new = (WatchForm.from_watch(watch).with_names(gazetteer) for watch in (before, after))
    changes = [
        f"set the {part} to “{_describe(new, names)}”"
        for part, names in _PARTS.items()
        if _select(old, names) != _select(new, names)
    ]
    changes += [f"added {to.label}" for to in after.parsed_channels if to.text not in (*before.channels, "feed")]
    if not before.is_private or after.is_private:  # colleagues don't learn who got it while it was private
        changes += [f"removed {to.label}" for to in before.parsed_channels if to.text not in (*after.channels, "feed")]
    return ", ".join(changes)


def _select(form: WatchForm, names: tuple[str, ...]) -> dict[str, Any]:
    return {name: getattr(form, name) for name in names}


def _describe(form: WatchForm, names: tuple[str, ...]) -> str:
    value = getattr(form, names[0])
    if "people" in names:
        return "; ".join(filter(None, (form.people, form.query, "also mentions" if form.with_mentions else "")))
    if "pace" in names:
        return PACE_NAMES[value][0]
    if isinstance(value, bool):
        return "on" if value else "off"
    return value or "none"
