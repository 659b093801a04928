"""Fixtures for the tests that run spiders."""

from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

import pytest

from tests.support.crawl_runner import CrawlRunner
from tests.support.mock_site import MockSite
from tests.support.reactor_process import start_reactor_process


@pytest.fixture(scope="session")
def reactor_process() -> Iterator[ProcessPoolExecutor]:
    with start_reactor_process() as process:
        yield process


@pytest.fixture
def runner(reactor_process: ProcessPoolExecutor, tmp_path: Path) -> CrawlRunner:
    """A crawl runner with an empty index."""
    return CrawlRunner(tmp_path, reactor_process)


@pytest.fixture
def site() -> Iterator[MockSite]:
    with MockSite() as site:
        yield site
