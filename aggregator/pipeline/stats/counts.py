"""Counts what happened to every page of one crawl."""

from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from aggregator.fetch.reason_groups import LONG_DELAY, PAUSED
from aggregator.pipeline.stats.backfill_report import BackfillReport

COUNTS = (
    "sources", "discovered", "not_due", "skipped", "fetched", "unchanged", "new", "changed", "quarantined", "doubted",
    "mistaken", "moved", "unread", "scripted", "posts", "rejected", "cut",
)  # fmt: skip
REASONS = ("dropped", "failed", "discovery_failed", "headlines")  # the fields that are counted by reason
PAGE_FAULTS = frozenset({"too large"})  # reasons for a failure that say nothing about the site's other pages


@dataclass(slots=True)
class CrawlCounts:
    """The counts of one site. Each discovered page is in exactly one of not_due, skipped, fetched, failed and unasked.

    sources: feeds, sitemaps and listings that were read or are unchanged.
    unread: feeds, sitemaps and listings that failed. discovery_failed has the reasons.
    rejected: recent links in the sources that the spec doesn't accept as the site's stories.
    discovered: distinct pages in the sources, plus earlier pages that are due for another fetch.
    not_due: earlier pages that are not due yet.
    skipped: left for the next crawl because of MAX_STORIES_PER_CRAWL.
    failed: pages that could not be fetched, by reason.
    fetched: pages with a response. They are divided into:
        new, changed: stories.
        unchanged: the server said so, or the text is the same.
        headlines: stories of which only the headline is stored because the page was unreadable, by reason.
        dropped: pages that are not stories, by reason.
        quarantined: pages that caused an error, which are stored with it.

    These pages are also in the counts above:
    doubted: stories that were missing, but so many at once that it looks like an outage. They are not marked removed.
    mistaken: complete stories that were served with an error status.
    moved: stored stories that were found at another URL.
    cut: stories that lack some of their numbered pages.
    scripted: pages that have no content until a browser runs their JavaScript.
    posts: videos and posts, which are taken from their feed without a request.
    not_modified: unchanged pages that reached no pipeline: the server answered 304, or another story has their text.
    headline_outcomes: the headline stories again, as "new", "changed" and "unchanged".
    failed_pipelines: pages on which a pipeline raised an error, by the name of the pipeline.

    is_plain_spider: the spider is not a `NewsSpider`. It has no sources, and only the pages that it yields are counted.
    yielded_items: the items of such a spider on which no pipeline failed, whether they are pages or not.
    failed_requests: the requests of such a spider that failed, by reason.
    other_items: the items of any spider that are not indexed, because they are dictionaries or of its own class.

    backfill: how far back `crawl --since` has got; None in an ordinary crawl.
    notice: what the user must be told once, even by a crawl that is otherwise quiet.
    is_again: `crawl --again` has added pages that are not due, so the next crawl may not fetch the skipped ones.
    """

    sources: int = 0
    discovered: int = 0
    not_due: int = 0
    skipped: int = 0
    fetched: int = 0
    unchanged: int = 0
    new: int = 0
    changed: int = 0
    quarantined: int = 0
    doubted: int = 0
    mistaken: int = 0
    moved: int = 0
    unread: int = 0
    dropped: Counter[str] = field(default_factory=Counter)
    failed: Counter[str] = field(default_factory=Counter)
    headlines: Counter[str] = field(default_factory=Counter)
    discovery_failed: Counter[str] = field(default_factory=Counter)
    pause_s: float | None = None  # the maximum wait for the next crawl, set if this one missed stories or left work
    has_same_source: bool = False  # a source that listed stories before is unchanged
    held: str = ""  # why this crawl skipped the site; usually, another process was crawling it
    scripted: int = 0
    headline_outcomes: Counter[str] = field(default_factory=Counter, compare=False)
    posts: int = 0
    rejected: int = 0
    failed_pipelines: Counter[str] = field(default_factory=Counter, compare=False)
    is_plain_spider: bool = field(default=False, compare=False)
    yielded_items: int = field(default=0, compare=False)
    not_modified: int = field(default=0, compare=False)
    failed_requests: Counter[str] = field(default_factory=Counter, compare=False)
    other_items: int = field(default=0, compare=False)
    backfill: BackfillReport | None = field(default=None, compare=False)
    notice: str = field(default="", compare=False)
    is_again: bool = field(default=False, compare=False, kw_only=True)

    @property
    def all_failures(self) -> Counter[str]:
        """The sources, pages and other requests that failed, by reason."""
        return self.discovery_failed + self.failed + self.failed_requests

    cut: int = field(default=0, kw_only=True)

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
        if self.sources or self.discovered or self.fetched or self.held or self.yielded_items:
            return False
        return not any(getattr(self, name) for name in REASONS)

    def to_dict(self) -> dict[str, Any]:
        """All counts by name, including the computed ones."""
        counts: dict[str, Any] = {name: getattr(self, name) for name in (*COUNTS, "pending", "unasked", "held")}
        if self.backfill:
            counts["backfill"] = self.backfill.to_dict()
        return counts | {name: dict(getattr(self, name)) for name in (*REASONS, "headline_outcomes")}

    def add(self, other: CrawlCounts) -> None:
        """Add the counts of another crawl to these."""
        for name in (*COUNTS, "not_modified"):
            setattr(self, name, getattr(self, name) + getattr(other, name))
        for name in (*REASONS, "headline_outcomes", "failed_pipelines"):
            getattr(self, name).update(getattr(other, name))
