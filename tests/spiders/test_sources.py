"""How a spider requests and paginates feeds, listings and sitemaps, including hostile ones."""

import json
from itertools import pairwise

import pytest

from aggregator.crawl.discovery.pagination import MAX_PAGES
from aggregator.crawl.discovery.sitemaps import MAX_BYTES, MAX_SITEMAPS
from tests.support.crawl_runner import CrawlRunner
from tests.support.exchange import XML, Exchange
from tests.support.hostile_routes import ROUTES
from tests.support.hostile_server import HostileServer
from tests.support.mock_site import MockResponse, MockSite


def test_a_failing_feed_is_counted_and_does_not_stop_the_next(runner: CrawlRunner, site: MockSite) -> None:
    feeds = (site.url("/missing"), site.add_feed("/feed", "/story/1"), site.url("/page"), "http://[broken/feed")
    site.put("/page", "<html><body>No feed</body></html>")
    result = runner.crawl({"feeds": feeds}, [site.address])
    assert result.paths == ["/story/1"]
    assert dict(result.counts.discovery_failed) == {"http 404": 1, "unreadable": 1, "bad address": 1}


def test_an_unreachable_site_is_a_failed_source(runner: CrawlRunner, site: MockSite) -> None:
    with MockSite() as offline_site:
        address = offline_site.address
    result = runner.crawl({"feeds": (f"http://{address}/feed",)}, [address], RETRY_TIMES=0, ROBOTSTXT_OBEY=False)
    assert dict(result.counts.discovery_failed) == {"refused": 1}


def test_new_feed_url_is_followed(runner: CrawlRunner, site: MockSite) -> None:
    feed = site.add_feed("/old.xml", "/story/1")
    new_feed_element = f"<itunes:new-feed-url>{site.url('/new.xml')}</itunes:new-feed-url></channel>"
    site.put("/old.xml", site.responses["/old.xml"].body.decode().replace("</channel>", new_feed_element))
    for story in ("/story/2", "/story/3"):
        site.add_feed("/new.xml", story)
        assert story in runner.crawl({"feeds": (feed,)}, [site.address]).paths


def test_an_old_date_shared_by_all_items_is_ignored(runner: CrawlRunner, site: MockSite) -> None:
    items = [{"url": site.add_story(f"/story/{n}"), "date_published": "2001-01-01T00:00:00Z"} for n in (1, 2)]
    site.put("/feed", json.dumps({"items": items}))
    result = runner.crawl({"feeds": (site.url("/feed"),)}, [site.address])
    assert sorted(result.paths) == ["/story/1", "/story/2"]
    assert [page.listed for page in result.pages] == [None, None]


def test_an_empty_response_to_a_conditional_request_is_retried_unconditionally(
    runner: CrawlRunner, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def feed(exchange: Exchange) -> None:
        items = "".join(f"<item><link>/story?{n}</link></item>" for n in range(exchange.number))
        is_conditional = "if-none-match" in exchange.headers
        await exchange.page(
            "" if is_conditional else f"<rss><channel>{items}</channel></rss>", headers=[("ETag", '"a"')]
        )

    monkeypatch.setitem(ROUTES, "/feed", feed)
    with HostileServer() as server:
        spec = {"feeds": (server.url("/feed"),)}
        assert [len(runner.crawl(spec, [server.address]).pages) for _ in range(2)] == [1, 2]


@pytest.mark.main_job
def test_listing_pagination_stops_at_a_page_without_new_stories(runner: CrawlRunner, site: MockSite) -> None:
    for n in (1, 2, 3, 4):
        path = "/news" if n == 1 else f"/news?page={n}"
        site.add_listing(path, f"/story/{n}", extra_html=f'<a href="/news?page={n + 1}">{n + 1}</a>')
    spec = {"listings": (site.url("/news"),)}
    assert len(runner.crawl(spec, [site.address]).pages) == 3
    assert not site.statuses("/news?page=4")
    site.requests.clear()
    site.add_listing("/news", "/story/5", extra_html='<a href="/news?page=2">2</a>')
    site.add_listing("/news?page=2", "/story/1", extra_html='<a href="/news?page=3">3</a>')
    assert runner.crawl(spec, [site.address]).paths == ["/story/5"]
    assert not site.statuses("/news?page=3")


def test_listing_pagination_resumes_after_a_failed_page(runner: CrawlRunner, site: MockSite) -> None:
    spec = {
        "listings": (site.add_listing("/news", "/story/1", extra_html='<a rel="next" href="/news?page=2">More</a>'),)
    }
    site.responses["/news?page=2"] = MockResponse(b"no", 403)
    assert runner.crawl(spec, [site.address]).paths == ["/story/1"]
    site.add_listing("/news?page=2", "/story/2")
    assert runner.crawl(spec, [site.address]).paths == ["/story/2"]


def test_a_site_can_override_the_listing_depth(runner: CrawlRunner, site: MockSite) -> None:
    for n in range(1, 9):
        site.add_listing(
            "/news" if n == 1 else f"/news?page={n}", f"/story/{n}", extra_html=f'<a href="/news?page={n + 1}">n</a>'
        )
    result = runner.crawl({"listings": (site.url("/news"),), "listing_depth": 5}, [site.address])
    assert len(result.pages) == 5


def test_an_endless_calendar_is_not_followed_forever(runner: CrawlRunner) -> None:
    with HostileServer() as server:
        spec = {"listings": (server.url("/calendar"),), "listing_depth": 50}
        result = runner.crawl(spec, [server.address])
        assert server.hits("/calendar") <= 2
        assert result.counts.discovered <= 50


def test_a_sitemap_loop_is_not_followed_forever(runner: CrawlRunner) -> None:
    with HostileServer() as server:
        runner.crawl({"sitemaps": (server.url("/sitemap/loop.xml"),)}, [server.address])
        assert 1 <= server.hits("/sitemap/loop.xml") <= 10


def test_tag_author_and_category_sitemaps_are_skipped(runner: CrawlRunner, site: MockSite) -> None:
    names = ("post_tag-sitemap.xml", "author-sitemap.xml", "category-sitemap2.xml", "post-sitemap.xml")
    children = "".join(f"<sitemap><loc>{site.url(f'/{name}')}</loc></sitemap>" for name in names)
    site.put("/index.xml", f"<sitemapindex>{children}</sitemapindex>")
    entries = f"<url><loc>{site.url(site.add_story('/story/1'))}</loc></url><url><loc>{site.url('/about/')}</loc></url>"
    site.put("/post-sitemap.xml", f"<urlset>{entries}</urlset>")
    result = runner.crawl({"sitemaps": (site.url("/index.xml"),)}, [site.address])
    assert [path for path, _ in site.requests if "sitemap" in path] == ["/post-sitemap.xml"]
    assert result.paths == ["/story/1"]


def test_only_both_ends_of_a_long_undated_index_are_requested(runner: CrawlRunner, site: MockSite) -> None:
    children = "".join(f"<sitemap><loc>{site.url(f'/map{n}.xml')}</loc></sitemap>" for n in range(30))
    site.put("/index.xml", f"<sitemapindex>{children}</sitemapindex>")
    for n in range(30):
        site.put(f"/map{n}.xml", "<urlset></urlset>")
    runner.crawl({"sitemaps": (site.url("/index.xml"),)}, [site.address])
    requested_paths = {path for path, _ in site.requests}
    assert {"/map0.xml", "/map29.xml"} <= requested_paths
    assert "/map15.xml" not in requested_paths
    assert len(requested_paths) <= 12


@pytest.mark.main_job
def test_an_empty_last_sitemap_does_not_hide_the_one_before_it(runner: CrawlRunner, site: MockSite) -> None:
    paths = [f"/map{n}.xml" for n in range(1, 15)]
    children = "".join(f"<sitemap><loc>{site.url(path)}</loc></sitemap>" for path in paths)
    site.put("/index.xml", f"<sitemapindex>{children}</sitemapindex>")
    for path in paths:
        site.put(path, "<urlset></urlset>")
    site.put("/map13.xml", f"<urlset><url><loc>{site.url(site.add_story('/story/1'))}</loc></url></urlset>")
    assert runner.crawl({"sitemaps": (site.url("/index.xml"),)}, [site.address]).paths == ["/story/1"]


def test_the_children_of_an_unchanged_index_are_requested_again(runner: CrawlRunner, site: MockSite) -> None:
    site.put("/index.xml", f"<sitemapindex><sitemap><loc>{site.url('/map.xml')}</loc></sitemap></sitemapindex>")
    for n in (1, 2):
        site.put("/map.xml", f"<urlset><url><loc>{site.url(site.add_story(f'/story/{n}'))}</loc></url></urlset>")
        assert runner.crawl({"sitemaps": (site.url("/index.xml"),)}, [site.address]).paths == [f"/story/{n}"]


def test_bad_children_do_not_stop_the_rest_of_an_index(runner: CrawlRunner, site: MockSite) -> None:
    """The index lists itself, a missing sitemap, and an old sitemap on another host, which has the story."""
    with MockSite() as other_site:
        other_site.put("/map.xml", f"<urlset><url><loc>{site.url(site.add_story('/story/1'))}</loc></url></urlset>")
        urls = (other_site.url("/map.xml"), site.url("/index.xml"), site.url("/gone.xml"))
        children = "".join(f"<sitemap><loc>{url}</loc><lastmod>2019-01-01</lastmod></sitemap>" for url in urls)
        site.put("/index.xml", f"<sitemapindex>{children}</sitemapindex>")
        result = runner.crawl({"sitemaps": (site.url("/index.xml"),)}, [site.address, other_site.address])
    assert result.paths == ["/story/1"]
    assert site.statuses("/index.xml") == [200]


@pytest.mark.main_job
def test_feed_pagination_continues_only_while_all_stories_are_new(runner: CrawlRunner, site: MockSite) -> None:
    for n in range(1, 6):
        entry = f'<entry><title>A</title><id>{n}</id><link href="{site.add_story(f"/story/{n}")}"/></entry>'
        next_link = f'<link rel="next" href="/feed?page={n + 1}"/>'
        site.put("/feed" if n == 1 else f"/feed?page={n}", f"<feed><title>A</title>{next_link}{entry}</feed>", False)
    spec = {"feeds": (site.url("/feed"),)}
    assert len(runner.crawl(spec, [site.address]).pages) == 3
    runner.crawl(spec, [site.address])
    assert site.statuses("/feed?page=2") == [200]


def test_a_feed_is_parsed_despite_status_404_and_a_feed_scheme(runner: CrawlRunner, site: MockSite) -> None:
    site.add_feed("/feed", "/story/1")
    site.responses["/feed"] = MockResponse(site.responses["/feed"].body, 404)
    assert runner.crawl({"feeds": (f"feed://{site.address}/feed",)}, [site.address]).paths == ["/story/1"]


def test_a_feed_is_requested_unconditionally_after_a_failure(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),)}
    valid_feed = site.responses["/feed"]
    for response, status in ((valid_feed, 200), (MockResponse(b"", 400), 400), (valid_feed, 200), (valid_feed, 304)):
        site.responses["/feed"] = response
        runner.crawl(spec, [site.address])
        assert site.statuses("/feed")[-1] == status


def test_a_412_response_is_retried_unconditionally(runner: CrawlRunner, monkeypatch: pytest.MonkeyPatch) -> None:
    async def handler(exchange: Exchange) -> None:
        if "if-none-match" in exchange.headers:
            await exchange.page("Precondition failed", 412)
        else:
            await exchange.page("<rss><channel></channel></rss>", content_type=XML, headers=[("ETag", '"1"')])

    monkeypatch.setitem(ROUTES, "/odd", handler)
    with HostileServer() as server:
        for hits in (1, 3):
            result = runner.crawl({"feeds": (server.url("/odd"),)}, [server.address])
            assert server.hits("/odd") == hits
            assert dict(result.counts.discovery_failed) == {}


def test_a_listing_without_a_story_is_a_failed_source(runner: CrawlRunner, site: MockSite) -> None:
    site.put("/news", "<html><body><a href='/about'>About</a><div id='app'></div></body></html>")
    result = runner.crawl({"listings": (site.url("/news"),)}, [site.address])
    assert dict(result.counts.discovery_failed) == {"no stories": 1}


def test_listing_links_are_found_in_embedded_json(runner: CrawlRunner, site: MockSite) -> None:
    data = '{"posts": [{"title": "A", "url": "' + site.add_story("/story/1") + '"}]}'
    site.put("/news", f"<html><body><script type='application/json'>{data}</script></body></html>")
    assert runner.crawl({"listings": (site.url("/news"),)}, [site.address]).paths == ["/story/1"]


def test_relative_links_are_resolved_against_the_feed_url(runner: CrawlRunner) -> None:
    with HostileServer() as server:
        result = runner.crawl({"feeds": (server.url("/feed/relative"),)}, [server.address])
        requested_paths = {request.path for request in server.requests()}
        assert {"/story/1", "/story/2", "/feed/story/3"} <= requested_paths
        assert result.counts.discovered == 3


@pytest.mark.parametrize(
    ("path", "reason"),
    [
        ("/feed/huge", "too large"),
        ("/bomb/sitemap.xml.gz", "unreadable"),
    ],
)
def test_a_hostile_source_is_a_counted_failure(runner: CrawlRunner, path: str, reason: str) -> None:
    kind = "sitemaps" if path.endswith("gz") else "feeds"
    with HostileServer() as server:
        result = runner.crawl({kind: (server.url(path),)}, [server.address])
    assert dict(result.counts.discovery_failed) == {reason: 1}
    assert result.counts.discovered == 0


@pytest.mark.parametrize("path", ["/feed/billion-laughs", "/feed/external-entity"])
def test_the_entities_that_a_feed_declares_are_neither_expanded_nor_fetched(runner: CrawlRunner, path: str) -> None:
    with HostileServer() as server:
        result = runner.crawl({"feeds": (server.url(path),)}, [server.address])
        assert server.hits("/entity") == 0
    (page,) = result.pages
    assert page.headline
    assert len(page.headline.title) < 10


def test_private_addresses_and_other_schemes_in_a_feed_are_not_followed(runner: CrawlRunner) -> None:
    with HostileServer() as server:
        result = runner.crawl({"feeds": (server.url("/feed/private"),)}, [server.address])
    assert result.counts.discovered == 0


def test_a_source_succeeds_although_a_child_sitemap_or_next_page_is_missing(
    runner: CrawlRunner, site: MockSite
) -> None:
    def make_sitemap(name: str, *paths: str) -> str:
        entries = "".join(f"<{name}><loc>{site.url(path)}</loc></{name}>" for path in paths)
        return f"<{name}set>{entries}</{name}set>" if name == "url" else f"<sitemapindex>{entries}</sitemapindex>"

    site.add_story("/story/1")
    site.put("/index.xml", make_sitemap("sitemap", "/gone.xml", "/here.xml"))
    site.put("/here.xml", make_sitemap("url", "/story/1"))
    page = site.add_listing(
        "/latest", "/story/some-long-headline-2", extra_html='<a rel="next" href="/latest?page=2">Next</a>'
    )
    spec = {"sitemaps": (site.url("/index.xml"),), "listings": (page,)}
    counts = runner.crawl(spec, [site.address]).counts
    assert counts.sources == 2
    assert counts.unread == 0
    assert counts.fetched == 2
    assert dict(counts.discovery_failed) == {"http 404": 1}


def test_the_number_of_sitemaps_in_one_crawl_is_limited(runner: CrawlRunner, site: MockSite) -> None:
    paths = [f"/sitemap-{number}.xml" for number in range(MAX_SITEMAPS + 2)]
    for number, path in enumerate(paths):
        site.put(path, f"<urlset><url><loc>{site.url(site.add_story(f'/story/{number}'))}</loc></url></urlset>")
    children = (
        f"<sitemap><loc>{site.url(path)}</loc><lastmod>2099-01-{day:02}</lastmod></sitemap>"
        for day, path in enumerate(paths, 1)
    )
    site.put("/sitemap.xml", f"<sitemapindex>{''.join(children)}</sitemapindex>")
    runner.crawl({"sitemaps": (site.url("/sitemap.xml"),)}, [site.address])
    assert len([path for path, _ in site.requests if "sitemap" in path]) == MAX_SITEMAPS


def test_a_sitemap_that_announces_too_many_bytes_is_refused(runner: CrawlRunner, site: MockSite) -> None:
    site.responses["/sitemap.xml"] = MockResponse(b"<urlset>", headers={"Content-Length": str(MAX_BYTES + 1)})
    result = runner.crawl({"sitemaps": (site.url("/sitemap.xml"),)}, [site.address])
    assert dict(result.counts.discovery_failed) == {"too large": 1}


def test_the_number_of_pages_of_one_story_is_limited(runner: CrawlRunner, site: MockSite) -> None:
    paths = ["/story/ferry/", *(f"/story/ferry/{number}/" for number in range(2, MAX_PAGES + 5))]
    for path, following in pairwise(paths):
        site.put(path, f'<article><p>The ferry is late.</p></article><a rel="next" href="{following}">Next</a>')
    runner.crawl({"feeds": (site.add_feed("/feed", paths[0]),)}, [site.address])
    assert [path for path, _ in site.requests if path in paths] == paths[: 1 + MAX_PAGES]


def test_the_setting_limits_the_pages_of_a_listing(runner: CrawlRunner, site: MockSite) -> None:
    for number in range(1, 5):
        following = f'<a href="/news?page={number + 1}">Next</a>'
        site.add_listing("/news" if number == 1 else f"/news?page={number}", f"/story/{number}", extra_html=following)
    assert len(runner.crawl({"listings": (site.url("/news"),)}, [site.address], LISTING_DEPTH=2).pages) == 2


def test_a_sidebar_of_recent_posts_does_not_end_a_listing(runner: CrawlRunner, site: MockSite) -> None:
    def publish(*recent: str) -> None:
        for number in (1, 2, 3):
            path = "/news" if number == 1 else f"/news?page={number}"
            site.add_listing(path, f"/story/{number}", *recent, extra_html=f'<a href="?page={number + 1}">Next</a>')

    spec = {"listings": (site.url("/news"),)}
    publish("/story/1", "/story/2")
    assert len(runner.crawl(spec, [site.address]).pages) == 3
    site.requests.clear()
    publish("/story/4", "/story/1")
    assert runner.crawl(spec, [site.address]).paths == ["/story/4"]
    assert not site.statuses("/news?page=3")


def test_a_home_page_leads_to_the_list_of_all_posts(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"listings": (site.add_listing("/", "/story/1", extra_html='<a href="/blog">All Posts →</a>'),)}
    site.add_listing("/blog", "/story/1", "/story/2", extra_html='<a href="/blog/page/2">Next</a>')
    site.add_listing("/blog/page/2", "/story/3")
    assert len(runner.crawl(spec, [site.address]).pages) == 3
    site.requests.clear()
    runner.crawl(spec, [site.address])
    assert [path for path, _ in site.requests if path != "/robots.txt"] == ["/", "/blog"]


def crawl_home_page(runner: CrawlRunner, site: MockSite, *stories: int, link: str = "", **settings) -> dict[int, bool]:
    """Return the numbers of the stories that were fetched, each with whether it counts as an old post."""
    home = site.add_listing("/", *(f"/story/{number}" for number in stories), extra_html=link)
    pages = runner.crawl({"listings": (home,)}, [site.address], **settings).pages
    return {int(page.url.rpartition("/")[2]): page.is_backfill for page in pages}


ARCHIVE_LINK = '<a href="/blog">Archive</a>'


@pytest.mark.parametrize(
    ("home", "archive", "expected"),
    [
        ((5, 6), (5, 6, 2, 1), {2: True, 1: True}),
        ((8, 6), (8, 7, 6, 5, 2), {8: False, 7: False, 2: True}),
        ((6, 9), (6, 9, 8, 7), {9: False, 8: False, 7: False}),  # 6 is pinned
        ((6, 5), (1, 5, 6, 7), {1: False, 7: False}),  # the oldest comes first
        ((9, 8), (9, 8, 7), {9: False, 8: False, 7: False}),
    ],
)
def test_posts_below_the_last_known_one_are_old_when_an_archive_is_first_read(runner, site, home, archive, expected):
    crawl_home_page(runner, site, 6, 5)
    site.add_listing("/blog", *(f"/story/{number}" for number in archive))
    assert crawl_home_page(runner, site, *home, link=ARCHIVE_LINK) == expected


def test_a_post_that_is_added_to_a_known_archive_is_news_wherever_it_stands(runner, site):
    site.add_listing("/blog", "/story/6", "/story/5")
    assert crawl_home_page(runner, site, 6, link=ARCHIVE_LINK) == {6: False, 5: False}
    site.add_listing("/blog", "/story/6", "/story/5", "/story/7")
    assert crawl_home_page(runner, site, 6, link=ARCHIVE_LINK) == {7: False}


def test_old_posts_wait_for_the_news_and_stay_old_until_a_later_crawl(runner, site):
    crawl_home_page(runner, site, 6)
    site.add_listing("/blog", "/story/7", "/story/6", "/story/2", extra_html='<a href="/blog/page/2">Next</a>')
    site.add_listing("/blog/page/2", "/story/1")
    assert crawl_home_page(runner, site, 7, 6, link=ARCHIVE_LINK, MAX_STORIES_PER_CRAWL=1) == {7: False}
    assert crawl_home_page(runner, site, 7, 6, link=ARCHIVE_LINK) == {2: True, 1: True}


def test_feeds_that_differ_by_source_do_not_share_their_validators(
    runner: CrawlRunner, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def feed(exchange: Exchange) -> None:
        if "if-none-match" in exchange.headers:
            await exchange.page("", 304)
        else:
            item = f"<item><link>/story?{exchange.number}</link></item>"
            await exchange.page(f"<rss><channel>{item}</channel></rss>", headers=[("ETag", '"a"')])

    monkeypatch.setitem(ROUTES, "/feed", feed)
    with HostileServer() as server:
        for desk in ("royals", "music"):
            assert len(runner.crawl({"feeds": (server.url(f"/feed?source={desk}"),)}, [server.address]).pages) == 1
