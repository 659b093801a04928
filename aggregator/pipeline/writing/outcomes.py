"""Names and counts the outcome of a page that was indexed."""

from aggregator.drops import Consent, Drop, EmptyPage, NoText
from aggregator.errors import NOT_REQUESTED
from aggregator.fetch.reason_groups import LONG_DELAY
from aggregator.model import HEADLINE, Page, PageRecord, Story
from aggregator.pipeline.error_pages import is_error
from aggregator.pipeline.extraction.script_pages import needs_javascript
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.stats.counts import CrawlCounts


def classify_outcome(extracted: Story, stored: Story) -> str:
    """Return "new", "changed" or "unchanged", according to what the extracted story did to the stored one."""
    if stored.revised != extracted.fetched:  # the stored text dates from another fetch
        return "unchanged"
    return "new" if stored.revision == 1 else "changed"


def is_postponed(page: Page, record: PageRecord) -> bool:
    """Return whether a feed's entry stands in for a page that a long Crawl-delay has left due."""
    return page.status == NOT_REQUESTED and record.last_failure == LONG_DELAY


def count_indexed(stats: CrawlCounts, item: Item, story: Story, outcome: str) -> None:
    """Add an indexed page to the statistics of its site."""
    page = item.page
    if story.kind == HEADLINE:
        is_consent_wall = item.state.drop_reason == Consent.reason
        reason = Consent.reason if is_consent_wall else _headline_reason(page, item.record)
        stats.headlines[reason] += 1
        stats.headline_outcomes[outcome] += 1
        if page.status == 200 and not is_consent_wall and needs_javascript(page.body):
            stats.script_pages += 1
    elif outcome == "new":
        stats.new += 1
    elif outcome == "changed":
        stats.changed += 1
    else:
        stats.unchanged += 1
    if story.kind != HEADLINE and page.status == NOT_REQUESTED:  # a video or a social post, taken from its feed
        stats.feed_posts += 1
    if is_error(page):
        stats.whole_despite_error += 1


def count_dropped(stats: CrawlCounts, page: Page, drop: Drop) -> None:
    """Add a dropped page to the statistics of its site."""
    stats.dropped[drop.reason] += 1
    if isinstance(drop, EmptyPage | NoText) and needs_javascript(page.body):
        stats.script_pages += 1


def _headline_reason(page: Page, record: PageRecord) -> str:
    """Return why only the headline of a page was stored."""
    if is_postponed(page, record):
        return LONG_DELAY
    if page.status == NOT_REQUESTED:
        return "not asked"
    return f"http {page.status}" if page.status >= 400 else "no text"
