"""One crawl of a site with every kind of bad page, and the outcome of each page."""

from collections.abc import Iterator
from dataclasses import dataclass
from html import escape
from pathlib import Path
from urllib.parse import quote

import pytest

from tests.support.hang_timeouts import SHORT_HANG_TIMEOUTS
from tests.support.hostile_server import HostileServer
from tests.support.memory_monitor import MemoryMonitor
from tests.support.mock_site import MockSite
from tests.support.project import CommandResult, Project

STORIES = (
    "/story",
    "/no-content-type",
    "/charset/header-lies",
    "/charset/unknown",
    "/short-length",
    "/long-length",
    "/hang/headers/once",
    "/hang/body/once",
    "/reset/once",
    "/reset/body/once",
    "/retry-after",
    "/retry-after/busy?status=503",
    "/retry-after/until?as=date",
    "/redirect/to?url=%2Fstory%2Fmoved",
)
DROPPED = {"/binary": "not_html", "/soft-404": "soft_404"}
EMPTY_PAGE = "/empty"  # its feed item has a title
FAILED = {
    "/cut/length": "cut off",
    "/cut/chunked": "cut off",
    "/huge": "too large",
    "/huge/declared": "too large",
    "/bomb/gzip": "too large",
    "/bomb/deflate": "too large",
    "/bomb/brotli": "too large",
    "/bomb/zstd": "too large",
    "/hang/headers": "timeout",
    "/hang/body": "timeout",
    "/reset": "reset",
    "/reset/body": "cut off",
    "/status/404": "http 404",
    "/redirect/self": "redirect loop",
    "/redirect/loop": "redirect loop",
    "/redirect/loopback": "forbidden address",
    "/redirect/decimal": "forbidden address",
    "/redirect/mapped": "forbidden address",
    "/redirect/octal": "forbidden address",
    "/redirect/short": "forbidden address",
}
MAX_MEMORY_BYTES = 500 * 1024 * 1024


@dataclass(frozen=True, slots=True)
class FinishedCrawl:
    """forbidden_hits: the number of requests to the server that is not in ALLOWED_PRIVATE_HOSTS."""

    project: Project
    server: HostileServer
    result: CommandResult
    peak_memory_bytes: int
    forbidden_hits: int


@pytest.fixture(scope="module")
def crawl(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FinishedCrawl]:
    """Crawl a feed that lists all bad pages, and a redirect to a server that is not allowed."""
    folder: Path = tmp_path_factory.mktemp("bad-pages")
    with MockSite() as site, HostileServer() as server, HostileServer() as forbidden_server:
        redirect_path = f"/redirect/to/secret?url={quote(forbidden_server.url('/story'), safe='')}"
        project = Project(folder, site.address, server.address)
        links = (server.url(path) for path in (*FAILED, *DROPPED, *STORIES, EMPTY_PAGE, redirect_path))
        project.add_site(
            "bad",
            feeds=(site.add_feed("/feed", *map(escape, links)),),
            allowed_domains=(server.address,),
            custom_settings=SHORT_HANG_TIMEOUTS,
        )
        command = project.start(
            "crawl", "--format", "json", "bad", DOWNLOAD_TIMEOUT="10", CONCURRENT_REQUESTS_PER_DOMAIN="16"
        )
        with MemoryMonitor(command.process.pid) as memory:
            result = command.wait()
        yield FinishedCrawl(project, server, result, memory.peak_bytes, len(forbidden_server.requests()))


def test_every_page_is_accounted_for(crawl: FinishedCrawl) -> None:
    stats = crawl.result.stats["bad"]
    assert crawl.result.status == 0, crawl.result.err
    assert stats["discovered"] == len(STORIES) + len(DROPPED) + len(FAILED) + 2
    assert stats["fetched"] == stats["new"] + sum(stats["dropped"].values()) + sum(stats["headlines"].values())
    assert stats["quarantined"] == 0
    assert stats["pending"] == 0
    assert stats["unasked"] == 0
    assert crawl.project.incoming_urls() == []


@pytest.mark.parametrize("path", STORIES)
def test_a_recoverable_page_is_indexed_in_full(crawl: FinishedCrawl, path: str) -> None:
    record = crawl.project.page_record(crawl.server.url(path))
    assert record.outcome == "new", record
    (story,) = (story for story in crawl.project.stories().values() if story.id == record.story)
    assert story.title == "Wilma Castellane opens a bakery"
    assert "the café’s almond buns were gone within an hour" in story.body
    assert story.body.endswith("shorter than the last one and a good deal louder.")
    assert story.authors == ("Orrin Blythe",)


@pytest.mark.parametrize("path", DROPPED)
def test_a_page_that_is_not_a_story_is_dropped_with_its_reason(crawl: FinishedCrawl, path: str) -> None:
    record = crawl.project.page_record(crawl.server.url(path))
    assert record.outcome == DROPPED[path]
    assert record.story is None


def test_an_empty_page_is_indexed_as_a_headline_story(crawl: FinishedCrawl) -> None:
    record = crawl.project.page_record(crawl.server.url(EMPTY_PAGE))
    (story,) = (story for story in crawl.project.stories().values() if story.id == record.story)
    assert story.kind == "headline"
    assert story.title == "A story"
    assert sum(crawl.result.stats["bad"]["headlines"].values()) == 1


@pytest.mark.parametrize("path", FAILED)
def test_a_failed_page_is_scheduled_for_a_retry(crawl: FinishedCrawl, path: str) -> None:
    record = crawl.project.page_record(crawl.server.url(path))
    assert record.failures == 1
    assert record.next_due is not None
    assert record.story is None


def test_the_reasons_are_counted(crawl: FinishedCrawl) -> None:
    stats = crawl.result.stats["bad"]
    reasons = [*FAILED.values(), "forbidden address"]
    assert stats["failed"] == {reason: reasons.count(reason) for reason in reasons}
    assert stats["dropped"] == dict.fromkeys(DROPPED.values(), 1)


def test_a_redirect_to_a_forbidden_server_is_not_followed(crawl: FinishedCrawl) -> None:
    assert crawl.server.hits("/redirect/to/secret") == 1
    assert crawl.forbidden_hits == 0


def test_bombs_and_huge_pages_take_bounded_memory(crawl: FinishedCrawl) -> None:
    assert crawl.server.hits("/bomb/gzip") == 1
    assert 0 < crawl.peak_memory_bytes < MAX_MEMORY_BYTES
