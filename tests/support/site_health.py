"""Crawl results and stories for the tests of the health checks."""

from collections import Counter
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from aggregator.index import Index
from aggregator.model import Story
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.history import record_crawl
from tests.support.newsroom import make_full_story
from tests.support.stories import unique_body

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)
HEALTHY = CrawlCounts(sources=1, discovered=6, fetched=6, new=6)


def make_failing_crawl(reason: str, *, sources: int = 1) -> CrawlCounts:
    """Return the counts of a crawl in which five of six page requests failed."""
    return replace(HEALTHY, sources=sources, fetched=1, new=1, failed=Counter({reason: 5}))


def record_crawls(index: Index, *crawls: CrawlCounts, site: str = "quaystreet", until: datetime = NOW) -> None:
    """Record one crawl per hour. The last one ends at *until*."""
    for number, counts in enumerate(crawls, 1):
        record_crawl(index, site, counts, until - timedelta(hours=len(crawls) - number))


def store_aged_stories(
    index: Index, *ages: timedelta, site: str = "quaystreet", authors: tuple[str, ...] = ("Ann Ode",)
) -> None:
    """Store the result of `make_aged_stories`."""
    index.put(make_aged_stories(*ages, site=site, authors=authors))


def make_aged_stories(
    *ages: timedelta, site: str = "quaystreet", authors: tuple[str, ...] = ("Ann Ode",)
) -> list[Story]:
    """Return one story per age, published and fetched that long before NOW."""
    stories = []
    for age in ages:
        slug, at = f"{site}{age.total_seconds():.0f}", NOW - age
        body = unique_body(f"{slug}x")[:200]
        stories.append(make_full_story(slug, site=site, body=body, published=at, fetched=at, authors=authors))
    return stories
