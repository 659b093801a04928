"""`NewsSpider`, the base class of all sites, crawling mock sites on loopback."""

import random
from concurrent.futures.process import BrokenProcessPool
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from scrapy.settings import Settings

from aggregator.demo.outlets import DemoOutlets
from aggregator.demo.spiders.dispatch import Dispatch
from aggregator.demo.spiders.farandula import Farandula
from aggregator.demo.spiders.glimmer import Glimmer
from aggregator.demo.spiders.scoopster import Scoopster
from aggregator.errors import IndexUnavailable
from aggregator.model import PageRecord
from aggregator.pipeline.stats.site_status import site_status
from aggregator.spiders.base import MAX_QUEUED_REQUESTS, NewsSpider
from tests.support.crawl_runner import CrawlRunner
from tests.support.forbidden_targets import FORBIDDEN_PORT
from tests.support.invented_events import make_events
from tests.support.mock_site import MockResponse, MockSite
from tests.support.reactor_process import start_reactor_process

NOW = datetime.now(UTC)  # the crawls use the real clock, so comparisons allow for a large margin
HOUR = timedelta(hours=1)


def get_record(runner: CrawlRunner, url: str) -> PageRecord:
    """Return the page log's record of a URL. Fail if there is none."""
    (record,) = runner.get_records(url)
    assert record is not None
    return record


def make_due(runner: CrawlRunner, *urls: str) -> None:
    """Make pages due for a recheck."""
    runner.put_records(
        *(replace(get_record(runner, url), next_due=NOW - HOUR, checked=datetime.now(UTC)) for url in urls)
    )


@pytest.mark.main_job
def test_stories_linked_from_a_feed_reach_the_pipeline(runner: CrawlRunner, site: MockSite) -> None:
    feed = site.add_feed("/feed", "/story/1", "/story/2?utm_source=rss#top")
    result = runner.crawl({"feeds": (feed,)}, [site.address])
    assert sorted(result.paths) == ["/story/1", "/story/2"]
    page = next(page for page in result.pages if page.url == site.url("/story/1"))
    assert page.site == "site"
    assert page.status == 200
    assert page.requested == site.url("/story/1")
    assert page.headers["etag"] == site.responses["/story/1"].etag
    assert result.counts.discovered == 2
    assert result.counts.fetched == 2
    assert result.counts.dropped["empty"] == 2
    assert not result.counts.unasked


@pytest.mark.slow
def test_each_story_of_a_feed_longer_than_the_queue_is_fetched_once(runner: CrawlRunner, site: MockSite) -> None:
    stories = [f"/story/{number}" for number in range(2 * MAX_QUEUED_REQUESTS + 1)]
    feed = site.add_feed("/feed", *stories)
    result = runner.crawl({"feeds": (feed,)}, [site.address], MAX_STORIES_PER_CRAWL=len(stories))
    assert sorted(result.paths) == sorted(stories)


def test_an_immediate_second_crawl_requests_no_stories(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1", "/story/2"),)}
    runner.crawl(spec, [site.address])
    site.requests.clear()
    result = runner.crawl(spec, [site.address])
    assert [path for path, _ in site.requests if path.startswith("/story")] == []
    assert site.statuses("/feed") == [304]
    assert result.pages == []
    assert site_status(result.counts) == "works"


@pytest.mark.main_job
def test_only_the_new_story_of_a_changed_feed_is_fetched(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1", "/story/2"),)}
    runner.crawl(spec, [site.address])
    site.add_feed("/feed", "/story/3", "/story/1", "/story/2")
    result = runner.crawl(spec, [site.address])
    assert result.paths == ["/story/3"]
    assert result.counts.discovered == 3
    assert result.counts.not_due == 2
    assert result.counts.fetched == 1


@pytest.mark.main_job
def test_a_due_story_is_requested_conditionally_and_counted_as_unchanged(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),)}
    runner.crawl(spec, [site.address])
    make_due(runner, site.url("/story/1"))
    result = runner.crawl(spec, [site.address])
    assert site.statuses("/story/1") == [200, 304]
    assert result.counts.fetched == 1
    assert result.counts.unchanged == 1
    assert result.pages == []
    record = get_record(runner, site.url("/story/1"))
    assert record.outcome == "unchanged"
    assert record.next_due is None or record.next_due > NOW


def test_a_due_story_that_changed_reaches_the_pipeline_again(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),)}
    runner.crawl(spec, [site.address])
    make_due(runner, site.url("/story/1"))
    site.add_story("/story/1", "Nova Vale came back.")
    result = runner.crawl(spec, [site.address])
    (page,) = result.pages
    assert b"came back" in page.body


@pytest.mark.main_job
def test_a_due_story_is_rechecked_after_it_left_the_feed(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),)}
    runner.crawl(spec, [site.address])
    make_due(runner, site.url("/story/1"))
    site.add_feed("/feed", "/story/2")
    result = runner.crawl(spec, [site.address])
    assert site.statuses("/story/1") == [200, 304]
    assert result.counts.discovered == 2
    assert result.counts.fetched == 2


@pytest.mark.main_job
def test_a_story_is_requested_at_its_listed_url_and_logged_under_its_canonical_url(
    runner: CrawlRunner, site: MockSite
) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1/?b=2&a=1", "/story/1?a=1&b=2&utm_source=rss"),)}
    result = runner.crawl(spec, [site.address])
    assert result.paths == ["/story/1/?b=2&a=1"]
    assert get_record(runner, site.url("/story/1?a=1&b=2")).address == site.url("/story/1/?b=2&a=1")


@pytest.mark.main_job
def test_a_page_is_marked_dead_after_the_second_410(runner: CrawlRunner, site: MockSite) -> None:
    site.responses["/story/1"] = MockResponse(b"gone", 410)
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),)}
    first = runner.crawl(spec, [site.address])
    assert dict(first.counts.failed) == {"http 410": 1}
    assert get_record(runner, site.url("/story/1")).dead is None
    make_due(runner, site.url("/story/1"))
    runner.crawl(spec, [site.address])
    assert get_record(runner, site.url("/story/1")).dead == "http 410"
    site.requests.clear()
    site.add_feed("/feed", "/story/1", "/story/2")
    third = runner.crawl(spec, [site.address])
    assert not site.statuses("/story/1")
    assert third.counts.discovered == 2
    assert third.counts.not_due == 1


def test_a_404_for_a_stored_story_reaches_the_pipeline(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),)}
    runner.crawl(spec, [site.address])
    url = site.url("/story/1")
    runner.put_records(replace(get_record(runner, url), next_due=NOW - HOUR, story="s", outcome="new"))
    site.responses["/story/1"] = MockResponse(b"lost", 404)
    result = runner.crawl(spec, [site.address])
    assert [(page.status, page.body) for page in result.pages] == [(404, b"lost")]
    assert result.counts.fetched == 1
    assert result.counts.failed == {}
    assert result.counts.pending == 0
    record = get_record(runner, url)
    assert record.outcome == "gone"
    assert record.failures == 1
    assert record.dead is None
    assert record.next_due is not None
    assert record.next_due > NOW + HOUR * 0.9


def test_a_removed_story_is_rechecked_unconditionally(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),)}
    runner.crawl(spec, [site.address])
    url = site.url("/story/1")
    runner.put_records(replace(get_record(runner, url), next_due=NOW - HOUR, story="s", outcome="gone", failures=1))
    assert [page.status for page in runner.crawl(spec, [site.address]).pages] == [200]
    assert site.statuses("/story/1") == [200, 200]
    assert get_record(runner, url).failures == 0


@pytest.mark.main_job
def test_a_failed_page_is_counted_and_scheduled_for_a_retry(runner: CrawlRunner, site: MockSite) -> None:
    site.responses["/story/1"] = MockResponse(b"no", 400)
    result = runner.crawl({"feeds": (site.add_feed("/feed", "/story/1", "/story/2"),)}, [site.address])
    assert dict(result.counts.failed) == {"http 400": 1}
    assert result.paths == ["/story/2"]
    record = get_record(runner, site.url("/story/1"))
    assert record.failures == 1
    assert record.next_due is not None
    assert record.next_due > NOW


@pytest.mark.main_job
def test_the_newest_stories_come_first_and_the_rest_is_left_for_the_next_crawl(
    runner: CrawlRunner, site: MockSite
) -> None:
    modified = {n: (NOW - timedelta(days=n)).isoformat() for n in (1, 2, 3, 4)}
    entries = "".join(
        f"<url><loc>{site.url(f'/story/{n}')}</loc><lastmod>{modified[n]}</lastmod></url>" for n in (3, 1, 4, 2)
    )
    site.put("/map.xml", f'<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">{entries}</urlset>')
    for n in modified:
        site.add_story(f"/story/{n}")
    spec = {"sitemaps": (site.url("/map.xml"),)}
    limits: dict[str, Any] = {"MAX_STORIES_PER_CRAWL": 2, "CONCURRENT_REQUESTS_PER_DOMAIN": 1}
    first = runner.crawl(spec, [site.address], **limits)
    assert sorted(first.paths) == ["/story/1", "/story/2"]  # responses are processed concurrently
    assert first.counts.discovered == 4
    assert first.counts.skipped == 2
    second = runner.crawl(spec, [site.address], **limits)
    assert site.statuses("/map.xml") == [200, 304]
    assert sorted(second.paths) == ["/story/3", "/story/4"]
    requested = [path for path, _ in site.requests if path.startswith("/story/")]
    assert requested == ["/story/1", "/story/2", "/story/3", "/story/4"]


@pytest.mark.main_job
def test_a_sitemap_lastmod_is_not_used_as_the_publication_date(runner: CrawlRunner, site: MockSite) -> None:
    entry = f"<url><loc>{site.url(site.add_story('/story/1'))}</loc><lastmod>{NOW.isoformat()}</lastmod></url>"
    site.put("/map.xml", f'<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">{entry}</urlset>')
    assert runner.crawl({"sitemaps": (site.url("/map.xml"),)}, [site.address]).paths == ["/story/1"]
    assert get_record(runner, site.url("/story/1")).listed is None


@pytest.mark.main_job
def test_a_story_older_than_the_age_limit_is_skipped(runner: CrawlRunner, site: MockSite) -> None:
    old = (NOW - timedelta(days=40)).isoformat()
    site.put("/feed", f'{{"items": [{{"url": "{site.add_story("/story/1")}", "date_published": "{old}"}}]}}')
    assert runner.crawl({"feeds": (site.url("/feed"),)}, [site.address]).counts.discovered == 0


@pytest.mark.main_job
def test_a_story_of_another_site_is_neither_followed_nor_counted(runner: CrawlRunner, site: MockSite) -> None:
    with MockSite() as other_site:
        other_site.add_story("/story/1")
        feed = site.add_feed("/feed", other_site.url("/story/1"), "/story/2")
        result = runner.crawl({"feeds": (feed,)}, [site.address, other_site.address])
        assert result.paths == ["/story/2"]
        assert result.counts.discovered == 1
        assert other_site.requests == []


def test_a_feed_with_only_off_site_links_is_a_failed_source(runner: CrawlRunner, site: MockSite) -> None:
    result = runner.crawl(
        {"feeds": (site.add_feed("/feed", f"http://127.0.0.1:{FORBIDDEN_PORT}/story/1"),)}, [site.address]
    )
    assert dict(result.counts.discovery_failed) == {"off site": 1}
    assert "/feed" in result.warnings[-1]


def test_a_story_on_another_port_is_followed_if_allowed_domains_has_the_host(
    runner: CrawlRunner, site: MockSite
) -> None:
    with MockSite() as other_site:
        other_site.add_story("/story/1")
        spec = {"feeds": (site.add_feed("/feed", other_site.url("/story/1")),), "allowed_domains": ("127.0.0.1",)}
        assert runner.crawl(spec, [site.address, other_site.address]).paths == ["/story/1"]


def test_a_feed_may_be_on_another_host_than_its_stories(runner: CrawlRunner, site: MockSite) -> None:
    with MockSite() as other_site:
        other_site.add_story("/story/1")
        spec = {
            "feeds": (site.add_feed("/feed", other_site.url("/story/1")),),
            "allowed_domains": (other_site.address,),
        }
        assert runner.crawl(spec, [site.address, other_site.address]).paths == ["/story/1"]


@pytest.mark.main_job
def test_a_redirect_to_another_site_is_a_failure(runner: CrawlRunner, site: MockSite) -> None:
    with MockSite() as other_site:
        other_site.add_story("/story/1", " ".join(make_events(random.Random(1))[0].make_paragraphs(random.Random(1))))
        site.responses["/story/1"] = MockResponse(b"", 302, {"Location": other_site.url("/story/1")})
        result = runner.crawl({"feeds": (site.add_feed("/feed", "/story/1"),)}, [site.address, other_site.address])
    assert result.pages == []
    assert dict(result.counts.failed) == {"off site": 1}
    assert get_record(runner, site.url("/story/1")).failures == 1


def test_a_redirect_to_another_edition_gives_a_headline_story(runner: CrawlRunner, site: MockSite) -> None:
    path = "/news/nova-vale-leaves-the-island"
    with MockSite() as edition:
        edition.add_story(f"/uk{path}", " ".join(make_events(random.Random(1))[0].make_paragraphs(random.Random(1))))
        site.responses[path] = MockResponse(b"", 302, {"Location": edition.url(f"/uk{path}")})
        (page,) = runner.crawl({"feeds": (site.add_feed("/feed", path),)}, [site.address, edition.address]).pages
    assert page.url == site.url(path)
    assert page.body == b""
    assert page.headline
    assert page.headline.title == "A story"


def test_a_page_that_reaches_max_failures_gives_a_headline_story(runner: CrawlRunner, site: MockSite) -> None:
    site.responses["/story/1"] = MockResponse(b"no", 500)
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),)}
    assert runner.crawl(spec, [site.address], MAX_FAILURES=2).pages == []
    make_due(runner, site.url("/story/1"))
    (page,) = runner.crawl(spec, [site.address], MAX_FAILURES=2).pages
    assert page.url == site.url("/story/1")
    assert page.body == b""
    assert page.headline
    assert page.headline.title == "A story"


def test_a_dead_page_is_retried_once_a_day_while_a_feed_lists_it(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),)}
    runner.put_records(PageRecord(site.url("/story/1"), "site", NOW - 50 * HOUR, NOW - 25 * HOUR, dead="http 404"))
    site.responses["/story/1"] = MockResponse(b"not yet", 404)
    runner.crawl(spec, [site.address])
    runner.crawl(spec, [site.address])
    assert site.statuses("/story/1") == [404]


@pytest.mark.main_job
def test_failures_are_not_recorded_for_pages_while_the_whole_site_is_down(runner: CrawlRunner, site: MockSite) -> None:
    with MockSite() as offline_site:
        spec = {"feeds": (offline_site.url("/feed"),)}
        url = offline_site.url("/story/1")
    runner.put_records(PageRecord(url, "site", NOW - HOUR, next_due=NOW - HOUR))
    result = runner.crawl(spec, [offline_site.address], RETRY_TIMES=0, ROBOTSTXT_OBEY=False)
    assert dict(result.counts.failed) == {"refused": 1}
    assert get_record(runner, url).failures == 0


def test_a_redirect_within_the_site_records_the_requested_url(runner: CrawlRunner, site: MockSite) -> None:
    site.responses["/story/1"] = MockResponse(b"", 301, {"Location": site.add_story("/story/1-moved")})
    (page,) = runner.crawl({"feeds": (site.add_feed("/feed", "/story/1"),)}, [site.address]).pages
    assert page.url == site.url("/story/1-moved")
    assert page.requested == site.url("/story/1")
    assert get_record(runner, site.url("/story/1")).outcome == "empty"


@pytest.mark.slow
def test_a_crawl_that_is_killed_loses_no_link_although_the_feed_is_unchanged(
    runner: CrawlRunner, site: MockSite
) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1", "/story/2", "/story/3"),)}
    with start_reactor_process() as process, pytest.raises(BrokenProcessPool):
        CrawlRunner(runner.folder, process).crawl(
            spec, [site.address], ITEM_PIPELINES={"tests.support.crawl_runner.KillProcess": 100}
        )
    result = runner.crawl(spec, [site.address])
    assert site.statuses("/feed") == [200, 304]
    assert sorted(result.paths) == ["/story/1", "/story/2", "/story/3"]


def test_failures_are_not_recorded_for_pages_while_their_host_is_skipped(runner: CrawlRunner, site: MockSite) -> None:
    site.responses["/story/1"] = MockResponse(b"later", 429, {"Retry-After": "86400"})
    feed = site.add_feed("/feed", "/story/1", "/story/2")
    result = runner.crawl({"feeds": (feed,)}, [site.address], CONCURRENT_REQUESTS_PER_DOMAIN=1)
    assert dict(result.counts.failed) == {"http 429": 1, "left alone": 1}
    records = [get_record(runner, site.url(path)) for path in ("/story/1", "/story/2")]
    assert [(record.failures, record.checked) for record in records] == [(0, None), (0, None)]


@pytest.mark.main_job
def test_only_the_sections_allowed_and_not_denied_are_followed(runner: CrawlRunner, site: MockSite) -> None:
    links = ("/showbiz/story-1", "/sport/story-2", "/showbiz/quiz-3", "/showbiz/other")
    spec = {
        "feeds": (site.add_feed("/feed", *links),),
        "sections": ("showbiz",),
        "allow": (r"-\d$",),
        "deny": ("quiz",),
    }
    assert runner.crawl(spec, [site.address]).paths == ["/showbiz/story-1"]


@pytest.mark.main_job
def test_an_unavailable_index_stops_the_crawl_with_an_error(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),)}
    result = runner.crawl(spec | {"start": _start_with_failing_index}, [site.address])
    assert "the index is away" in str(result.error)
    assert result.pages == []


async def _start_with_failing_index(spider: NewsSpider):  # type: ignore[no-untyped-def]
    async def due(site: str, limit: int) -> None:
        raise IndexUnavailable("the index is away; try again later")

    spider.run.due = due  # type: ignore[method-assign,assignment]
    async for request in NewsSpider.start(spider):
        yield request


@pytest.mark.parametrize(
    ("spider", "stories"),
    [(Glimmer, 14), (Dispatch, 17), (Scoopster, 15), (Farandula, 8)],
    ids=["glimmer", "dispatch", "scoopster", "farandula"],
)
@pytest.mark.slow
def test_a_demo_spider_finds_all_stories_and_does_not_fetch_them_again(
    runner: CrawlRunner, spider: type[NewsSpider], stories: int
) -> None:
    with DemoOutlets() as outlets:
        address = outlets.addresses[spider.name]
        first = runner.crawl(spider, [address], address)
        assert len(first.pages) == stories
        assert first.warnings == []
        request_count = len(outlets.requests(spider.name))
        second = runner.crawl(spider, [address], address)
        new_requests = outlets.requests(spider.name)[request_count:]
        assert second.pages == []
        assert not {request.path for request in new_requests} & set(first.paths)


def test_crawling_a_closed_site_makes_no_requests(runner: CrawlRunner, site: MockSite) -> None:
    spec = {"feeds": (site.add_feed("/feed", "/story/1"),), "closed_since": "2025-06"}
    result = runner.crawl(spec, [site.address])
    assert site.requests == []
    assert result.counts.skip_reason == "site has published nothing since 2025-06"
    assert not result.counts.is_failed


def test_accept_language_is_the_language_of_the_site() -> None:
    settings = Settings()
    type("Site", (NewsSpider,), {"name": "site", "language": "fr"}).update_settings(settings)
    assert settings["DEFAULT_REQUEST_HEADERS"]["Accept-Language"] == "fr"


@pytest.mark.main_job
def test_the_stories_of_the_last_weeks_are_requested_newest_first(runner: CrawlRunner, site: MockSite) -> None:
    dates = {site.add_story(f"/story/{days}"): (NOW - timedelta(days=days)).isoformat() for days in range(1, 13)}
    entries = "".join(f"<url><loc>{site.url(path)}</loc><lastmod>{at}</lastmod></url>" for path, at in dates.items())
    site.put("/map.xml", f"<urlset>{entries}</urlset>")
    runner.crawl({"sitemaps": (site.url("/map.xml"),)}, [site.address], CONCURRENT_REQUESTS=1)
    assert [path for path, _ in site.requests if path in dates] == list(dates)
