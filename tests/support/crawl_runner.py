"""Runs a `NewsSpider` against a site on loopback, with the fetch add-on and an embedded index."""

import asyncio
import os
import signal
from collections.abc import Iterable, Mapping
from concurrent.futures import ProcessPoolExecutor
from contextlib import closing, nullcontext
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import time_machine
from scrapy.crawler import AsyncCrawlerRunner

import settings
from aggregator.config import Config
from aggregator.drops import EmptyPage
from aggregator.errors import AggregatorError
from aggregator.index import open_index
from aggregator.model import Page, PageRecord
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.writing import site_details
from aggregator.runs import ProjectRun
from aggregator.spiders.base import NewsSpider
from aggregator.stage import Item, Stage
from tests.support.reactor_process import capture_warnings
from tests.support.waiting import WAIT_LIMIT_S

DEFAULT_SETTINGS: dict[str, Any] = {
    **{name: value for name, value in vars(settings).items() if name.isupper()},
    "AUTOTHROTTLE_ENABLED": False,
    "DOWNLOAD_DELAY": 0,
    "DOWNLOAD_TIMEOUT": 20,
    "RETRY_TIMES": 1,
    "DOWNLOAD_MAXSIZE": 1024 * 1024,
    "CONCURRENT_REQUESTS_PER_DOMAIN": 8,
    "LOG_ENABLED": False,
    "LOG_INSTALL_ROOT_HANDLER": False,  # as in our commands; otherwise the dropped pages would give a warning
    "ITEM_PIPELINES": {f"{__name__}.CollectPages": 100},
}


@dataclass(slots=True)
class CrawlResult:
    """warnings: log messages of WARNING or above. error: the error that stopped the crawl, if any."""

    pages: list[Page]
    counts: CrawlCounts
    warnings: list[str]
    error: AggregatorError | None

    @property
    def paths(self) -> list[str]:
        """The path and query of each page, in order of arrival."""
        return [urlsplit(page.url)._replace(scheme="", netloc="").geturl() for page in self.pages]


class CollectPages(Stage):
    """An item pipeline that collects each page for the test, and then drops it as empty."""

    pages: list[Page] = []

    async def process(self, item: Item) -> Item:
        self.pages.append(item.page)
        raise EmptyPage(f"collected {item.page.url}")


class KillProcess(Stage):
    """An item pipeline that kills its process, to simulate a power failure."""

    async def process(self, item: Item) -> Item:
        os.kill(os.getpid(), signal.SIGKILL)
        return item


class CrawlRunner:
    """Runs crawls in the process from `start_reactor_process`, with an index and an archive in *folder*."""

    def __init__(self, folder: Path, process: ProcessPoolExecutor) -> None:
        self.folder = folder
        self.index = f"embedded:{folder / 'index'}"
        self._process = process

    def crawl(
        self,
        spec: Mapping[str, Any] | type[NewsSpider],
        hosts: Iterable[str],
        address: str = "",
        at: datetime | None = None,
        **overrides: Any,
    ) -> CrawlResult:
        """Crawl one site.

        spec: a spider class, or its class attributes. hosts: the loopback addresses that it may request.
        address: the spider argument of that name. at: the time on the clock. overrides: settings.
        """
        values = {
            **DEFAULT_SETTINGS,
            "INDEX": self.index,
            "ARCHIVE_DIR": str(self.folder / "archive"),
            "ALLOWED_PRIVATE_HOSTS": tuple(hosts),
            **overrides,
        }
        arguments = {"address": address} if address else {}
        return self._process.submit(_crawl, spec, arguments, values, at).result(WAIT_LIMIT_S)

    def get_records(self, *urls: str) -> tuple[PageRecord | None, ...]:
        """Return the page log's record of each URL."""
        with closing(open_index(self.index)) as index:
            return index.get_pages(urls)

    def put_records(self, *records: PageRecord) -> None:
        """Write records to the page log."""
        with closing(open_index(self.index)) as index:
            index.put_pages(records)


def _crawl(
    spec: Mapping[str, Any] | type[NewsSpider],
    arguments: Mapping[str, Any],
    values: Mapping[str, Any],
    at: datetime | None,
) -> CrawlResult:
    spider = spec if isinstance(spec, type) else type("Site", (NewsSpider,), {"name": "site", **spec})
    clock = time_machine.travel(at) if at else nullcontext()
    CollectPages.pages = []
    site_details.START_WAIT_S = 0  # there is no other site to wait for
    with capture_warnings() as warnings, clock, ProjectRun(Config.load(values)) as run:
        crawl = asyncio.wait_for(AsyncCrawlerRunner(dict(values)).crawl(spider, **arguments), WAIT_LIMIT_S)
        asyncio.get_event_loop().run_until_complete(crawl)
    return CrawlResult(CollectPages.pages, run.counts_for(spider.name), warnings, run.error)
