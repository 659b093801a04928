"""Downloader middleware that replaces an HTML page with what its scripts make of it."""

import logging

from scrapy.crawler import Crawler
from scrapy.http import HtmlResponse, Request, Response

from aggregator.fetch.addon import size_limit
from aggregator.fetch.failures import NoBrowser, TooLarge

log = logging.getLogger(__name__)
INSTALL_ADVICE = "run `pip install 'celebrity-aggregator[browser]'`, and install Chromium"
# The validators describe the empty page, which stays the same when its content changes.
STALE_HEADERS = ("Content-Length", "ETag", "Last-Modified")


class Render:
    """Renders pages with scrapy-playwright, after the crawler has downloaded them as usual.

    Only a page with status 200 reaches the browser, so it is never used on a refusal or a challenge.
    """

    def __init__(self, crawler: Crawler) -> None:
        self._max_bytes = crawler.settings.getint("DOWNLOAD_MAXSIZE")
        self._problem = ""  # why there is no browser
        try:
            from aggregator.fetch.browser.chromium import Chromium
        except ImportError:
            self._give_up("scrapy-playwright is not installed")
        else:
            self._browser = Chromium(crawler)

    @classmethod
    def from_crawler(cls, crawler: Crawler) -> Render:
        """Create the middleware. The add-on enables it only for a spider with `needs_browser`."""
        return cls(crawler)

    async def process_response(self, request: Request, response: Response) -> Response:
        """Return an HTML page as the browser renders it, or any other response unchanged.

        Raises NoBrowser, RenderFailed or TooLarge.
        """
        is_page = not request.meta.get("is_resource") and not request.meta.get("dont_obey_robotstxt")
        if not is_page or response.status != 200 or not isinstance(response, HtmlResponse):
            return response
        if b"<script" not in response.body.lower():  # nothing to run; it may be a feed with a wrong content type
            return response
        if self._problem:
            raise NoBrowser(self._problem)
        try:
            body = (await self._browser.render(response)).encode("utf-8", "replace")
        except NoBrowser as error:
            self._give_up(str(error))
            raise
        limit = size_limit(request, self._max_bytes)
        if len(body) > limit:
            raise TooLarge(f"{response.url!r} has more than {limit} bytes after rendering; see DOWNLOAD_MAXSIZE")
        headers = response.headers.copy()
        for name in STALE_HEADERS:
            headers.pop(name, None)
        headers["Content-Type"] = "text/html; charset=utf-8"
        return response.replace(body=body, headers=headers, encoding="utf-8", flags=[*response.flags, "playwright"])

    def _give_up(self, reason: str) -> None:
        if not self._problem:
            self._problem = f"A site needs a browser, but {reason}; {INSTALL_ADVICE}"
            log.error("%s", self._problem)
