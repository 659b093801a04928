"""Counts what happened to every page of one crawl."""

from collections import Counter
from dataclasses import dataclass, field, fields
from typing import Any

from aggregator.fetch.reason_groups import LONG_DELAY, PAUSED
from aggregator.pipeline.stats.backfill_report import BackfillReport

REASONS = ("dropped", "failed", "discovery_failed", "headlines")  # the fields that are stored by reason
PAGE_FAULTS = frozenset({"too large"})  # reasons for a failure that say nothing about the site's other pages


def _reported_as(key: str) -> int:
    """Declare a number that has this key in JSON and in the stored history of a site."""
    return field(default=0, metadata={"key": key})


@dataclass(slots=True, kw_only=True)
class PageCounts:
    """The counts that can be added up over several sites. A `Counter` counts by reason, unless its comment differs.

    Each discovered page is in exactly one of not_due, skipped, fetched, failed and unasked. Each fetched page is in
    exactly one of unchanged, new, changed, headlines, dropped, quarantined and pending.
    """

    sources: int = _reported_as("sources")  # feeds, sitemaps and listings that were read or are unchanged
    discovery_failed: Counter[str] = field(default_factory=Counter)  # those that failed
    discovered: int = _reported_as("discovered")  # distinct pages in the sources, and earlier pages that are due
    not_due: int = _reported_as("not_due")  # earlier pages that are not due for another fetch yet
    skipped: int = _reported_as("skipped")  # left for the next crawl because of MAX_STORIES_PER_CRAWL
    failed: Counter[str] = field(default_factory=Counter)  # pages that could not be fetched
    fetched: int = _reported_as("fetched")  # pages with a response

    # What became of the fetched pages.
    unchanged: int = _reported_as("unchanged")  # the server said so, or the text is the same
    new: int = _reported_as("new")
    changed: int = _reported_as("changed")
    headlines: Counter[str] = field(default_factory=Counter)  # unreadable, so only the headline is stored
    dropped: Counter[str] = field(default_factory=Counter)  # not stories
    quarantined: int = _reported_as("quarantined")  # caused an error, and are stored with it

    # Details, which overlap with the counts above.
    missing_in_outage: int = _reported_as("doubted")  # so many stories were missing that none is marked as removed
    whole_despite_error: int = _reported_as("mistaken")  # complete stories that were served with an error status
    moved: int = _reported_as("moved")  # stored stories that were found at another URL
    unread: int = _reported_as("unread")  # sources that failed; `discovery_failed` has the reasons
    script_pages: int = _reported_as("scripted")  # empty until a browser runs their JavaScript
    feed_posts: int = _reported_as("posts")  # videos and posts, which are taken from their feed without a request
    rejected_links: int = _reported_as("rejected")  # recent links that the spec doesn't accept as the site's stories
    cut_short: int = _reported_as("cut")  # stories that lack some of their numbered pages
    # Unchanged pages that reached no pipeline, because the server answered 304 or another story has their text.
    not_modified: int = field(default=0, compare=False)
    headline_outcomes: Counter[str] = field(default_factory=Counter, compare=False)  # by "new", "changed", "unchanged"
    failed_pipelines: Counter[str] = field(default_factory=Counter, compare=False)  # by the name of the pipeline

    @property
    def stories(self) -> int:
        """Fetched pages that gave a story, whether it is whole or only a headline."""
        return self.unchanged + self.new + self.changed + self.headlines.total()

    @property
    def has_passed_pipelines(self) -> bool:
        """Whether a page has gone through the pipelines and given a story."""
        return self.stories > self.not_modified

    def count_stories(self, outcome: str) -> int:
        """Return how many stories are "new", "changed" or "unchanged", including headline stories."""
        whole_stories: int = getattr(self, outcome)
        return whole_stories + self.headline_outcomes[outcome]

    @property
    def pending(self) -> int:
        """Fetched pages without an outcome: they are still in the pipeline, or it was stopped."""
        return self.fetched - self.stories - self.dropped.total() - self.quarantined

    @property
    def unasked(self) -> int:
        """Discovered pages that were not requested because the crawl was stopped."""
        return self.discovered - self.not_due - self.skipped - self.fetched - self.failed.total()

    def get_numbers(self) -> dict[str, int]:
        """Return the numbers that are reported and stored, by their keys."""
        return {count.metadata["key"]: getattr(self, count.name) for count in fields(self) if count.metadata}

    def add(self, other: PageCounts) -> None:
        """Add the counts of another site to these."""
        for count in fields(PageCounts):
            own, added = getattr(self, count.name), getattr(other, count.name)
            if isinstance(own, Counter):
                own.update(added)
            else:
                setattr(self, count.name, own + added)


@dataclass(slots=True, kw_only=True)
class CrawlCounts(PageCounts):
    """The counts of one site, with what else is known about its crawl."""

    skip_reason: str = ""  # why this crawl skipped the site; usually, another process was crawling it
    pause_s: float | None = None  # the maximum wait for the next crawl, set if this one missed stories or left work
    has_same_source: bool = False  # a source that listed stories before is unchanged
    notice: str = field(default="", compare=False)  # what the user must be told once, even by a quiet crawl
    backfill: BackfillReport | None = field(default=None, compare=False)  # how far back `crawl --since` has got
    other_items: int = field(default=0, compare=False)  # not indexed: dictionaries, or items of the spider's own class
    # `crawl --again` has added pages that are not due, so the next crawl may not fetch the skipped ones.
    is_again: bool = field(default=False, compare=False)

    # A plain spider is no `NewsSpider`. It has no sources, and only the pages that it yields are counted.
    is_plain_spider: bool = field(default=False, compare=False)
    yielded_items: int = field(default=0, compare=False)  # those on which no pipeline failed, whether pages or not
    failed_requests: Counter[str] = field(default_factory=Counter, compare=False)

    @property
    def all_failures(self) -> Counter[str]:
        """The sources, pages and other requests that failed, by reason."""
        return self.discovery_failed + self.failed + self.failed_requests

    @property
    def has_only_failed_pages(self) -> bool:
        """Whether no page could be fetched, for a reason that may lie with the site."""
        return not self.fetched and not PAGE_FAULTS.issuperset(self.failed)

    @property
    def has_only_read_sources(self) -> bool:
        """Whether a long Crawl-delay has left time for nothing but a source. The next crawl goes on from there."""
        return bool(self.sources) and not self.fetched and set(self.all_failures) == {LONG_DELAY}

    @property
    def is_failed(self) -> bool:
        """Whether every source or every page failed."""
        if self.has_only_read_sources:
            return False
        return bool(self.discovery_failed and not self.sources) or self.has_only_failed_pages

    @property
    def is_blocked_by_pipeline(self) -> bool:
        """Whether a failing pipeline sent pages to quarantine, and no new or changed story got past it."""
        has_news = self.new or self.changed or self.headlines
        return bool(self.failed_pipelines and self.quarantined) and not has_news

    @property
    def was_paused(self) -> bool:
        """Whether no request was sent, because the site had asked an earlier crawl to wait."""
        return self.is_failed and not self.fetched and {*self.discovery_failed, *self.failed} == {PAUSED}

    @property
    def is_empty(self) -> bool:
        """Whether the site has no feed, sitemap or listing to request, or its plain spider yielded nothing."""
        if self.sources or self.discovered or self.fetched or self.skip_reason or self.yielded_items:
            return False
        return not any(getattr(self, name) for name in REASONS)

    def to_dict(self) -> dict[str, Any]:
        """Return the counts as JSON values, including the computed ones."""
        others: dict[str, Any] = {"pending": self.pending, "unasked": self.unasked, "held": self.skip_reason}
        if self.backfill:
            others["backfill"] = self.backfill.to_dict()
        counters = {name: dict(getattr(self, name)) for name in (*REASONS, "headline_outcomes")}
        return self.get_numbers() | others | counters
