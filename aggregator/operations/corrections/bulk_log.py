"""The entry of a correction of many stories in the log, which says whether it or its undo is unfinished.

That is recorded in the entry's details and not in its text, which a takedown may replace.
"""

import hashlib
import json
from dataclasses import replace
from datetime import datetime
from typing import Any

from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.audit_log import LOGGED_CHANGES, LoggedChange, load_changes, log_change
from aggregator.index.corrections import BULK_COUNT
from aggregator.operations.corrections.bulk_plans import BulkAction, BulkPlan

_REQUEST = "unfinished_request"  # until the correction is finished: a checksum of what was asked for
_UNDOING_BY = "undoing_by"  # until its undo is finished: who began that
_IS_FOR_SITE = "is_for_site"


def is_bulk(change: LoggedChange) -> bool:
    """Return whether the change was made to a selection of stories."""
    return BULK_COUNT in change.details


def is_for_site(change: LoggedChange) -> bool:
    """Return whether the correction was made to a whole site, and so spares the reprints on other sites."""
    return bool(change.details.get(_IS_FOR_SITE))


def is_unfinished(change: LoggedChange) -> bool:
    """Return whether a correction or its undo is still running, was cut off, or has failed to rewrite a digest."""
    return _REQUEST in change.details or _UNDOING_BY in change.details


def get_undoing_editor(change: LoggedChange) -> str:
    """Return who has undone the correction or has begun to, or an empty string if nobody has."""
    return str(change.details.get(_UNDOING_BY, change.undone_by))


def describe_change(change: LoggedChange) -> str:
    """Return the text of any entry of the log as users see it."""
    if _UNDOING_BY in change.details:
        return f"Unfinished undo (if it is no longer running, undo this again): {change.text}"
    if _REQUEST in change.details:
        return f"Unfinished (if it is no longer running, repeat the command or undo it): {change.text}"
    return change.text


def find_unfinished(index: Index, action: BulkAction, value: str, source: str) -> LoggedChange | None:
    """Return the entry that an earlier run of the same command has left unfinished. Raises BadInput."""
    request = _hash_request(action, value, source)
    for change in load_changes(index):
        if change.details.get(_REQUEST) != request:
            continue
        if _UNDOING_BY in change.details:
            raise BadInput(f"The undo of this correction is unfinished; run `aggregator correct --undo {change.id}`")
        return change
    return None


def log_start(index: Index, now: datetime, by: str, plan: BulkPlan, source: str) -> LoggedChange:
    """Log a correction as unfinished, before any story is changed. source: how the stories were selected."""
    text = f"{plan.describe(is_done=False)}, selected by {source}"
    details = {
        BULK_COUNT: plan.count,
        _REQUEST: _hash_request(plan.action, plan.value, source),
        _IS_FOR_SITE: bool(plan.only_site),
    }
    return log_change(index, now, by, "story", text, details=details)


def log_end(index: Index, change: LoggedChange, plan: BulkPlan, count: int) -> LoggedChange:
    """Mark a correction as finished, unless somebody is undoing it. count: the stories of all its runs."""

    def finish(current: LoggedChange) -> LoggedChange | None:
        if get_undoing_editor(current):
            return None
        planned = plan.describe(is_done=False, count=current.details[BULK_COUNT])
        text = current.text.replace(planned, plan.describe(is_done=True, count=count), 1)
        return replace(current, text=text, details=_without_marks(current) | {BULK_COUNT: count})

    return LOGGED_CHANGES.update(index, change.id, finish) or change


def log_undo_start(index: Index, change: LoggedChange, by: str) -> LoggedChange:
    """Mark the undo of a correction as unfinished, before any story is changed."""

    def start(current: LoggedChange) -> LoggedChange:
        return replace(current, details={**current.details, _UNDOING_BY: by}, undone=None, undone_by="")

    return LOGGED_CHANGES.update(index, change.id, start) or change


def log_undo_end(index: Index, change: LoggedChange, now: datetime, by: str) -> LoggedChange:
    """Mark a correction as undone."""

    def finish(current: LoggedChange) -> LoggedChange:
        return replace(current, details=_without_marks(current), undone=now, undone_by=by)

    return LOGGED_CHANGES.update(index, change.id, finish) or change


def _without_marks(change: LoggedChange) -> dict[str, Any]:
    """Return the details of an entry, apart from those that mark it as unfinished."""
    return {name: value for name, value in change.details.items() if name not in (_REQUEST, _UNDOING_BY)}


def _hash_request(action: BulkAction, value: str, source: str) -> str:
    """Return a checksum of a command. Its query may quote a story, and must not outlive a takedown of that."""
    return hashlib.sha256(json.dumps([action, value, source]).encode()).hexdigest()
