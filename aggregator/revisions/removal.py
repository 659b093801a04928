"""Decides when an outlet has removed a story. An `Absence` is one fetch that did not find it."""

from collections.abc import Iterable
from datetime import datetime, timedelta

from aggregator.model import Absence

GONE_STATUSES = frozenset({404, 410})
CONFIRMATION_DELAY = timedelta(hours=1)  # a broken deployment is usually fixed by then
DELIBERATE_REASONS = frozenset({"http 410", "taken down"})


def merge_absences(first: Iterable[Absence], second: Iterable[Absence]) -> tuple[Absence, ...]:
    """Return the absences of both, oldest first. For equal timestamps, *second* wins."""
    by_time = {absence.at: absence for absence in (*first, *second)}
    return tuple(by_time[at] for at in sorted(by_time))


def removal_time(absences: Iterable[Absence], last_seen: datetime | None) -> datetime | None:
    """Return the first absence after the story was last seen, or None if its removal is not certain.

    One deliberate absence is enough. Otherwise two are needed, at least CONFIRMATION_DELAY apart.
    """
    recent = [absence for absence in absences if last_seen is None or absence.at > last_seen]
    if not recent:
        return None
    first = min(absence.at for absence in recent)
    last = max(absence.at for absence in recent)
    is_deliberate = any(absence.reason in DELIBERATE_REASONS for absence in recent)
    return first if is_deliberate or last - first >= CONFIRMATION_DELAY else None
