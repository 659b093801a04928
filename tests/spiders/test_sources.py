"""Feeds, listings and sitemaps of sites on loopback: what is asked for of them, and what is too much."""

import json

import pytest

from tests import hostile
from tests.exchange import XML, Exchange
from tests.servers import HostileServer
from tests.spiders.crawls import Crawls
from tests.spiders.paper import Paper, Sheet


def test_a_failing_feed_is_counted_and_does_not_stop_the_next(crawls: Crawls, paper: Paper) -> None:
    feeds = (paper.url("/missing"), paper.feed("/feed", "/story/1"), paper.url("/page"), "http://[broken/feed")
    paper.put("/page", "<html><body>No feed</body></html>")
    crawl = crawls.crawl({"feeds": feeds}, [paper.address])
    assert crawl.paths == ["/story/1"]
    assert dict(crawl.tally.discovery_failed) == {"http 404": 1, "unreadable": 1, "bad address": 1}


def test_a_site_that_does_not_answer_at_all_is_a_failed_source(crawls: Crawls, paper: Paper) -> None:
    with Paper() as gone:
        address = gone.address
    crawl = crawls.crawl({"feeds": (f"http://{address}/feed",)}, [address], RETRY_TIMES=0, ROBOTSTXT_OBEY=False)
    assert dict(crawl.tally.discovery_failed) == {"refused": 1}


def test_a_feed_that_has_moved_leads_to_the_one_that_it_names(crawls: Crawls, paper: Paper) -> None:
    feed = paper.feed("/old.xml", "/story/1")
    named = f"<itunes:new-feed-url>{paper.url('/new.xml')}</itunes:new-feed-url></channel>"
    paper.put("/old.xml", paper.sheets["/old.xml"].body.decode().replace("</channel>", named))
    for story in ("/story/2", "/story/3"):
        paper.feed("/new.xml", story)
        assert story in crawls.crawl({"feeds": (feed,)}, [paper.address]).paths


def test_stories_that_a_feed_gives_one_old_day_are_new(crawls: Crawls, paper: Paper) -> None:
    items = [{"url": paper.story(f"/story/{n}"), "date_published": "2001-01-01T00:00:00Z"} for n in (1, 2)]
    paper.put("/feed", json.dumps({"items": items}))
    crawl = crawls.crawl({"feeds": (paper.url("/feed"),)}, [paper.address])
    assert sorted(crawl.paths) == ["/story/1", "/story/2"]
    assert [page.listed for page in crawl.pages] == [None, None]


def test_a_feed_that_is_sent_empty_because_it_has_changed_is_asked_for_whole(
    crawls: Crawls, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def feed(exchange: Exchange) -> None:
        items = "".join(f"<item><link>/story?{n}</link></item>" for n in range(exchange.number))
        is_known = "if-none-match" in exchange.headers
        await exchange.page("" if is_known else f"<rss><channel>{items}</channel></rss>", headers=[("ETag", '"a"')])

    monkeypatch.setitem(hostile.ANSWERS, "/feed", feed)
    with HostileServer() as server:
        site = {"feeds": (server.url("/feed"),)}
        assert [len(crawls.crawl(site, [server.address]).pages) for _ in range(2)] == [1, 2]


def test_pages_of_a_listing_are_followed_until_all_is_known(crawls: Crawls, paper: Paper) -> None:
    for n in (1, 2, 3, 4):
        path = "/news" if n == 1 else f"/news?page={n}"
        paper.listing(path, f"/story/{n}", more=f'<a href="/news?page={n + 1}">{n + 1}</a>')
    site = {"listings": (paper.url("/news"),)}
    assert len(crawls.crawl(site, [paper.address]).pages) == 3
    assert not paper.statuses("/news?page=4")
    paper.asked.clear()
    paper.listing("/news", "/story/5", more='<a href="/news?page=2">2</a>')
    paper.listing("/news?page=2", "/story/1", more='<a href="/news?page=3">3</a>')
    assert crawls.crawl(site, [paper.address]).paths == ["/story/5"]
    assert not paper.statuses("/news?page=3")


def test_a_listing_that_was_not_read_to_its_end_is_read_again_to_its_end(crawls: Crawls, paper: Paper) -> None:
    site = {"listings": (paper.listing("/news", "/story/1", more='<a rel="next" href="/news?page=2">More</a>'),)}
    paper.sheets["/news?page=2"] = Sheet(b"no", 403)
    assert crawls.crawl(site, [paper.address]).paths == ["/story/1"]
    paper.listing("/news?page=2", "/story/2")
    assert crawls.crawl(site, [paper.address]).paths == ["/story/2"]


def test_the_depth_of_a_listing_is_the_sites_own_if_it_has_one(crawls: Crawls, paper: Paper) -> None:
    for n in range(1, 9):
        paper.listing(
            "/news" if n == 1 else f"/news?page={n}", f"/story/{n}", more=f'<a href="/news?page={n + 1}">n</a>'
        )
    crawl = crawls.crawl({"listings": (paper.url("/news"),), "listing_depth": 5}, [paper.address])
    assert len(crawl.pages) == 5


def test_an_endless_calendar_ends(crawls: Crawls) -> None:
    with HostileServer() as server:
        site = {"listings": (server.url("/calendar"),), "listing_depth": 50}
        crawl = crawls.crawl(site, [server.address])
        assert server.hits("/calendar") <= 2
        assert crawl.tally.discovered <= 50


def test_a_sitemap_loop_ends(crawls: Crawls) -> None:
    with HostileServer() as server:
        crawls.crawl({"sitemaps": (server.url("/sitemap/loop.xml"),)}, [server.address])
        assert 1 <= server.hits("/sitemap/loop.xml") <= 10


def test_of_an_index_the_sitemaps_of_stories_are_asked_for_and_those_of_tags_and_authors_not(
    crawls: Crawls, paper: Paper
) -> None:
    names = ("post_tag-sitemap.xml", "author-sitemap.xml", "category-sitemap2.xml", "post-sitemap.xml")
    children = "".join(f"<sitemap><loc>{paper.url(f'/{name}')}</loc></sitemap>" for name in names)
    paper.put("/index.xml", f"<sitemapindex>{children}</sitemapindex>")
    places = f"<url><loc>{paper.url(paper.story('/story/1'))}</loc></url><url><loc>{paper.url('/about/')}</loc></url>"
    paper.put("/post-sitemap.xml", f"<urlset>{places}</urlset>")
    crawl = crawls.crawl({"sitemaps": (paper.url("/index.xml"),)}, [paper.address])
    assert [path for path, _ in paper.asked if "sitemap" in path] == ["/post-sitemap.xml"]
    assert crawl.paths == ["/story/1"]


def test_of_a_long_undated_index_both_ends_are_asked_for(crawls: Crawls, paper: Paper) -> None:
    children = "".join(f"<sitemap><loc>{paper.url(f'/map{n}.xml')}</loc></sitemap>" for n in range(30))
    paper.put("/index.xml", f"<sitemapindex>{children}</sitemapindex>")
    for n in range(30):
        paper.put(f"/map{n}.xml", "<urlset></urlset>")
    crawls.crawl({"sitemaps": (paper.url("/index.xml"),)}, [paper.address])
    asked = {path for path, _ in paper.asked}
    assert {"/map0.xml", "/map29.xml"} <= asked
    assert "/map15.xml" not in asked
    assert len(asked) <= 12


def test_a_child_that_an_unchanged_index_names_is_asked_for_again(crawls: Crawls, paper: Paper) -> None:
    paper.put("/index.xml", f"<sitemapindex><sitemap><loc>{paper.url('/map.xml')}</loc></sitemap></sitemapindex>")
    for n in (1, 2):
        paper.put("/map.xml", f"<urlset><url><loc>{paper.url(paper.story(f'/story/{n}'))}</loc></url></urlset>")
        assert crawls.crawl({"sitemaps": (paper.url("/index.xml"),)}, [paper.address]).paths == [f"/story/{n}"]


def test_an_index_is_read_to_its_end_whatever_its_sitemaps_are(crawls: Crawls, paper: Paper) -> None:
    """It names itself, one that is gone, and an old one of another host, which has the story."""
    with Paper() as other:
        other.put("/map.xml", f"<urlset><url><loc>{paper.url(paper.story('/story/1'))}</loc></url></urlset>")
        places = (other.url("/map.xml"), paper.url("/index.xml"), paper.url("/gone.xml"))
        children = "".join(f"<sitemap><loc>{place}</loc><lastmod>2019-01-01</lastmod></sitemap>" for place in places)
        paper.put("/index.xml", f"<sitemapindex>{children}</sitemapindex>")
        crawl = crawls.crawl({"sitemaps": (paper.url("/index.xml"),)}, [paper.address, other.address])
    assert crawl.paths == ["/story/1"]
    assert paper.statuses("/index.xml") == [200]


def test_the_pages_of_a_feed_are_followed_while_all_is_unknown(crawls: Crawls, paper: Paper) -> None:
    for n in range(1, 6):
        entry = f'<entry><title>A</title><id>{n}</id><link href="{paper.story(f"/story/{n}")}"/></entry>'
        older = f'<link rel="next" href="/feed?page={n + 1}"/>'
        paper.put("/feed" if n == 1 else f"/feed?page={n}", f"<feed><title>A</title>{older}{entry}</feed>", False)
    site = {"feeds": (paper.url("/feed"),)}
    assert len(crawls.crawl(site, [paper.address]).pages) == 3
    crawls.crawl(site, [paper.address])
    assert paper.statuses("/feed?page=2") == [200]


def test_a_feed_is_read_whatever_its_status_and_its_scheme_are(crawls: Crawls, paper: Paper) -> None:
    paper.feed("/feed", "/story/1")
    paper.sheets["/feed"] = Sheet(paper.sheets["/feed"].body, 404)
    assert crawls.crawl({"feeds": (f"feed://{paper.address}/feed",)}, [paper.address]).paths == ["/story/1"]


def test_after_a_failure_a_feed_is_asked_for_without_conditions(crawls: Crawls, paper: Paper) -> None:
    site = {"feeds": (paper.feed("/feed", "/story/1"),)}
    whole = paper.sheets["/feed"]
    for sheet, status in ((whole, 200), (Sheet(b"", 400), 400), (whole, 200), (whole, 304)):
        paper.sheets["/feed"] = sheet
        crawls.crawl(site, [paper.address])
        assert paper.statuses("/feed")[-1] == status


def test_a_server_that_understands_no_conditions_is_asked_without_them(
    crawls: Crawls, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def answer(exchange: Exchange) -> None:
        if "if-none-match" in exchange.headers:
            await exchange.page("Precondition failed", 412)
        else:
            await exchange.page("<rss><channel></channel></rss>", content_type=XML, headers=[("ETag", '"1"')])

    monkeypatch.setitem(hostile.ANSWERS, "/odd", answer)
    with HostileServer() as server:
        for hits in (1, 3):
            crawl = crawls.crawl({"feeds": (server.url("/odd"),)}, [server.address])
            assert server.hits("/odd") == hits
            assert dict(crawl.tally.discovery_failed) == {}


def test_a_listing_without_a_story_is_a_failed_source(crawls: Crawls, paper: Paper) -> None:
    paper.put("/news", "<html><body><a href='/about'>About</a><div id='app'></div></body></html>")
    crawl = crawls.crawl({"listings": (paper.url("/news"),)}, [paper.address])
    assert dict(crawl.tally.discovery_failed) == {"no stories": 1}


def test_the_links_of_a_listing_may_stand_in_its_data(crawls: Crawls, paper: Paper) -> None:
    data = '{"posts": [{"title": "A", "url": "' + paper.story("/story/1") + '"}]}'
    paper.put("/news", f"<html><body><script type='application/json'>{data}</script></body></html>")
    assert crawls.crawl({"listings": (paper.url("/news"),)}, [paper.address]).paths == ["/story/1"]


def test_the_relative_links_of_a_feed_are_those_of_its_address(crawls: Crawls) -> None:
    with HostileServer() as server:
        crawl = crawls.crawl({"feeds": (server.url("/feed/relative"),)}, [server.address])
        asked = {seen.path for seen in server.requests()}
        assert {"/story/1", "/story/2", "/feed/story/3"} <= asked
        assert crawl.tally.discovered == 3


@pytest.mark.parametrize(
    ("path", "why"),
    [
        ("/feed/huge", "too large"),
        ("/bomb/sitemap.xml.gz", "unreadable"),
    ],
)
def test_a_hostile_source_is_a_counted_failure(crawls: Crawls, path: str, why: str) -> None:
    kind = "sitemaps" if path.endswith("gz") else "feeds"
    with HostileServer() as server:
        crawl = crawls.crawl({kind: (server.url(path),)}, [server.address])
    assert dict(crawl.tally.discovery_failed) == {why: 1}
    assert crawl.tally.discovered == 0


@pytest.mark.parametrize("path", ["/feed/billion-laughs", "/feed/external-entity"])
def test_the_entities_that_a_feed_declares_are_neither_expanded_nor_fetched(crawls: Crawls, path: str) -> None:
    with HostileServer() as server:
        crawl = crawls.crawl({"feeds": (server.url(path),)}, [server.address])
        assert server.hits("/entity") == 0
    (page,) = crawl.pages
    assert page.headline
    assert len(page.headline.title) < 10


def test_private_addresses_and_other_schemes_in_a_feed_are_not_followed(crawls: Crawls) -> None:
    with HostileServer() as server:
        crawl = crawls.crawl({"feeds": (server.url("/feed/private"),)}, [server.address])
    assert crawl.tally.discovered == 0


def test_a_source_works_though_one_of_its_further_documents_is_missing(crawls: Crawls, paper: Paper) -> None:
    def listed(name: str, *places: str) -> str:
        entries = "".join(f"<{name}><loc>{paper.url(place)}</loc></{name}>" for place in places)
        return f"<{name}set>{entries}</{name}set>" if name == "url" else f"<sitemapindex>{entries}</sitemapindex>"

    paper.story("/story/1")
    paper.put("/index.xml", listed("sitemap", "/gone.xml", "/here.xml"))
    paper.put("/here.xml", listed("url", "/story/1"))
    page = paper.listing("/latest", "/story/some-long-headline-2", more='<a rel="next" href="/latest?page=2">Next</a>')
    site = {"sitemaps": (paper.url("/index.xml"),), "listings": (page,)}
    tally = crawls.crawl(site, [paper.address]).tally
    assert tally.sources == 2
    assert tally.unread == 0
    assert tally.fetched == 2
    assert dict(tally.discovery_failed) == {"http 404": 1}
