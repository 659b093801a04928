"""Chooses the pages that `scrapy crawl SITE -a refetch_days=N` downloads again."""

import logging
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from aggregator.drops import TakedownRequested
from aggregator.model import PageRecord
from aggregator.pipeline.run import Run
from aggregator.text.counts import pluralize

log = logging.getLogger(__name__)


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


def should_refetch(record: PageRecord, days: float, now: datetime) -> bool:
    """Return whether a page was discovered within so many days before *now*, was processed, and is still requested."""
    age_days = (now - record.first_seen) / timedelta(days=1)
    return age_days <= days and not record.dead and record.outcome not in (None, TakedownRequested.reason)
