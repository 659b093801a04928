"""A site keeps its state until a crawl shows another."""

from collections import Counter

import pytest

from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.site_status import SiteState, site_state

NOTHING_DUE = CrawlCounts(sources=1, discovered=9, not_due=9)
ONE_VIDEO = CrawlCounts(sources=1, discovered=1, fetched=1, new=1, feed_posts=1)
ONE_GALLERY = CrawlCounts(sources=1, discovered=1, fetched=1, dropped=Counter(gallery=1))
REFUSED = CrawlCounts(sources=1, discovered=3, fetched=1, new=1, feed_posts=1, failed=Counter({"http 402": 2}))
HEADLINES = SiteState("headlines", "http 403")


@pytest.mark.parametrize(
    ("previous", "counts", "expected"),
    [
        (None, ONE_VIDEO, SiteState("works")),
        (None, REFUSED, SiteState("refuses", "http 402")),
        (None, CrawlCounts(sources=1, fetched=9, headlines=Counter({"not asked": 6, "http 403": 3})), HEADLINES),
        (None, CrawlCounts(sources=1, rejected_links=20), SiteState("rejected", "20 links")),
        (None, CrawlCounts(sources=1, discovered=9), None),
        (None, ONE_GALLERY, SiteState("no pages", "gallery")),
        (SiteState("works"), ONE_GALLERY, SiteState("works")),
        (HEADLINES, NOTHING_DUE, HEADLINES),
        (HEADLINES, ONE_VIDEO, HEADLINES),
        (HEADLINES, REFUSED, HEADLINES),
        (HEADLINES, CrawlCounts(sources=1, discovered=1, fetched=1, changed=1), SiteState("works")),
        (HEADLINES, CrawlCounts(discovery_failed=Counter(robots=1)), SiteState("refuses", "robots", has_sources=False)),
        (SiteState("unreachable", "dns", has_sources=False), NOTHING_DUE, SiteState("works")),
        (SiteState("rejected"), CrawlCounts(sources=1, has_same_source=True), SiteState("rejected")),
        (SiteState("silent"), ONE_VIDEO, SiteState("works")),
    ],
)
def test_the_state_follows_from_a_crawl_and_the_previous_state(
    previous: SiteState | None, counts: CrawlCounts, expected: SiteState | None
) -> None:
    assert site_state(counts, previous) == expected
