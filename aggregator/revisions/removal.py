"""Decides when an outlet has removed a story. An `Absence` is one fetch that did not find it."""

from collections.abc import Iterable
from datetime import datetime, timedelta

from aggregator.model import Absence, Story

GONE_STATUSES = frozenset({404, 410})
CONFIRMATION_DELAY = timedelta(hours=1)  # a broken deployment is usually fixed by then
NOTICE_REASON = "replaced by a notice"
DELIBERATE_REASONS = frozenset({"http 410", "taken down", NOTICE_REASON})


def merge_absences(first: Iterable[Absence], second: Iterable[Absence]) -> tuple[Absence, ...]:
    """Return the absences of both, oldest first. For equal timestamps, *second* wins."""
    by_time = {absence.at: absence for absence in (*first, *second)}
    return tuple(by_time[at] for at in sorted(by_time))


def find_last_seen(story: Story) -> datetime | None:
    """Return when a page last had the story. An earlier release may have stored a notice of removal as a fetch."""
    notice_times = {absence.at for absence in story.absences if absence.reason == NOTICE_REASON}
    return max((fetch.at for fetch in story.fetches if fetch.at not in notice_times), default=None)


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
