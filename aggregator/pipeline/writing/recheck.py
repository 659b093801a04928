"""Decides from a page's record in the page log when it is fetched again."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime, time, timedelta

from aggregator.drops import TakedownRequested
from aggregator.model import PageRecord
from aggregator.utils.pauses import growing_pause

MAX_FAILURES = 6  # a page is dead after so many in a row; with the pauses below, they take 5 hours
MAX_NOT_FOUND = 2  # 404 or 410 responses in a row; a single one may be an accident
# The pauses after the first and the second 404 or 410 at the URL of a stored story.
MISSING_STORY_PAUSES = (timedelta(hours=1), timedelta(days=1))
FIRST_PAUSE = timedelta(minutes=10)  # doubles after each failure
MAX_PAUSE = timedelta(days=1)
MIN_DEAD_PAUSE = timedelta(minutes=30)  # before a dead page is retried because a feed still lists it
AGAIN_DAYS = 7  # `crawl --again` fetches the pages that were discovered within so many days


def after_success(record: PageRecord, now: datetime, ages_h: Sequence[float]) -> PageRecord:
    """Return the record of a page that was fetched at *now*. It is due at its next age, and never after the last one.

    The age counts from the publication, else from when a feed or sitemap listed the page, else from when it was first
    seen. A publication in the future counts as *now*.

    ages_h: the ages at which a page is fetched again, in hours and in ascending order.
    """
    start = min(_find_start_of_age(record), now)
    due_times = (start + timedelta(hours=age) for age in ages_h)
    next_due = next((due for due in due_times if due > now), None)
    return replace(record, checked=now, failures=0, last_failure="", dead=None, next_due=next_due)


def _find_start_of_age(record: PageRecord) -> datetime:
    """Return when the page appeared. A bare date is stored as midnight, so the feed's time on that day is better."""
    if record.listed and record.published == datetime.combine(record.listed, time.min, UTC):
        return record.listed
    return record.published or record.listed or record.first_seen


def after_failure(
    record: PageRecord, now: datetime, reason: str, permanent: bool = False, max_failures: int = MAX_FAILURES
) -> PageRecord:
    """Return the record of a page that failed at *now*. It is retried with exponential backoff, and finally is dead.

    permanent: the status was 404 or 410. Two of these in a row are enough. The URL of a stored story needs three, which
    tells an outage from a removal, and finds a story that comes back within a day.
    """
    is_missing_story = permanent and record.story
    if is_missing_story:
        limit = min(max_failures, MAX_NOT_FOUND + 1)
    elif permanent:
        limit = min(max_failures, MAX_NOT_FOUND)
    else:
        limit = max_failures
    failures = record.failures + 1
    if failures >= limit:
        return replace(record, checked=now, failures=failures, last_failure=reason, next_due=None, dead=reason)

    if is_missing_story:
        pause = MISSING_STORY_PAUSES[record.failures]
    else:
        pause = growing_pause(failures, first=FIRST_PAUSE, longest=MAX_PAUSE)
    return replace(record, checked=now, failures=failures, last_failure=reason, next_due=now + pause)


def should_retry_dead(record: PageRecord, now: datetime) -> bool:
    """Return whether a dead page or a removed story that a feed still lists is worth another attempt.

    Some sites list a story before its page exists. So each pause is as long as the page has been missing, up to a day.
    """
    if record.dead == TakedownRequested.reason or record.checked is None:
        return False
    was_missing = any(absence.at >= record.checked for absence in record.absences)
    is_removed_story = was_missing and record.next_due is None
    if not record.dead and not is_removed_story:
        return False
    missing_for = record.checked - record.first_seen
    pause = min(max(missing_for, MIN_DEAD_PAUSE), MAX_PAUSE)
    return now - record.checked >= pause


def is_due(record: PageRecord, now: datetime) -> bool:
    """Return whether the page may be fetched at *now*."""
    return record.dead is None and record.next_due is not None and record.next_due <= now
