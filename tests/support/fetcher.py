"""Fetches URLs with Scrapy and the fetch add-on, and reports the outcome of each request."""

import asyncio
from collections.abc import AsyncIterator, Iterable, Mapping
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass, field
from typing import Any

from scrapy import Request, Spider, signals
from scrapy.crawler import AsyncCrawlerRunner, Crawler
from scrapy.http import HtmlResponse, Response
from scrapy.settings import Settings
from twisted.python.failure import Failure

from aggregator.fetch.addon import Fetch
from aggregator.fetch.reasons import failure_reason
from tests.support.reactor_process import capture_warnings
from tests.support.waiting import WAIT_LIMIT_S

DEFAULT_SETTINGS: dict[str, Any] = {
    "ADDONS": {"aggregator.fetch.addon.Fetch": 100},
    "AUTOTHROTTLE_ENABLED": False,
    "DOWNLOAD_DELAY": 0,
    "DOWNLOAD_TIMEOUT": 10,
    "DOWNLOAD_MAXSIZE": 1024 * 1024,
    "CONCURRENT_REQUESTS_PER_DOMAIN": 8,
    "LOG_ENABLED": False,
}


@dataclass(frozen=True, slots=True)
class Outcome:
    """The response to one request, or its failure. reason: why it failed; None if it succeeded."""

    url: str
    body: bytes = b""
    reason: str | None = None
    message: str = ""
    is_html: bool = False
    flags: tuple[str, ...] = ()
    headers: Mapping[str, str] = field(default_factory=dict)
    slot: str = ""


@dataclass(frozen=True, slots=True)
class FetchResult:
    """outcomes: by requested URL. stats: Scrapy's stats, as strings. warnings: log messages of WARNING or above."""

    outcomes: Mapping[str, Outcome]
    stats: Mapping[str, str]
    warnings: tuple[str, ...]


class Fetcher:
    """Runs Scrapy in the process from `start_reactor_process`."""

    def __init__(self, process: ProcessPoolExecutor) -> None:
        self._process = process

    def fetch(
        self, *urls: str, meta: Mapping[str, Any] | None = None, stop_at: str | None = None, **settings: Any
    ) -> FetchResult:
        """Request the URLs concurrently. stop_at: a path whose first response stops the crawl, as Ctrl-C would."""
        return self._process.submit(_fetch, urls, settings, meta or {}, stop_at).result(WAIT_LIMIT_S)


class UrlListSpider(Spider):
    """Requests a list of URLs and records their outcomes."""

    name = "url_list"

    def __init__(self, urls: Iterable[str], outcomes: dict[str, Outcome], meta: Mapping[str, Any]) -> None:
        super().__init__()
        self.urls, self.outcomes, self.meta = tuple(urls), outcomes, meta

    async def start(self) -> AsyncIterator[Any]:
        for url in self.urls:
            yield Request(
                url,
                callback=self.record_response,
                errback=self.record_failure,
                dont_filter=True,
                cb_kwargs={"requested_url": url},
                meta=dict(self.meta),
            )

    def record_response(self, response: Response, requested_url: str) -> None:
        headers = {
            name.decode("latin-1").lower(): values[-1].decode("latin-1") for name, values in response.headers.items()
        }
        self.outcomes[requested_url] = Outcome(
            response.url,
            response.body,
            is_html=isinstance(response, HtmlResponse),
            flags=tuple(response.flags),
            headers=headers,
            slot=response.meta["download_slot"],
        )

    def record_failure(self, failure: Failure) -> None:
        request = failure.request
        outcome = Outcome(request.url, reason=failure_reason(failure), message=str(failure.value))
        self.outcomes[request.cb_kwargs["requested_url"]] = outcome


def _fetch(
    urls: tuple[str, ...], settings: Mapping[str, Any], meta: Mapping[str, Any], stop_at: str | None
) -> FetchResult:
    outcomes: dict[str, Outcome] = {}
    stop_tasks: list[asyncio.Task[None]] = []

    def on_response(request: Request) -> None:
        if stop_at is not None and stop_at in request.url and not stop_tasks:
            stop_tasks.append(asyncio.ensure_future(crawler.stop_async()))

    async def run() -> None:
        await runner.crawl(crawler, urls=urls, outcomes=outcomes, meta=meta)

    with capture_warnings() as warnings:
        runner = AsyncCrawlerRunner({**DEFAULT_SETTINGS, **settings})
        crawler = runner.create_crawler(UrlListSpider)
        crawler.signals.connect(on_response, signal=signals.response_downloaded)
        asyncio.get_event_loop().run_until_complete(asyncio.wait_for(run(), WAIT_LIMIT_S))
    stats = {name: str(value) for name, value in crawler.stats.get_stats().items()}
    return FetchResult(outcomes, stats, tuple(warnings))


def apply_addon(**values: object) -> Settings:
    """Return a project's settings after the fetch add-on has updated them."""
    crawler = Crawler(UrlListSpider, Settings(values))
    Fetch.from_crawler(crawler).update_settings(crawler.settings)
    return crawler.settings
