"""The next crawl finishes the work of one that was killed or interrupted."""

import random
import shutil
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path
from threading import Event
from typing import Any

import psutil
import pytest

from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.runs import DONE, INCOMING
from aggregator.serialization import to_dict
from tests.support.invented_events import make_events
from tests.support.mock_site import MockSite
from tests.support.project import LONG_AGO, Project, RunningCommand, wait_until
from tests.support.waiting import WAIT_LIMIT_S

STORIES = 20


class RequestLog(list[tuple[str, int]]):
    """A replacement for `MockSite.requests` that can wait for a number of story requests."""

    def __init__(self) -> None:
        super().__init__()
        self._remaining = 0
        self._reached = Event()

    def append(self, request: tuple[str, int]) -> None:
        super().append(request)
        if request[0].startswith("/story/"):
            self._remaining -= 1
            if self._remaining <= 0:
                self._reached.set()

    def wait_for(self, stories: int, start: Callable[[], RunningCommand]) -> RunningCommand:
        """Start a crawl, and return it as soon as it has requested this many stories."""
        self._remaining = stories
        self._reached.clear()
        command = start()
        assert self._reached.wait(WAIT_LIMIT_S)
        return command


@pytest.fixture(scope="module")
def site() -> Iterator[MockSite]:
    """A site with many different stories."""
    with MockSite() as site:
        paths = [f"/story/{number}" for number in range(STORIES)]
        rng = random.Random(1)
        for path, event in zip(paths, make_events(rng), strict=True):
            title, text = event.make_title(rng), "".join(f"<p>{part}</p>" for part in event.make_paragraphs(rng))
            site.put(path, f"<html><title>{title}</title><article><h1>{title}</h1>{text}</article></html>")
        site.add_feed("/feed", *paths)
        site.add_feed("/feed-that-hangs", site.add_story("/hang", "HANG"), *paths)
        yield site


@pytest.fixture(scope="module")
def reference(tmp_path_factory: pytest.TempPathFactory, site: MockSite) -> Project:
    """A project after an uninterrupted crawl."""
    project = make_project(tmp_path_factory.mktemp("reference") / "project", site)
    assert project.crawl().stats["daily"]["new"] == STORIES
    return project


@pytest.fixture
def request_log(site: MockSite) -> RequestLog:
    """The requests that the site receives during this test."""
    request_log = RequestLog()
    site.requests = request_log
    return request_log


@pytest.fixture
def project(tmp_path: Path, site: MockSite) -> Project:
    """A new project with a spider for the site."""
    return make_project(tmp_path / "project", site)


@pytest.fixture
def unfinished_file(project: Project, reference: Project) -> Path:
    """A copy of the reference project's archive file, placed where a killed run would leave it."""
    (done,) = runs.list_files(reference.archive, DONE)
    (project.archive / INCOMING).mkdir(parents=True)
    return Path(shutil.copy(done, project.archive / INCOMING))


def make_project(folder: Path, site: MockSite) -> Project:
    folder.mkdir()
    project = Project(folder, site.address)
    project.add_site("daily", feeds=(site.url("/feed"),))
    return project


def dump_without_times(project: Project) -> dict[str, dict[str, object]]:
    """Return all stories as dictionaries, without their fetch times."""
    fixed_times: dict[str, Any] = {"fetched": LONG_AGO, "first_seen": LONG_AGO, "revised": LONG_AGO, "fetches": ()}
    return {url: to_dict(replace(story, **fixed_times)) for url, story in project.stories().items()}


def kill(command: RunningCommand) -> None:
    """Send SIGKILL, and check that the command's children exit too."""
    children = psutil.Process(command.process.pid).children(recursive=True)
    command.process.kill()
    command.process.wait()
    _, alive = psutil.wait_procs(children, timeout=WAIT_LIMIT_S)
    assert not alive


def test_a_crawl_killed_at_any_moment_is_finished_by_the_next(
    project: Project, reference: Project, request_log: RequestLog
) -> None:
    for stories in (1, 8):  # few enough that stories remain, even if the signal arrives late
        kill(request_log.wait_for(stories, lambda: project.start("crawl", CONCURRENT_REQUESTS_PER_DOMAIN="2")))
    assert project.crawl().status == 0
    assert project.incoming_urls() == []
    assert dump_without_times(project) == dump_without_times(reference)


def test_a_replay_that_is_killed_is_finished_by_the_next_crawl(
    project: Project, reference: Project, unfinished_file: Path
) -> None:
    assert unfinished_file.exists()
    command = project.start("replay", READ_PROCESSES="1")
    wait_until(lambda: bool(project.stories()))
    kill(command)
    assert project.crawl().status == 0
    assert project.incoming_urls() == []
    assert project.stories() == reference.stories()


def test_a_truncated_archive_file_is_recovered_and_the_lost_page_is_fetched_again(
    project: Project, reference: Project, unfinished_file: Path
) -> None:
    *_, last = runs.read_pages(unfinished_file)
    unfinished_file.write_bytes(unfinished_file.read_bytes()[:-100])
    result = project.crawl()
    assert result.status == 0
    assert result.stats["daily"]["new"] == 1
    assert project.incoming_urls() == []
    before = reference.stories()
    assert project.stories().keys() == before.keys()
    assert [url for url, story in project.stories().items() if story != before[url]] == [last.url]


def test_ctrl_c_exits_cleanly_with_stats_and_the_next_crawl_fetches_the_rest(
    project: Project, request_log: RequestLog
) -> None:
    start_slowly = partial(project.start, DOWNLOAD_DELAY="1", CONCURRENT_REQUESTS_PER_DOMAIN="1")
    command = request_log.wait_for(2, lambda: start_slowly("crawl", "--format", "json"))
    command.interrupt()
    result = command.wait()
    stats = result.stats["daily"]
    assert result.status == 130
    assert 2 <= stats["fetched"] < STORIES / 2
    assert stats["new"] == stats["fetched"]
    assert stats["unasked"] == STORIES - stats["fetched"]
    assert stats["pending"] == 0
    assert stats["failed"] == {}
    assert project.incoming_urls() == []

    assert project.crawl().stats["daily"]["new"] == stats["unasked"]
    requested_paths = sorted(path for path, _ in request_log if path.startswith("/story/"))
    assert requested_paths == sorted(f"/story/{number}" for number in range(STORIES))


def test_a_second_ctrl_c_exits_at_once_and_loses_no_page(
    project: Project, site: MockSite, request_log: RequestLog
) -> None:
    """After the first Ctrl-C, the crawl waits for a page whose extraction hangs."""
    project.add_site("daily", feeds=(site.url("/feed-that-hangs"),))
    start_with_faulty_stage = partial(
        project.start, READ_STAGES="tests.support.faulty_stages.FaultyStage", READ_TIMEOUT_S=str(WAIT_LIMIT_S)
    )
    command = request_log.wait_for(STORIES, lambda: start_with_faulty_stage("crawl", "--format", "json"))
    wait_until(lambda: len(project.incoming_urls()) == STORIES + 1)  # every page is archived
    wait_until(command.interrupt_and_poll, WAIT_LIMIT_S / 2)  # well before the page times out
    result = command.wait()
    stats = result.stats["daily"]
    assert result.status == 130
    assert stats["fetched"] == STORIES + 1
    assert stats["new"] + stats["pending"] == STORIES + 1
    assert len(project.incoming_urls()) == STORIES + 1

    assert project.crawl().status == 0
    assert project.incoming_urls() == []
    assert len(project.stories()) == STORIES + 1  # the page that hung has few words, so its headline is stored


STOP_AT_START = """
import asyncio, signal
from scrapy import signals

class StopAtStart:
    @classmethod
    def from_crawler(cls, crawler):
        has_closed = asyncio.Event()

        async def stop():
            signal.raise_signal(signal.SIGTERM)
            await has_closed.wait()

        crawler.signals.connect(stop, signals.engine_started, weak=False)
        crawler.signals.connect(has_closed.set, signals.spider_closed, weak=False)
        return cls()
"""


def test_a_stop_before_the_first_request_is_not_blamed_on_the_site(project: Project, site: MockSite) -> None:
    (project.folder / "stopping.py").write_text(STOP_AT_START, encoding="utf-8")
    project.add_site("daily", feeds=(site.url("/feed"),), custom_settings={"EXTENSIONS": {"stopping.StopAtStart": 0}})
    result = project.crawl()
    assert "has no feed" not in result.err
    assert result.status == 130
