"""A site that covers one section of a newspaper takes only that section from automatically discovered sources."""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.config import Config
from aggregator.crawl.pages.linked_outlets import OtherOutlets
from aggregator.spiders.base import NewsSpider
from tests.support.crawl_runner import CrawlRunner
from tests.support.mock_blog import Post, declare_feed, publish
from tests.support.mock_site import MockResponse, MockSite

NOW = datetime(2026, 3, 2, 12, tzinfo=UTC)
HOUR, DAY = timedelta(hours=1), timedelta(days=1)
FEED = "/rss/79/showbiznews"


def add_sitemap(site: MockSite, posts: Sequence[Post]) -> None:
    urls = (
        f"<url><loc>{post.add_page(site)}</loc><lastmod>{post.published.isoformat()}</lastmod></url>" for post in posts
    )
    site.put("/sitemap.xml", f"<urlset>{''.join(urls)}</urlset>")


@pytest.mark.parametrize(("folder", "is_filled"), [("stars", True), ("news/articles", False), ("2026/03", False)])
def test_a_gap_is_filled_only_from_a_folder_that_names_the_section(
    runner: CrawlRunner, site: MockSite, folder: str, is_filled: bool
) -> None:
    first, missed, last = (Post(number, NOW + number * HOUR, folder) for number in range(3))
    spec = {"feeds": (publish(site, FEED, [first]),)}
    runner.crawl(spec, [site.address], at=NOW)
    publish(site, FEED, [last])
    add_sitemap(site, [missed, Post(4, NOW + HOUR, "sport")])
    paths = runner.crawl(spec, [site.address], at=NOW + 3 * HOUR).paths
    assert set(paths) - {first.path} == ({missed.path, last.path} if is_filled else {last.path})


def test_the_main_feed_does_not_replace_the_feed_of_an_unknown_section(runner: CrawlRunner, site: MockSite) -> None:
    declare_feed(site, "/all.xml")
    publish(site, "/all.xml", [Post(1, NOW, "politics")])
    result = runner.crawl({"feeds": (site.url(FEED),)}, [site.address], at=NOW)
    assert result.paths == []
    assert result.counts.is_failed


def test_a_replacement_is_limited_to_the_folders_of_the_failed_feed(runner: CrawlRunner, site: MockSite) -> None:
    old, new = Post(0, NOW, "stars"), Post(1, NOW + DAY, "stars")
    spec = {"feeds": (publish(site, FEED, [old]),)}
    runner.crawl(spec, [site.address], at=NOW)
    del site.responses[FEED]
    declare_feed(site, "/all.xml")
    publish(site, "/all.xml", [new, Post(2, NOW + DAY, "politics")])
    assert set(runner.crawl(spec, [site.address], at=NOW + 2 * DAY).paths) - {old.path} == {new.path}


def test_a_feed_that_starts_redirecting_to_the_main_feed_is_limited_to_its_folders(
    runner: CrawlRunner, site: MockSite
) -> None:
    old, new = Post(0, NOW, "stars"), Post(1, NOW + HOUR, "stars")
    spec = {"feeds": (publish(site, FEED, [old]),)}
    runner.crawl(spec, [site.address], at=NOW)
    full_feed = publish(site, "/all.xml", [old, new, Post(2, NOW + HOUR, "politics")])
    site.responses[FEED] = MockResponse(b"", 301, {"Location": full_feed})
    assert set(runner.crawl(spec, [site.address], at=NOW + 2 * HOUR).paths) - {old.path} == {new.path}


def test_a_feed_that_has_always_redirected_is_not_filtered(runner: CrawlRunner, site: MockSite) -> None:
    old, new = Post(0, NOW, "stars"), Post(1, NOW + HOUR, "royals")
    site.responses[FEED] = MockResponse(b"", 301, {"Location": publish(site, "/all.xml", [old])})
    runner.crawl({"feeds": (site.url(FEED),)}, [site.address], at=NOW)
    publish(site, "/all.xml", [old, new])
    assert new.path in runner.crawl({"feeds": (site.url(FEED),)}, [site.address], at=NOW + 2 * HOUR).paths


def test_a_replacement_without_stories_of_the_section_is_dropped(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.url("/stars/feed"),)}
    declare_feed(site, "/all.xml")
    publish(site, "/all.xml", [Post(0, NOW, "stars")])
    runner.crawl(spec, [site.address], at=NOW)
    publish(site, "/all.xml", [Post(1, NOW, "politics")])
    runner.crawl(spec, [site.address], at=NOW + 23 * HOUR)
    new = Post(2, NOW + DAY, "stars")
    publish(site, "/stars/feed", [new])
    assert new.path in runner.crawl(spec, [site.address], at=NOW + 25 * HOUR).paths


def test_an_inactive_section_is_not_replaced_by_its_parent_folder(runner: CrawlRunner, site: MockSite) -> None:
    old = Post(0, NOW, "news/articles")
    spec = {"feeds": (publish(site, "/news/arts/rss.xml", [old]),)}
    declare_feed(site, "/all.xml")
    publish(site, "/all.xml", [Post(1, NOW + 2 * DAY, "news/articles")])
    assert runner.crawl(spec, [site.address], at=NOW + 3 * DAY).paths == [old.path]


def test_a_new_feed_of_the_same_section_is_not_filtered(runner: CrawlRunner, site: MockSite) -> None:
    post = Post(0, NOW, "2026/03")
    declare_feed(site, "/category/stars/feed/")
    publish(site, "/category/stars/feed/", [post])
    assert runner.crawl({"feeds": (site.url("/rss/stars.xml"),)}, [site.address], at=NOW).paths == [post.path]


def test_a_story_is_credited_to_a_site_only_within_its_scope(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(NewsSpider, "config", Config.load())
    outlets = OtherOutlets(NewsSpider("alerts", feeds=("https://engine.example/feed",)))
    urls = ("https://hugogloss.uol.com.br/a", "https://www.uol.com.br/splash/a", "https://www.uol.com.br/esporte/a")
    assert [outlets.credit(url, None) for url in urls] == ["hugogloss", "splashuol", "uol.com.br"]
