"""Sites whose feeds, listings and robots.txt are bad, crawled together with a good one."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

import pytest

from tests.support.exchange import STORY_HTML
from tests.support.hang_timeouts import SHORT_HANG_TIMEOUTS
from tests.support.hostile_server import HostileServer
from tests.support.memory_monitor import MemoryMonitor
from tests.support.mock_site import MockSite
from tests.support.project import CommandResult, Project

EXIT_SITE_FAILED = 3
MAX_MEMORY_BYTES = 500 * 1024 * 1024
FAILED = {  # by site: the path of its feed, and the reason for the failure
    "broken": ("/status/500", "http 500"),
    "huge": ("/feed/huge", "too large"),
    "nofeed": ("/story", "unreadable"),
    "round": ("/redirect/loop", "redirect loop"),
    "silent": ("/hang/headers", "timeout"),
    "inward": ("/redirect/short", "forbidden address"),
}
ENTITIES = {"laughs": "/feed/billion-laughs", "entity": "/feed/external-entity"}  # both have /story/1


@dataclass(frozen=True, slots=True)
class FinishedCrawl:
    project: Project
    server: HostileServer
    robots_error_server: HostileServer
    other_site: MockSite
    result: CommandResult
    peak_memory_bytes: int

    def stats(self, name: str) -> Mapping[str, Any]:
        """Return the counts of one site."""
        return self.result.stats[name]


@pytest.fixture(scope="module")
def crawl(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FinishedCrawl]:
    """Crawl all sites together."""
    folder = tmp_path_factory.mktemp("bad-sources")
    with (
        HostileServer() as server,
        HostileServer("error") as robots_error_server,
        MockSite() as good_site,
        MockSite() as other_site,
    ):
        project = Project(folder, server.address, robots_error_server.address, good_site.address, other_site.address)
        for name, (path, _) in FAILED.items():
            project.add_site(name, feeds=(server.url(path),), custom_settings=SHORT_HANG_TIMEOUTS)
        for name, path in ENTITIES.items():
            project.add_site(name, feeds=(server.url(path),))
        project.add_site("locked", feeds=(robots_error_server.url("/feed/relative"),))
        project.add_site("relative", feeds=(server.url("/feed/relative"),))
        project.add_site("private", feeds=(server.url("/feed/private"),))
        project.add_site("calendar", listings=(server.url("/calendar"),), allow=("/calendar/",), listing_depth=50)
        for site in (good_site, other_site):
            site.put("/here", STORY_HTML)
        other_site.put("/not-asked-for", STORY_HTML)
        project.add_site("good", feeds=(good_site.add_feed("/feed", "/here", other_site.url("/not-asked-for")),))
        project.add_site("other", feeds=(other_site.add_feed("/feed", "/here"),))
        command = project.start(
            "crawl", "--format", "json", DOWNLOAD_TIMEOUT="10", RETRY_TIMES="1", MAX_STORIES_PER_CRAWL="40"
        )
        with MemoryMonitor(command.process.pid) as memory:
            result = command.wait()
        yield FinishedCrawl(project, server, robots_error_server, other_site, result, memory.peak_bytes)


def test_a_failing_site_gives_exit_status_3_and_does_not_stop_the_others(crawl: FinishedCrawl) -> None:
    assert crawl.result.status == EXIT_SITE_FAILED
    assert crawl.stats("good")["new"] == 1
    assert crawl.project.incoming_urls() == []


@pytest.mark.parametrize("name", FAILED)
def test_a_feed_that_cannot_be_read_is_counted_by_its_reason(crawl: FinishedCrawl, name: str) -> None:
    stats = crawl.stats(name)
    assert stats["discovery_failed"] == {FAILED[name][1]: 1}
    assert stats["sources"] == 0
    assert stats["discovered"] == 0


def test_entities_are_not_resolved_and_a_huge_feed_takes_bounded_memory(crawl: FinishedCrawl) -> None:
    assert {crawl.stats(name)["discovered"] for name in ENTITIES} == {1}
    assert crawl.server.hits("/feed/huge") == 1
    assert crawl.server.hits("/entity") == 0
    assert 0 < crawl.peak_memory_bytes < MAX_MEMORY_BYTES


def test_a_robots_txt_that_fails_forbids_the_whole_site(crawl: FinishedCrawl) -> None:
    assert crawl.stats("locked")["discovery_failed"] == {"robots unreachable": 1}
    assert {request.path for request in crawl.robots_error_server.requests()} == {"/robots.txt"}


def test_relative_links_of_a_feed_are_followed_and_indexed(crawl: FinishedCrawl) -> None:
    relative = crawl.stats("relative")
    assert relative["new"] + relative["unchanged"] == 2  # the third link returns 404
    assert crawl.stats("relative")["failed"] == {"http 404": 1}
    assert {crawl.server.url(path) for path in ("/story/1", "/story/2")} <= crawl.project.stories().keys()


def test_private_addresses_and_other_schemes_in_a_feed_are_not_followed(crawl: FinishedCrawl) -> None:
    assert crawl.stats("private")["discovered"] == 0


def test_an_endless_calendar_is_limited_and_gives_no_stories(crawl: FinishedCrawl) -> None:
    stats = crawl.stats("calendar")
    assert stats["new"] == 0
    assert stats["fetched"] == sum(stats["dropped"].values())
    assert stats["fetched"] <= 40
    calendar_requests = [request.path for request in crawl.server.requests() if request.path.startswith("/calendar")]
    assert len(calendar_requests) <= 40 + 50


def test_two_ports_of_a_host_are_two_sites(crawl: FinishedCrawl) -> None:
    sites = {url: story.site for url, story in crawl.project.stories().items() if url.endswith("/here")}
    assert sorted(sites.values()) == ["good", "other"]
    assert crawl.other_site.statuses("/here") == [200]
    assert crawl.other_site.statuses("/not-asked-for") == []
