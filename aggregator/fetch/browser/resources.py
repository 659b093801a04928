"""Answers the requests of a page in the browser with downloads of the crawler."""

import asyncio
import logging
from contextlib import suppress

from playwright.async_api import Error as PlaywrightError
from playwright.async_api import Request as BrowserRequest
from playwright.async_api import Route
from scrapy import Request
from scrapy.crawler import Crawler
from scrapy.http import HtmlResponse, Response
from scrapy.http.request import NO_CALLBACK

from aggregator.fetch.reasons import failure_reason

log = logging.getLogger(__name__)
MAX_REQUESTS = 100  # of one page
MAX_CACHE_BYTES = 32 << 20
DOWNLOADED_TYPES = ("script", "xhr", "fetch")  # pictures, fonts, frames and beacons add no text
METHODS = ("GET", "POST")  # GraphQL reads with POST
# The crawler sets these itself, or never sends them. "sec-" covers the headers in which a browser names itself.
OWN_REQUEST_HEADERS = ("accept-encoding", "content-length", "cookie", "host", "if-", "sec-", "user-agent")
HIDDEN_RESPONSE_HEADERS = ("content-encoding", "content-length", "set-cookie", "transfer-encoding")
HTML_UTF8 = "text/html; charset=utf-8"


class ResourceLoader:
    """Downloads through all middlewares, so with the address checks, robots.txt and the limits.

    The pages of a site share their scripts, so these are kept for the crawl.
    """

    def __init__(self, crawler: Crawler) -> None:
        self._crawler = crawler
        self._scripts: dict[str, asyncio.Task[Response | None]] = {}
        self._cached_bytes = 0

    async def load(self, request: BrowserRequest) -> Response | None:
        """Download what the browser requests, and return the response after any redirects.

        The result is None if the request is rejected or fails. Scripts are cached.
        """
        if request.resource_type != "script" or self._cached_bytes > MAX_CACHE_BYTES:
            return await self._download(request)
        if request.url not in self._scripts:
            self._scripts[request.url] = asyncio.create_task(self._download_script(request))
        return await asyncio.shield(self._scripts[request.url])

    async def _download_script(self, request: BrowserRequest) -> Response | None:
        response = await self._download(request)
        if response is None:
            return None
        self._cached_bytes += len(response.body)
        return response.copy()  # Scrapy would pause the crawl as long as its own response is kept

    async def _download(self, request: BrowserRequest) -> Response | None:
        headers = {name: value for name, value in request.headers.items() if not name.startswith(OWN_REQUEST_HEADERS)}
        try:
            return await self._crawler.engine.download_async(
                Request(
                    request.url,
                    callback=NO_CALLBACK,
                    method=request.method,
                    headers=headers,
                    body=request.post_data_buffer,
                    meta={"allow_offsite": True, "is_resource": True},
                )
            )
        except Exception as error:  # noqa: BLE001 - the page may not need it
            log.info("a request of the browser failed reason=%s %s", failure_reason(error), request.url[:200])
            return None


def _visible_headers(response: Response) -> dict[str, str]:
    """Return the response headers that the browser may see. The values of a repeated header are joined."""
    headers: dict[str, str] = {}
    for name, value in response.headers.to_tuple_list():
        if name.lower() not in HIDDEN_RESPONSE_HEADERS:
            headers[name] = f"{headers[name]},{value}" if name in headers else value
    return headers


class PageRouter:
    """Answers the requests of one page. The page itself has already been downloaded, and it cannot navigate away."""

    def __init__(self, document: HtmlResponse, loader: ResourceLoader) -> None:
        self._document: HtmlResponse | None = document
        self._loader = loader
        self._request_count = 0

    async def answer(self, route: Route) -> None:
        """Answer one request of the page in the browser. Playwright calls this for each request."""
        with suppress(PlaywrightError):  # the page was closed meanwhile
            await self._answer(route, route.request)

    async def _answer(self, route: Route, request: BrowserRequest) -> None:
        if self._document and request.is_navigation_request():
            document, self._document = self._document, None
            await route.fulfill(body=document.text.encode("utf-8", "replace"), content_type=HTML_UTF8)
        elif request.resource_type == "stylesheet":  # some pages wait for theirs
            await route.fulfill(body="", content_type="text/css")
        elif response := await self._load(request):
            await route.fulfill(status=response.status, headers=_visible_headers(response), body=response.body)
        else:
            await route.abort("aborted")  # with any other code, an error page would replace the document

    async def _load(self, request: BrowserRequest) -> Response | None:
        if request.resource_type not in DOWNLOADED_TYPES or request.method not in METHODS:
            return None
        self._request_count += 1
        if self._request_count > MAX_REQUESTS:
            return None
        response = await self._loader.load(request)
        is_unfollowed_redirect = response is not None and 300 <= response.status < 400
        return None if is_unfollowed_redirect else response
