"""Chooses the pages that `scrapy crawl SITE -a refetch_days=N` and `aggregator crawl --again` download again."""

import logging
from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from aggregator.drops import TakedownRequested
from aggregator.model import PageRecord
from aggregator.pipeline.run import Run
from aggregator.pipeline.writing.recheck import AGAIN_DAYS
from aggregator.utils.counts import pluralize

log = logging.getLogger(__name__)
POST_KINDS = ("post", "video")  # the values of `Headline.kind`


def find_pages_to_refetch(run: Run, site: str, days: float) -> dict[str, PageRecord]:
    """Return, by URL, the processed pages that were discovered within so many days. Raises IndexUnavailable.

    Their records lack the values for a conditional request, because a spider needs the page itself. History is
    left out with a warning, because a crawl would make it news.
    """
    now = datetime.now(UTC)
    records = {}
    history_ids = set()
    for record in run.index.scan_pages(site):
        if not should_refetch(record, days, now) or run.takedown_gate.takedowns.has(site, record.url):
            continue
        if not record.is_history:
            records[record.url] = replace(record, etag=None, last_modified=None)
        elif record.story:
            history_ids.add(record.story)
    if history_ids:
        message = "refetch_days leaves out %s of history site=%s; to include history, add `-a backfill_since=DAY`"
        log.warning(message, pluralize(len(history_ids), "story", "stories"), site)
    return records


def find_recent_pages(run: Run, site: str, listed: Mapping[str, PageRecord]) -> dict[str, PageRecord]:
    """Return, by URL, the pages for `crawl --again`. Unlike `refetch_days`, it includes those that have failed.

    listed: by URL, the records of the pages that the sources list now. A scan may not yet show what has just been
    written to them. Raises IndexUnavailable.
    """
    now = datetime.now(UTC)
    records = {}
    for stored in run.index.scan_pages(site):
        record = listed.get(stored.url, stored)
        if record.is_history or not _is_recent(record, AGAIN_DAYS, now):
            continue
        is_page = record.outcome or record.failures  # the page log also has the feeds, sitemaps and listings
        is_taken_down = record.outcome == TakedownRequested.reason or run.takedown_gate.takedowns.has(site, record.url)
        if is_page and not is_taken_down:
            records[record.url] = replace(record, etag=None, last_modified=None)
    # A video or a post is only ever read from its feed.
    unlisted_ids = [record.story for url, record in records.items() if record.story and url not in listed]
    post_ids = {story.id for story in run.index.get(unlisted_ids) if story and story.kind in POST_KINDS}
    return {url: record for url, record in records.items() if record.story not in post_ids}


def should_refetch(record: PageRecord, days: float, now: datetime) -> bool:
    """Return whether a page was discovered within so many days before *now*, was processed, and is still requested."""
    return _is_recent(record, days, now) and not record.dead and record.outcome not in (None, TakedownRequested.reason)


def is_left_from_earlier_day(record: PageRecord, now: datetime) -> bool:
    """Return whether a page was discovered more than a day ago, and was given up without a story.

    While a check is pending, the story may only just have appeared, and an ordinary crawl would take it for news.
    """
    return record.story is None and record.next_due is None and not _is_recent(record, 1, now)


def _is_recent(record: PageRecord, days: float, now: datetime) -> bool:
    age_days = (now - record.first_seen) / timedelta(days=1)
    return age_days <= days
