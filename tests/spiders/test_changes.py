"""Crawls of a site whose posts and feeds change in between."""

from tests.support.crawl_runner import CrawlRunner
from tests.support.mock_blog import add_rss_feed
from tests.support.mock_site import MockSite


def test_each_new_headline_in_a_feed_causes_one_fetch(runner: CrawlRunner, site: MockSite) -> None:
    path = site.add_story("/story/1")
    fetches = []
    for poll, title in enumerate(("Vale is ill", "Vale is ill", "Vale dies", "Vale dies", "Vale is ill")):
        feed = add_rss_feed(site, "/feed", f"<item><title>{title}</title><link>{path}</link></item><!-- {poll} -->")
        fetches.append(len(runner.crawl({"feeds": (feed,)}, [site.address]).pages))
    assert fetches == [1, 0, 1, 0, 0]
