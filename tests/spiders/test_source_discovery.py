"""Automatic discovery of sources, when a configured source fails, a feed has a gap, or a site has moved."""

from datetime import UTC, datetime, timedelta
from email.utils import format_datetime

import pytest

from aggregator.crawl.discovery.site import Source
from aggregator.crawl.discovery.state import DiscoveryState
from aggregator.index import open_index
from tests.support.crawl_runner import CrawlRunner
from tests.support.mock_site import MockResponse, MockSite

NOW = datetime.now(UTC)


def add_sitemap(site: MockSite, path: str, *links: str) -> str:
    """Add a sitemap and its stories, all recently modified. Return its URL."""
    entries = "".join(f"<url><loc>{site.url(link)}</loc><lastmod>{NOW.isoformat()}</lastmod></url>" for link in links)
    site.put(path, f"<urlset>{entries}</urlset>")
    for link in links:
        site.add_story(link)
    return site.url(path)


def age_state(runner: CrawlRunner, *feeds: str) -> None:
    """Rewrite the discovery state as if the last crawl had been two days ago."""
    index = open_index(runner.index)
    state = DiscoveryState.load(index, "site", [Source("feed", url) for url in feeds])
    two_days_ago = NOW - timedelta(days=2)
    DiscoveryState(
        state.spec,
        state.found,
        two_days_ago,
        state.worked and two_days_ago,
        state.sought and two_days_ago,
        seen=state.seen,
    ).save(index, "site")
    index.close()


def test_a_dead_feed_is_replaced_by_the_feed_that_the_home_page_declares(runner: CrawlRunner, site: MockSite) -> None:
    site.put("/", '<html><head><link rel="alternate" type="application/rss+xml" href="/new.xml"></head></html>')
    site.add_feed("/new.xml", "/story/1")
    dead_feed = site.url("/old.xml")
    result = runner.crawl({"feeds": (dead_feed,)}, [site.address])
    assert result.paths == ["/story/1"]
    assert not result.counts.is_failed
    site.add_feed("/new.xml", "/story/2")
    assert runner.crawl({"feeds": (dead_feed,)}, [site.address]).paths == ["/story/2"]
    assert site.statuses("/") == [200]
    assert site.statuses("/old.xml") == [404]  # the replacement was stored
    age_state(runner, dead_feed)
    site.responses["/new.xml"] = MockResponse(b"", 410)
    site.add_feed("/old.xml", "/story/3")
    assert runner.crawl({"feeds": (dead_feed,)}, [site.address]).paths == ["/story/3"]


def test_a_feed_url_that_returns_html_leads_to_the_feed_that_the_page_declares(
    runner: CrawlRunner, site: MockSite
) -> None:
    site.put("/feeds", '<link rel="alternate" type="application/rss+xml" href="/all/gossip.xml"><p>Our feeds</p>')
    site.add_feed("/all/gossip.xml", "/story/1")
    assert runner.crawl({"feeds": (site.url("/feeds"),)}, [site.address]).paths == ["/story/1"]


def test_the_default_feed_url_is_tried_if_the_home_page_is_blocked(runner: CrawlRunner, site: MockSite) -> None:
    site.responses["/"] = MockResponse(b"Forbidden", 403)
    site.add_feed("/feed/", "/story/1")
    assert runner.crawl({"home": site.url("/")}, [site.address]).paths == ["/story/1"]


@pytest.mark.main_job
def test_a_site_with_only_a_home_url_finds_its_news_sitemap_in_robots_txt(runner: CrawlRunner, site: MockSite) -> None:
    site.put("/robots.txt", f"Sitemap: {site.url('/pages.xml')}\nSitemap: {site.url('/news-map.xml')}")
    add_sitemap(site, "/news-map.xml", "/story/1")
    site.add_listing("/", "/story/2")
    assert runner.crawl({"home": site.url("/")}, [site.address]).paths == ["/story/1"]
    assert not site.statuses("/pages.xml")


def test_without_feed_and_sitemap_the_home_page_is_the_listing(runner: CrawlRunner, site: MockSite) -> None:
    site.add_listing("/", "/story/1", "/story/2", "/story/3")
    assert len(runner.crawl({"home": site.url("/")}, [site.address]).pages) == 3


def test_discovery_runs_at_most_once_a_day(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.url("/gone"),)}
    assert runner.crawl(spec, [site.address]).counts.is_failed
    request_count = len(site.statuses("/"))
    runner.crawl(spec, [site.address])
    assert len(site.statuses("/")) == request_count
    age_state(runner, site.url("/gone"))
    runner.crawl(spec, [site.address])
    assert len(site.statuses("/")) == request_count + 1


@pytest.mark.main_job
def test_a_gap_in_a_feed_is_filled_from_the_sitemap(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1", "/story/2"),)}
    first = runner.crawl(spec, [site.address])
    site.put("/robots.txt", f"Sitemap: {site.url('/news-map.xml')}")
    add_sitemap(site, "/news-map.xml", *(f"/story/{n}" for n in range(3, 9)))
    site.add_feed("/feed", "/story/7", "/story/8")
    result = runner.crawl(spec, [site.address])
    assert sorted(result.paths) == [f"/story/{n}" for n in range(3, 9)]
    assert first.counts.pause_s is None
    assert result.counts.pause_s is not None
    site.add_feed("/feed", "/story/8", "/story/9")
    assert runner.crawl(spec, [site.address]).paths == ["/story/9"]
    assert site.statuses("/news-map.xml") == [200]


def test_a_moved_site_is_followed_without_fetching_its_stories_again(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),)}
    runner.crawl(spec, [site.address])
    with MockSite() as new_site:
        for path in ("/feed", "/story/1", "/story/2"):
            site.responses[path] = MockResponse(b"", 301, {"Location": new_site.url(path)}, has_validators=False)
        new_site.add_feed("/feed", new_site.url("/story/1"), new_site.url("/story/2"))
        new_site.add_story("/story/1")
        new_site.add_story("/story/2")
        result = runner.crawl(spec, [site.address, new_site.address])
        assert [page.url for page in result.pages] == [new_site.url("/story/2")]
        assert dict(result.counts.failed) == {}


def test_a_complete_feed_is_parsed_despite_status_202_203_or_206(runner: CrawlRunner, site: MockSite) -> None:
    date = format_datetime(NOW)
    for status in (202, 203, 206):
        text = f"<rss><channel><item><link>/story/{status}</link><pubDate>{date}</pubDate></item></channel></rss>"
        site.responses[f"/{status}"] = MockResponse(text.encode(), status)
        site.add_story(f"/story/{status}")
    result = runner.crawl({"feeds": tuple(site.url(f"/{status}") for status in (202, 203, 206))}, [site.address])
    assert len(result.pages) == 3


def test_a_story_with_status_202_is_scheduled_for_a_retry(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),)}
    site.responses["/story/1"] = MockResponse(b"<html><body>One moment</body></html>", 202)
    result = runner.crawl(spec, [site.address])
    assert result.pages == []
    assert dict(result.counts.failed) == {"http 202": 1}
    (record,) = runner.get_records(site.url("/story/1"))
    assert record is not None
    assert record.next_due is not None


def test_no_other_source_is_sought_while_one_feed_works(runner: CrawlRunner, site: MockSite) -> None:
    feeds = (site.url("/missing"), site.add_feed("/news.xml", "/story/1"))
    result = runner.crawl({"feeds": feeds}, [site.address])
    assert result.counts.unread == 1
    assert site.statuses("/") == []


@pytest.mark.main_job
def test_the_urls_that_are_only_tried_do_not_count_as_failed_sources(runner: CrawlRunner, site: MockSite) -> None:
    result = runner.crawl({"feeds": (site.url("/gone"),)}, [site.address])
    assert site.statuses("/") == [404]
    assert dict(result.counts.discovery_failed) == {"http 404": 1}


@pytest.mark.main_job
def test_a_feed_of_the_same_section_is_tried_before_that_of_the_whole_site(runner: CrawlRunner, site: MockSite) -> None:
    feeds = site.add_feed("/feed", "/showbiz/story/1"), site.add_feed("/showbiz/feed", "/story/2")
    site.put("/", "".join(f'<link rel="alternate" type="application/rss+xml" href="{feed}">' for feed in feeds))
    assert runner.crawl({"feeds": (site.url("/showbiz/rss"),)}, [site.address]).paths == ["/story/2"]


def test_a_site_is_followed_if_only_its_home_page_shows_that_it_has_moved(runner: CrawlRunner, site: MockSite) -> None:
    with MockSite() as new_site:
        new_home = new_site.add_listing("/", "/story/1", "/story/2", "/story/3")
        site.responses["/"] = MockResponse(b"", 301, {"Location": new_home}, has_validators=False)
        result = runner.crawl({"feeds": (site.url("/feed"),)}, [site.address, new_site.address])
    assert sorted(result.paths) == ["/story/1", "/story/2", "/story/3"]
