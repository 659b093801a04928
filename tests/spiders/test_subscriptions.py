"""Feeds that link to other sites, contain the whole story, need a password, or stop updating."""

import gzip
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.config import Config
from aggregator.crawl.pages.linked_outlets import OtherOutlets
from aggregator.index import open_index
from aggregator.index.query.nodes import Everything
from aggregator.operations.health.checks import check_stale_sources
from aggregator.pipeline.archive import runs
from aggregator.spiders.base import NewsSpider
from tests.support.crawl_runner import CrawlRunner
from tests.support.mock_blog import FULL_PIPELINE, Post, add_rss_feed, declare_feed, publish
from tests.support.mock_site import MockResponse, MockSite

NOW = datetime(2026, 3, 2, 12, tzinfo=UTC)
DAY = timedelta(days=1)
POSTS = [Post(number, NOW - timedelta(hours=8 - number)) for number in range(7)]


def get_stale_detail(runner: CrawlRunner) -> str:
    with closing(open_index(runner.index)) as index:
        (finding,) = check_stale_sources(index)
    return finding.detail


def test_a_password_protected_feed_may_link_to_other_outlets(runner: CrawlRunner, site: MockSite) -> None:
    linked, redirected, forbidden, private, opaque, video, _ = POSTS
    with MockSite() as outlet, MockSite() as not_allowed:
        outlet.put("/robots.txt", f"User-agent: *\nDisallow: {forbidden.path}")
        site.responses["/r/1"] = MockResponse(b"", 302, {"Location": redirected.add_page(outlet)})
        site.put("/a/CBMi", "<html><title>Search</title><script src='/app.js'></script></html>")
        add_rss_feed(
            site,
            "/feed",
            linked.to_feed_item(linked.add_page(outlet)),
            redirected.to_feed_item(site.url("/r/1")),
            forbidden.to_feed_item(forbidden.add_page(outlet)),
            private.to_feed_item(private.add_page(not_allowed)),
            opaque.to_feed_item(site.url("/a/CBMi"), '<source url="https://www.lantern.com/">The Lantern</source>'),
            video.to_feed_item(site.url("/watch?v=1"), "<description>She sings.\nThen she bows.</description>"),
        )
        spec = {"feeds": (f"http://ada:open%20sesame@{site.address}/feed",)}
        result = runner.crawl(spec, [site.address, outlet.address], at=NOW, **FULL_PIPELINE)
    with closing(open_index(runner.index)) as index:
        stories = {story.title: story for story in index.scan(Everything())}
    assert {title: (story.site, story.kind) for title, story in stories.items()} == {
        linked.title: (outlet.address, "story"),
        redirected.title: (outlet.address, "story"),
        forbidden.title: (outlet.address, "headline"),
        private.title: (not_allowed.address, "headline"),
        opaque.title: ("lantern.com", "headline"),
        video.title: ("site", "video"),
    }
    assert stories[opaque.title].publisher == "The Lantern"
    assert stories[video.title].body == "She sings.\n\nThen she bows."
    assert not_allowed.requests == []
    assert outlet.statuses(forbidden.path) == []
    assert site.statuses("/watch?v=1") == []
    assert [record and record.next_due for record in runner.get_records(site.url("/watch?v=1"))] == [None]

    assert site.authorizations["/feed"] == "Basic YWRhOm9wZW4gc2VzYW1l"
    assert set(outlet.authorizations.values()) == {None}
    (archive,) = runs.list_files(runner.folder / "archive", runs.DONE)
    assert {page.outlet for page in runs.read_pages(archive)} >= {outlet.address, "lantern.com"}
    stored_text = f"{gzip.decompress(archive.read_bytes())!r} {result.warnings} {runner.get_records(site.url('/feed'))}"
    assert "sesame" not in stored_text
    assert "YWRh" not in stored_text


def test_a_story_is_credited_to_the_projects_site_on_its_domain(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(NewsSpider, "config", Config.load())
    outlets = OtherOutlets(NewsSpider("alerts", feeds=("https://engine.example/feed",)))
    urls = ("https://www.tmz.com/a", "https://tea.substack.com/p/a", "https://engine.example/a")
    assert [outlets.credit(url, None) for url in urls] == ["tmz", "tea.substack.com", ""]


@pytest.mark.main_job
def test_an_inactive_section_takes_only_its_own_stories_from_a_wider_feed(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (publish(site, "/news/rss", POSTS[:1]),)}
    sport = Post(8, NOW + 2 * DAY, "sport")
    declare_feed(site, "/all.xml")
    publish(site, "/all.xml", [sport])
    assert runner.crawl(spec, [site.address], at=NOW + 3 * DAY).paths == [POSTS[0].path]
    assert site.statuses("/all.xml") == [200]
    assert get_stale_detail(runner) == ""
    missed = Post(9, NOW + 4 * DAY)
    publish(site, "/all.xml", [sport, missed])
    assert runner.crawl(spec, [site.address], at=NOW + 5 * DAY).paths == [missed.path]
    assert get_stale_detail(runner).endswith(f"since 2026-03-02; new ones are taken from {site.url('/all.xml')}")


def test_the_home_page_replaces_an_inactive_feed_once_it_has_new_links(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (publish(site, "/rss", POSTS[:1]),)}
    site.add_listing("/", POSTS[1].path, POSTS[2].path)
    assert runner.crawl(spec, [site.address], at=NOW + 3 * DAY).paths == [POSTS[0].path]
    site.add_listing("/", POSTS[3].path, POSTS[4].path)
    assert sorted(runner.crawl(spec, [site.address], at=NOW + 5 * DAY).paths) == [POSTS[3].path, POSTS[4].path]


def test_a_feed_that_falls_behind_the_other_feeds_is_reported(runner: CrawlRunner, site: MockSite) -> None:
    new = replace(POSTS[1], published=NOW + 5 * DAY)
    spec = {"feeds": (publish(site, "/old", POSTS[:1]), publish(site, "/new", [new]))}
    runner.crawl(spec, [site.address], at=NOW + 6 * DAY)
    assert get_stale_detail(runner).startswith(f"{site.url('/old')} has listed no new story since 2026-03-02")
    assert not site.statuses("/")
