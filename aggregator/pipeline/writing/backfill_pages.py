"""Decides what becomes of a page that `crawl --since` has fetched.

All of it follows from the archived page and its story, so a replay comes to the same result as the crawl.
"""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Literal

from aggregator.drops import QUARANTINED, Consent, EmptyPage, Refused, SoftError, TooOld
from aggregator.errors import BadInput
from aggregator.model import Page, PageRecord, Rejection, Story
from aggregator.utils.days import Clock

EXACT_TIME_FORMAT = "%Y-%m-%dT%H:%M:%S%z"
MAX_NEWS_AGE = timedelta(days=7)  # a story that is older when it is fetched is history
CUT = "cut"  # why a story counts as failed if some of its pages are left out
# A site that is down or overloaded may send these instead of a story, so a later backfill tries the page again.
_FAILURES = frozenset(drop.reason for drop in (Consent, EmptyPage, Refused, SoftError)) | {CUT}

BackfillOutcome = Literal["stored", "undated", "too_old", "dropped", "quarantined", "failed"]


def parse_since(text: str, timezone: str) -> datetime:
    """Return the start of a backfill's day in that time zone. It is written as for a search. Raises BadInput."""
    clock = Clock.of(timezone)
    since = (_parse_exact_time(text) or clock.since(text)).astimezone(clock.zone)
    if since >= clock.now:
        raise BadInput(f"cannot crawl the stories since {text!r}, which is not in the past; give an earlier day")
    return since


def _parse_exact_time(text: str) -> datetime | None:
    """Return the time that the command passes on to its spiders."""
    try:
        return datetime.strptime(text, EXACT_TIME_FORMAT)  # noqa: DTZ007 - the format has a zone
    except ValueError:
        return None


def is_recent(date: datetime | None, now: datetime) -> bool:
    """Return whether a story of this date is still news at *now*. An undated one is not."""
    return date is not None and now - date <= MAX_NEWS_AGE


def admit_story(story: Story, page: Page) -> Story:
    """Return the story of a page, marked as history if it is. Raises TooOld."""
    if page.not_before and story.published and _local_date(story, page) < page.not_before:
        raise TooOld(f"{story.url}: the story is dated before {page.not_before:%Y-%m-%d}")
    if page.is_backfill and not is_recent(story.published, page.fetched):
        return replace(story, is_history=True)
    return story


def mark_record(record: PageRecord, page: Page, story: Story | None, drop_reason: str = "") -> PageRecord:
    """Return the record of a processed page with `is_history`, and with the story's date if that was too old.

    story: what was extracted from the page, if anything. drop_reason: why that is only a headline, if it is.
    """
    if story and record.outcome == TooOld.reason:
        return replace(record, is_history=True, published=_local_date(story, page).astimezone(UTC))
    date = story.published if story else page.listed
    is_history = page.is_backfill and not is_recent(date, page.fetched)
    if is_history and record.rejection is None:
        record = replace(record, rejection=_describe_missing_text(page, drop_reason))
    return replace(record, is_history=is_history)


def _describe_missing_text(page: Page, drop_reason: str) -> Rejection | None:
    """Return why a stored story lacks text that a later backfill may get. No recheck would bring it."""
    if page.is_cut:
        return Rejection(CUT)
    is_headline_enough = page.outlet or (page.headline and page.headline.is_whole_post)
    return Rejection(drop_reason) if drop_reason in _FAILURES and not is_headline_enough else None


def needs_fetch(record: PageRecord | None, since: datetime) -> bool:
    """Return whether a backfill to *since* fetches a page: we never got it, or it was too old only for a later day."""
    if record is None:
        return True
    outcome = find_outcome(record)
    if outcome == "too_old":
        return record.published is not None and record.published >= since
    return outcome == "failed"


def is_waiting(record: PageRecord) -> bool:
    """Return whether the page is an old post that an ordinary crawl has found in an archive, and has yet to fetch."""
    return record.is_history and record.story is None and record.next_due is not None


def may_be_news(record: PageRecord, listed: datetime | None, now: datetime, *, is_in_feed: bool) -> bool:
    """Return whether an ordinary crawl fetches a page that a source lists, although its record `is_history`.

    listed: the date that the source gives. Only that of a feed counts, because a sitemap has the last change.
    """
    if is_waiting(record):
        return is_in_feed
    outcome = find_outcome(record)
    if outcome == "failed" and not record.story:
        return True
    if outcome == "too_old" and is_recent(record.published, now):  # the backfill went back less than a week
        return True
    if not is_in_feed:
        return False
    if record.story and record.published is None:
        return True
    # The outlet may have put a new post at the URL.
    return listed is not None and record.checked is not None and record.checked < listed <= now


def find_outcome(record: PageRecord | None) -> BackfillOutcome:
    """Return what became of a page, given its record. For "stored" and "too_old", `record.published` is its date."""
    if record and record.is_history and record.rejection and record.rejection.reason in _FAILURES:
        return "failed"  # a headline or the first pages may be stored
    if record and record.is_history and record.story and record.last_failure:
        return "failed"  # when it was fetched again
    if record and record.story:
        return "stored" if record.published else "undated"
    if record is None or record.outcome is None or record.outcome in _FAILURES:
        return "failed"
    if record.outcome == TooOld.reason:
        return "too_old"
    return "quarantined" if record.outcome == QUARANTINED else "dropped"


def _local_date(story: Story, page: Page) -> datetime:
    """Return the story's date. A bare date counts as midnight in the time zone of the page's `not_before`."""
    zone = page.not_before.tzinfo if page.not_before else None
    return story.local_time(zone or UTC)
