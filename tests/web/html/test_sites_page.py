"""The page of the outlets."""

from collections import Counter

from aggregator.crawl.schedule.disabled_sites import SITE_CHOICES
from aggregator.index import Index
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.history import record_crawl
from tests.support.web import NOW, get_page, get_text, make_app, make_client


def test_sites_that_give_nothing_are_named_without_shell_commands(index: Index) -> None:
    record_crawl(index, "harbour", CrawlCounts(sources=1, discovered=1, fetched=1, new=1), NOW.now)
    for site in ("quay", "lantern"):
        record_crawl(index, site, CrawlCounts(discovery_failed=Counter({"http 403": 1})), NOW.now)
    SITE_CHOICES.put(index, "lantern", True)
    text = get_text(get_page(make_client(make_app(index)), "/sites").cssselect("main")[0])
    assert "2 sites: 1 with whole stories, 1 with nothing" in text
    assert "Nothing, because the site blocks crawlers: quay (http 403)" in text
    assert "aggregator" not in text
