"""Feeds that link to other sites, that are the story themselves, that need a password, or that go quiet."""

import gzip
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.archive import runs
from aggregator.config import Config
from aggregator.index import open_index
from aggregator.operations.health.stale import check_stale_sources
from aggregator.query.nodes import Everything
from aggregator.spiders.base import NewsSpider
from aggregator.spiders.outlets import OtherOutlets
from tests.spiders.blog import WHOLE_PIPELINE, Post, declare_feed, publish, put_feed
from tests.spiders.crawls import Crawls
from tests.spiders.paper import Paper, Sheet

NOW = datetime(2026, 3, 2, 12, tzinfo=UTC)
DAY = timedelta(days=1)
POSTS = [Post(number, NOW - timedelta(hours=8 - number)) for number in range(7)]


def stale_detail(crawls: Crawls) -> str:
    with closing(open_index(crawls.index)) as index:
        (finding,) = check_stale_sources(index)
    return finding.detail


def test_a_private_feed_of_other_outlets_stories(crawls: Crawls, paper: Paper) -> None:
    linked, redirected, forbidden, private, opaque, video, _ = POSTS
    with Paper() as outlet, Paper() as not_allowed:
        outlet.put("/robots.txt", f"User-agent: *\nDisallow: {forbidden.path}")
        paper.sheets["/r/1"] = Sheet(b"", 302, {"Location": redirected.put(outlet)})
        paper.put("/a/CBMi", "<html><title>Search</title><script src='/app.js'></script></html>")
        put_feed(
            paper,
            "/feed",
            linked.item(linked.put(outlet)),
            redirected.item(paper.url("/r/1")),
            forbidden.item(forbidden.put(outlet)),
            private.item(private.put(not_allowed)),
            opaque.item(paper.url("/a/CBMi"), '<source url="https://www.lantern.com/">The Lantern</source>'),
            video.item(paper.url("/watch?v=1"), "<description>She sings.\nThen she bows.</description>"),
        )
        site = {"feeds": (f"http://ada:open%20sesame@{paper.address}/feed",)}
        crawl = crawls.crawl(site, [paper.address, outlet.address], at=NOW, **WHOLE_PIPELINE)
    with closing(open_index(crawls.index)) as index:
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
    assert not_allowed.asked == []
    assert outlet.statuses(forbidden.path) == []
    assert paper.statuses("/watch?v=1") == []
    assert [record and record.next_due for record in crawls.records(paper.url("/watch?v=1"))] == [None]

    assert paper.authorizations["/feed"] == "Basic YWRhOm9wZW4gc2VzYW1l"
    assert set(outlet.authorizations.values()) == {None}
    (archive,) = runs.list_files(crawls.folder / "archive", runs.DONE)
    assert {page.outlet for page in runs.read_pages(archive)} >= {outlet.address, "lantern.com"}
    written = f"{gzip.decompress(archive.read_bytes())!r} {crawl.lines} {crawls.records(paper.url('/feed'))}"
    assert "sesame" not in written
    assert "YWRh" not in written


def test_a_story_is_credited_to_the_projects_site_on_its_domain(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(NewsSpider, "config", Config.load())
    outlets = OtherOutlets(NewsSpider("alerts", feeds=("https://engine.example/feed",)))
    urls = ("https://www.tmz.com/a", "https://tea.substack.com/p/a", "https://engine.example/a")
    assert [outlets.credit(url, None) for url in urls] == ["tmz", "tea.substack.com", ""]


def test_a_quiet_section_takes_only_its_own_stories_from_a_wider_feed(crawls: Crawls, paper: Paper) -> None:
    site = {"feeds": (publish(paper, "/news/rss", POSTS[:1]),)}
    sport = Post(8, NOW + 2 * DAY, "sport")
    declare_feed(paper, "/all.xml")
    publish(paper, "/all.xml", [sport])
    assert crawls.crawl(site, [paper.address], at=NOW + 3 * DAY).paths == [POSTS[0].path]
    assert paper.statuses("/all.xml") == [200]
    assert stale_detail(crawls) == ""
    missed = Post(9, NOW + 4 * DAY)
    publish(paper, "/all.xml", [sport, missed])
    assert crawls.crawl(site, [paper.address], at=NOW + 5 * DAY).paths == [missed.path]
    assert stale_detail(crawls).endswith(f"since 2026-03-02; new ones are taken from {paper.url('/all.xml')}")


def test_the_home_page_succeeds_a_quiet_feed_once_it_has_new_links(crawls: Crawls, paper: Paper) -> None:
    site = {"feeds": (publish(paper, "/rss", POSTS[:1]),)}
    paper.listing("/", POSTS[1].path, POSTS[2].path)
    assert crawls.crawl(site, [paper.address], at=NOW + 3 * DAY).paths == [POSTS[0].path]
    paper.listing("/", POSTS[3].path, POSTS[4].path)
    assert sorted(crawls.crawl(site, [paper.address], at=NOW + 5 * DAY).paths) == [POSTS[3].path, POSTS[4].path]


def test_a_feed_that_falls_behind_another_of_the_spec_is_reported(crawls: Crawls, paper: Paper) -> None:
    new = replace(POSTS[1], published=NOW + 5 * DAY)
    site = {"feeds": (publish(paper, "/old", POSTS[:1]), publish(paper, "/new", [new]))}
    crawls.crawl(site, [paper.address], at=NOW + 6 * DAY)
    assert stale_detail(crawls).startswith(f"{paper.url('/old')} has listed no new story since 2026-03-02")
    assert not paper.statuses("/")
