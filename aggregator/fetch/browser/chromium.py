"""Runs the scripts of a downloaded page, through scrapy-playwright. This module needs the `browser` extra."""

import asyncio
from contextlib import suppress
from itertools import count
from typing import Any

from playwright.async_api import Error as PlaywrightError
from playwright.async_api import Page
from playwright.async_api import TimeoutError as PlaywrightTimeout
from scrapy import Request, signals
from scrapy.crawler import Crawler
from scrapy.http import HtmlResponse
from scrapy_playwright.handler import ScrapyPlaywrightDownloadHandler

from aggregator.fetch.browser.resources import PageRouter, ResourceLoader
from aggregator.fetch.failures import NoBrowser, RenderFailed

# WebRTC can send nothing, but it would still ask the operating system for its route to a public address.
REMOVE_WEBRTC = "delete window.RTCPeerConnection; delete window.webkitRTCPeerConnection;"


class Chromium:
    """The browser of one crawler. It starts with the first page, and ends with the engine."""

    def __init__(self, crawler: Crawler) -> None:
        self._user_agent = crawler.settings["USER_AGENT"]
        self._timeout_s = crawler.settings.getfloat("DOWNLOAD_TIMEOUT")
        self._numbers = count()
        self._loader = ResourceLoader(crawler)
        self._handler = ScrapyPlaywrightDownloadHandler.from_crawler(crawler)
        crawler.signals.connect(self._handler.close, signals.engine_stopped)

    async def render(self, document: HtmlResponse) -> str:
        """Return the HTML of a page after its scripts have run. Raises NoBrowser or RenderFailed."""
        request = Request(document.url, meta=self._playwright_meta(document))
        try:
            async with asyncio.timeout(2 * self._timeout_s):  # a script that never ends also blocks reading the page
                await self._handler.download_request(request)
                return await self._read_when_idle(request.meta["playwright_page"])
        except (TimeoutError, PlaywrightError) as error:
            reason = str(error).partition("\n")[0] or "timeout"
            if isinstance(error, PlaywrightError) and reason.startswith("BrowserType.launch"):
                raise NoBrowser(f"Chromium did not start ({reason})") from error
            raise RenderFailed(f"{document.url!r} could not be rendered ({reason})") from error
        finally:
            if page := request.meta.get("playwright_page"):
                with suppress(PlaywrightError):
                    await page.context.close()

    def _playwright_meta(self, document: HtmlResponse) -> dict[str, Any]:
        async def route_requests(page: Page, request: Request) -> None:
            await page.route("**/*", PageRouter(document, self._loader).answer)  # the latest route comes first
            await page.context.add_init_script(REMOVE_WEBRTC)

        return {
            "playwright": True,
            "playwright_context": f"page-{next(self._numbers)}",  # no cookies or storage from other pages
            "playwright_context_kwargs": {
                "user_agent": self._user_agent,
                "accept_downloads": False,
                "service_workers": "block",
            },
            "playwright_include_page": True,
            "playwright_page_goto_kwargs": {"wait_until": "commit"},
            "playwright_page_init_callback": route_requests,
        }

    async def _read_when_idle(self, page: Page) -> str:
        """Wait until the page's network traffic is idle, and return its HTML.

        A page that keeps polling is taken as it is after DOWNLOAD_TIMEOUT.

        This is not a PageMethod, because scrapy-playwright waits for the load event after each of those. The event
        never comes if the page tries to navigate first.
        """
        with suppress(PlaywrightTimeout):
            await page.wait_for_load_state("networkidle", timeout=1000 * self._timeout_s)
        return await page.content()
