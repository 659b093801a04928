"""A Crawl-delay above CRAWL_DELAY_MAX_S is obeyed, and keeps nothing else waiting."""

import asyncio
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from aggregator.crawl.discovery.state import DiscoveryState
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.fetch import host_pauses
from aggregator.fetch.failures import OutOfTime
from aggregator.fetch.pictures import PictureCache
from aggregator.fetch.throttle import HostThrottle
from aggregator.index import open_index
from aggregator.index.poll_history import DISCOVERY_KIND
from aggregator.model import HEADLINE
from aggregator.serialization import from_dict
from tests.support.mock_site import MockResponse, MockSite
from tests.support.project import Project

ARTICLE_TAGS = (
    '<meta property="og:type" content="article"><meta property="article:published_time" content="2026-11-20T12:00:00Z">'
)
TEXT = (
    "Nova Vale left the island on Monday, after a week of rehearsals in the old harbour hall. She took the morning "
    "ferry with her band, and told the crew that the new songs were nearly ready. The tour begins in May, and ends "
    "with two concerts in the town where she grew up. Tickets will go on sale at the end of next week."
)


def test_requests_keep_the_delay_until_the_next_would_be_too_late() -> None:
    starts = []
    now_s = 0.0

    async def sleep(time_s: float) -> None:
        nonlocal now_s
        now_s += time_s

    async def request_without_end() -> None:
        throttle = HostThrottle("news.example:80", 2, 100, lambda: False, lambda: now_s, sleep)
        throttle.delay_s = 120
        throttle.limit_time(300)
        for _ in range(10):
            async with throttle.acquire():
                starts.append(now_s)

    with pytest.raises(OutOfTime):
        asyncio.run(request_without_end())
    assert starts == [0, 120, 240]
    assert now_s == 240


def test_the_pictures_of_such_a_host_are_left_out(tmp_path: Path) -> None:
    with MockSite() as site:
        site.put("/robots.txt", "User-agent: *\nCrawl-delay: 31")
        site.put("/a.svg", "<svg/>")
        assert asyncio.run(PictureCache(tmp_path, "", [site.address]).get(site.url("/a.svg"))) is None
        assert site.statuses("/a.svg") == []


def test_a_delay_that_lies_between_crawls_allows_one_request_and_becomes_a_pause() -> None:
    async def request(throttle: HostThrottle) -> None:
        async with throttle.acquire():
            pass

    throttle = HostThrottle("news.example:80", 2, 100, lambda: False, lambda: 0.0)
    asyncio.run(request(throttle))  # robots.txt
    throttle.delay_s = 3600
    throttle.limit_time(855)
    throttle.wait_between_crawls()
    assert throttle.requested_pause_s == 0
    asyncio.run(request(throttle))
    assert throttle.requested_pause_s == 3600
    with pytest.raises(OutOfTime):
        asyncio.run(request(throttle))


@pytest.fixture
def site() -> Iterator[MockSite]:
    with MockSite() as site:
        site.put("/robots.txt", "User-agent: *\nCrawl-delay: 3600")
        site.put("/story/1", f"<title>Nova Vale</title>{ARTICLE_TAGS}<article><p>{TEXT}</p></article>")
        yield site


@pytest.fixture
def project(tmp_path: Path, site: MockSite) -> Project:
    return Project(tmp_path, site.address)


def crawl_after_delay(project: Project, site: MockSite) -> list[str]:
    """Crawl as if the delay were over, and return the paths that were requested after robots.txt."""
    with closing(open_index(project.index)) as index:
        for entry in index.list_entries(host_pauses.KIND):
            index.delete_entry(host_pauses.KIND, entry.key, entry.version)
    site.requests.clear()
    result = project.crawl("quay")
    assert result.status == 0, result.err
    return [path for path, _ in site.requests[1:]]


def load_state(project: Project) -> tuple[DiscoveryState, float | None]:
    """Return what discovery remembers of the site, and the longest wait for its next crawl."""
    with closing(open_index(project.index)) as index:
        state = from_dict(DiscoveryState, index.get_entry(DISCOVERY_KIND, "quay").value)
        return state, JobHistory(index).get("crawl quay").rhythm.longest_s


@pytest.mark.slow
def test_no_headline_is_stored_before_its_page_can_say_noindex(project: Project, site: MockSite) -> None:
    project.add_site("quay", feeds=(site.add_feed("/feed", "/story/1"),))
    project.crawl("quay", OBEY_NOINDEX="true")
    assert not project.stories()
    assert project.page_record(site.url("/story/1")).next_due


@pytest.mark.slow
def test_a_headline_comes_first_and_its_page_stays_due(project: Project, site: MockSite) -> None:
    url = site.url("/story/1")
    project.add_site("quay", feeds=(site.add_feed("/feed", "/story/1"),))
    assert crawl_after_delay(project, site) == ["/feed"]
    assert project.stories()[url].kind == HEADLINE
    record = project.page_record(url)
    assert record.next_due == record.first_seen
    health = project.run("health")
    assert "quay has such a long Crawl-delay" in health.out + health.err

    too_early = project.crawl("quay")
    assert too_early.status == 0
    assert "allows its next request in 3" in too_early.stats["quay"]["held"]
    assert len(site.requests) == 2

    assert crawl_after_delay(project, site) == ["/story/1"]
    assert "left the island" in project.stories()[url].body
    assert crawl_after_delay(project, site) == ["/feed"]


@pytest.mark.slow
def test_successive_crawls_read_all_sources_and_then_the_pages(project: Project, site: MockSite) -> None:
    site.put("/index.xml", f"<sitemapindex><sitemap><loc>{site.url('/posts.xml')}</loc></sitemap></sitemapindex>")
    site.put("/posts.xml", f"<urlset><url><loc>{site.url('/story/1')}</loc></url></urlset>")
    project.add_site("quay", feeds=(site.add_feed("/feed"),), sitemaps=(site.url("/index.xml"),))
    assert crawl_after_delay(project, site) == ["/feed"]
    first, wait_s = load_state(project)
    assert (first.all_worked, wait_s) == (None, 0)
    assert crawl_after_delay(project, site) == ["/index.xml"]
    assert crawl_after_delay(project, site) == ["/posts.xml"]
    assert load_state(project)[0].all_worked == first.looked
    assert crawl_after_delay(project, site) == ["/story/1"]
    assert list(project.stories()) == [site.url("/story/1")]
    assert crawl_after_delay(project, site) == ["/feed"]


@pytest.mark.slow
def test_a_source_that_needs_two_requests_keeps_no_other_waiting(project: Project, site: MockSite) -> None:
    site.responses["/old"] = MockResponse(b"", 301, {"Location": "/older"})
    project.add_site("quay", feeds=(site.url("/old"), site.add_feed("/feed", "/story/1")))
    assert project.crawl("quay").status == 3
    assert crawl_after_delay(project, site) == ["/feed"]
    assert load_state(project)[0].all_worked is None
