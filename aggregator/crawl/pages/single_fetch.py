"""Fetches single pages outside a crawl, with the same address checks, rate limits and user agent."""

from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Sequence
from datetime import UTC, datetime
from typing import Any

from scrapy import Request, Spider
from scrapy.crawler import AsyncCrawlerProcess

from aggregator.config import Config
from aggregator.crawl.discovery.credentials import authorization_headers, strip_credentials
from aggregator.crawl.pages.recording import Recorder
from aggregator.errors import AggregatorError
from aggregator.fetch.page_headers import lower_headers
from aggregator.fetch.reasons import SUCCESS, failure_reason
from aggregator.fetch.transfer.challenge import CHALLENGE_FLAG
from aggregator.model import Page
from aggregator.pipeline.archive.saved_check import Recording
from aggregator.pipeline.components.scrapy_settings import scrapy_settings

RECORDER_ORDER = 1000  # after all other downloader middlewares


class PageUnavailable(AggregatorError):
    """A page could not be fetched. The message is the short reason, such as "http 404"."""


class PageChallenged(PageUnavailable):
    """A bot challenge came instead of the page, and was disguised as another status than 403."""


FetchPage = Callable[[str], Awaitable[Page]]  # raises PageUnavailable
Visit = Callable[[FetchPage], Awaitable[None]]  # a coroutine function that fetches the pages it needs


def run_visits(
    config: Config, visits: Sequence[Visit], with_browser: Collection[Visit] = (), recording: Recording | None = None
) -> None:
    """Run the visits concurrently. This blocks, and starts Scrapy's reactor, which a process can do only once.

    with_browser: those of the visits whose pages are rendered. recording: receives or replays all answers.
    """
    settings = scrapy_settings(config, {"ITEM_PIPELINES": {}, "LOG_INSTALL_ROOT_HANDLER": False})
    if recording:
        middlewares = settings.getdict("DOWNLOADER_MIDDLEWARES") | {Recorder: RECORDER_ORDER}
        settings.set("DOWNLOADER_MIDDLEWARES", middlewares, priority="cmdline")
    process = AsyncCrawlerProcess(settings)
    for visit in visits:
        process.crawl(Visitor, visit=visit, needs_browser=visit in with_browser, recording=recording)
    process.start()


class Visitor(Spider):
    """Runs one visit. Nothing is archived or indexed."""

    def __init__(self, visit: Visit, needs_browser: bool = False, recording: Recording | None = None) -> None:
        super().__init__("visitor")  # as a class attribute, the name would make it a site
        self.visit = visit
        self.needs_browser = needs_browser
        self.recording = recording

    async def start(self) -> AsyncIterator[Any]:
        """Run the visit, and yield no requests.

        Scrapy needs an async generator here, but the visit makes its requests directly.
        """
        await self.visit(self._fetch_page)
        requests: tuple[Request, ...] = ()
        for request in requests:
            yield request

    async def _fetch_page(self, url: str) -> Page:
        """Download one URL and return it as a `Page`. Raises PageUnavailable or PageChallenged.

        A password in the URL is sent as a header.
        """
        headers = authorization_headers(url)
        url = strip_credentials(url)
        engine = self.crawler.engine
        assert engine is not None  # always set while `start` runs
        try:
            response = await engine.download_async(Request(url, headers=headers, dont_filter=True))
        except Exception as error:
            raise PageUnavailable(failure_reason(error)) from error
        if CHALLENGE_FLAG in response.flags:
            raise PageChallenged(failure_reason(response.status))
        if response.status not in SUCCESS:
            raise PageUnavailable(failure_reason(response.status))
        return Page(
            url=response.url,
            body=response.body,
            site=self.name,
            fetched=self.recording.at if self.recording else datetime.now(UTC),
            headers=lower_headers(response),
            requested=url,
        )
