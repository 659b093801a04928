"""Downloader middleware for pages that redirect with a Refresh header, a meta element or a script."""

import json
import re
from typing import cast

from scrapy import Request, Selector
from scrapy.crawler import Crawler
from scrapy.exceptions import NotConfigured
from scrapy.http import HtmlResponse, Response

MAX_BYTES = 16 * 1024  # a redirect page is small, and searching a story's page would take 3 ms
MIN_CONTENT_WORDS = 50  # "click here if nothing happens" has fewer
MULTIPLE_CHOICES, FOUND = 300, 302
_META_REFRESH_XPATH = "//meta[translate(@http-equiv, 'REFSH', 'refsh') = 'refresh']/@content"
_VISIBLE_TEXT_XPATH = "//text()[not(ancestor::script or ancestor::style or ancestor::noscript or ancestor::title)]"
# "0; url='/news'", "0;/news", "5". Browsers read all of these.
_REFRESH_VALUE = re.compile(
    r"""\s*(?P<delay_s>\d*)[\d.]*\s*(?:[;,\s]\s*(?:url\s*=\s*)?(?P<quote>["']?)(?P<url>.*?)(?P=quote))?\s*""",
    re.IGNORECASE | re.DOTALL,
)
_SCRIPT_REDIRECT = re.compile(
    r"""\blocation(?:\.href)?\s*(?:=|\.(?:replace|assign)\()\s*(?P<quote>["'])(?P<url>(?:https?:)?\\?/[^"'\s]+)(?P=quote)"""
)


class Refresh:
    """Gives such a page status 302, so that it is followed and counted like any redirect, and its cookies are kept.

    The page must have no content of its own. A page that sets a cookie and reloads itself is a redirect, too: it
    expects the cookie in the next request.
    """

    def __init__(self, longest_s: int) -> None:
        self._max_delay_s = longest_s

    @classmethod
    def from_crawler(cls, crawler: Crawler) -> Refresh:
        """Create the middleware with METAREFRESH_MAXDELAY. Raises NotConfigured if METAREFRESH_ENABLED is off."""
        if not crawler.settings.getbool("METAREFRESH_ENABLED"):
            raise NotConfigured
        return cls(crawler.settings.getint("METAREFRESH_MAXDELAY"))

    def process_response(self, request: Request, response: Response) -> Response:
        """Return the response, as a redirect if that is all it does."""
        if response.status == MULTIPLE_CHOICES and "Location" in response.headers:  # the server's preferred choice
            return response.replace(status=FOUND)
        if response.status != 200 or len(response.body) > MAX_BYTES:
            return response
        target = self._find_target(response)
        is_plain_reload = target == "" and "Set-Cookie" not in response.headers
        if target is None or is_plain_reload or _has_content(response):
            return response
        headers = response.headers.copy()
        headers["Location"] = target or response.url
        return response.replace(status=FOUND, headers=headers)

    def _find_target(self, response: Response) -> str | None:
        """Return the URL that the page redirects to, "" if it reloads itself, or None if it does neither."""
        refresh = (response.headers.get("Refresh") or b"").decode("utf-8", "replace")
        if not refresh and isinstance(response, HtmlResponse) and b"refresh" in response.body.lower():
            refresh = next(iter(select_texts(response, _META_REFRESH_XPATH)), "")
        if refresh.strip() and (match := _REFRESH_VALUE.fullmatch(refresh)):
            if int(match["delay_s"] or 0) > self._max_delay_s:
                return None
            return (match["url"] or "").strip()
        if isinstance(response, HtmlResponse) and b"location" in response.body:
            return _find_script_target(response)
        return None


def select_texts(page: HtmlResponse, path: str) -> list[str]:
    """Return the texts that an XPath selects in a page.

    This replaces `page.xpath(path).getall()`, whose cached selector would keep the page alive in a reference cycle.
    """
    return Selector(text=page.text).xpath(path).getall()


def _find_script_target(page: HtmlResponse) -> str | None:
    match = _SCRIPT_REDIRECT.search(" ".join(select_texts(page, "//script/text()")))
    if match is None:
        return None
    try:
        return cast("str", json.loads(f'"{match["url"]}"'))  # a script may write "/" as "\/"
    except ValueError:
        return None


def _has_content(response: Response) -> bool:
    if not isinstance(response, HtmlResponse):
        return False
    return len(" ".join(select_texts(response, _VISIBLE_TEXT_XPATH)).split()) >= MIN_CONTENT_WORDS
