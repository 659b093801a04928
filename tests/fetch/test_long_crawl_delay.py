"""A Crawl-delay above CRAWL_DELAY_MAX_S is obeyed, and keeps nothing else waiting."""

import asyncio
from pathlib import Path

import pytest

from aggregator.fetch.failures import OutOfTime
from aggregator.fetch.pictures import PictureCache
from aggregator.fetch.throttle import HostThrottle
from tests.support.mock_site import MockSite
from tests.support.project import Project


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


@pytest.mark.slow
def test_health_names_the_delay_and_a_later_crawl_fetches_what_is_left(tmp_path: Path) -> None:
    with MockSite() as site:
        project = Project(tmp_path, site.address)
        project.add_site("quay", feeds=(site.add_feed("/feed", "/story/1"),))
        site.put("/robots.txt", "User-agent: *\nCrawl-delay: 3600")
        project.crawl("quay")
        assert site.requests == [("/robots.txt", 200)]
        health = project.run("health")
        assert "quay has such a long Crawl-delay" in health.out + health.err
        site.put("/robots.txt", "User-agent: *\nCrawl-delay: 0.1")
        project.crawl("quay", CRAWL_DELAY_MAX_S="0")
        assert len(project.stories()) == 1
