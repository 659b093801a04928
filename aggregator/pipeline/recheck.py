"""Decides when a page is fetched again, from its record in the page log."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from aggregator.drops import KeptAway
from aggregator.model import PageRecord

RECHECK_AGES_H = (1.0, 6.0, 24.0, 72.0)  # hours after publication; most corrections are made on the first day
MAX_FAILURES = 6  # failures in a row; with the pauses below, they take 5 hours
GONE = 2  # answers of "not found" or "gone" in a row; a single one may be an accident
STORY_GONE_PAUSES = (timedelta(hours=1), timedelta(days=1))  # after each such answer at a story's URL, except the last
FIRST_PAUSE = timedelta(minutes=10)  # it doubles after each failure
LONGEST_PAUSE = timedelta(days=1)
LEAST_PAUSE = timedelta(minutes=30)  # after the last failure, if a feed still lists the page


def after_success(record: PageRecord, now: datetime, ages_h: Sequence[float] = RECHECK_AGES_H) -> PageRecord:
    """The record of a page that answered at `now`. It is due at its next age, and never again after the last one.

    The age counts from the publication. If that is not known, from when a feed or sitemap listed the page, else from
    when it was first seen. A publication in the future counts as `now`. ages_h: hours, ascending.
    """
    born = min(record.published or record.listed or record.first_seen, now)
    ages = (born + timedelta(hours=age) for age in ages_h)
    next_due = next((due for due in ages if due > now), None)
    return replace(record, checked=now, failures=0, dead=None, next_due=next_due)


def after_failure(
    record: PageRecord, now: datetime, reason: str, permanent: bool = False, max_failures: int = MAX_FAILURES
) -> PageRecord:
    """The record of a page that failed at `now`. It is due after a pause, which doubles each time. After the last
    failure it is dead.

    permanent: the site said that there is no such page (404, 410). Two such answers in a row are enough. At the URL of
    a story it takes three, which distinguishes an outage from a removal, and finds a story that comes back within a
    day.
    """
    failures = record.failures + 1
    answers = GONE + 1 if record.story else GONE
    if failures >= (min(answers, max_failures) if permanent else max_failures):
        return replace(record, checked=now, failures=failures, next_due=None, dead=reason)
    pause = min(FIRST_PAUSE * 2.0 ** min(record.failures, 20), LONGEST_PAUSE)
    if permanent and record.story:
        pause = STORY_GONE_PAUSES[record.failures]
    return replace(record, checked=now, failures=failures, next_due=now + pause)


def is_missed(record: PageRecord, now: datetime) -> bool:
    """Whether a page that could not be had is worth another attempt, because a feed still tells of it.

    Some sites list a story before its page is there. So each pause is as long as the page has been missing, up to a
    day.
    """
    if record.dead in (None, KeptAway.reason) or record.story or record.checked is None:
        return False
    missing = record.checked - record.first_seen
    return now - record.checked >= min(max(missing, LEAST_PAUSE), LONGEST_PAUSE)


def is_due(record: PageRecord, now: datetime) -> bool:
    """Whether the page may be fetched at `now`."""
    return record.dead is None and record.next_due is not None and record.next_due <= now
