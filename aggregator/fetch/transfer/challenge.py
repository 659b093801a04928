"""Downloader middleware that recognises bot challenge pages, such as CAPTCHAs."""

import re
from pathlib import Path

from lxml import etree
from scrapy import Request, Selector
from scrapy.http import HtmlResponse, Response

from aggregator.utils.wordlists import read_sections

FORBIDDEN = 403
CHALLENGE_FLAG = "challenge"  # of a response whose status was changed
STATUSES = range(200, 600)  # challenges come with any status: 200, 202, 403, 429 and 503 are common
MAX_BYTES = 64 * 1024  # a challenge page is small
MAX_WORDS = 150
CHALLENGE_HEADERS = ("cf-mitigated", "x-datadome-cid", "x-amzn-waf-action", "x-vercel-mitigated")
_SIGNS = read_sections(Path(__file__).with_name("challenges.txt"))
_SCRIPTS = re.compile("|".join(_SIGNS["scripts"]).encode())
_PHRASES = re.compile(rf"\b(?:{'|'.join(_SIGNS['phrases'])})", re.IGNORECASE)


class Challenge:
    """Gives a challenge status 403, so that it is not indexed and the site counts as blocking crawlers.

    The challenge is never solved or evaded.
    """

    def process_response(self, request: Request, response: Response) -> Response:
        """Return the response, with status 403 if it is a challenge."""
        if response.status == FORBIDDEN or response.status not in STATUSES or len(response.body) > MAX_BYTES:
            return response
        if not is_challenge(response):
            return response
        return response.replace(status=FORBIDDEN, flags=[*response.flags, CHALLENGE_FLAG])


def is_challenge(response: Response) -> bool:
    """Return whether a page has no content, and only checks that the visitor is human."""
    if any(name in response.headers for name in CHALLENGE_HEADERS):
        return True
    if not isinstance(response, HtmlResponse):
        return False
    words = _visible_text(response).split(None, MAX_WORDS)
    if len(words) > MAX_WORDS:
        return False
    return bool(_SCRIPTS.search(response.body) or _PHRASES.search(" ".join(words).replace("’", "'")))


def _visible_text(page: HtmlResponse) -> str:
    tree = Selector(text=page.text, type="html").root  # `page.selector` would keep the page alive in a cycle
    etree.strip_elements(tree, "script", "style", with_tail=False)
    return " ".join(tree.xpath("//text()", smart_strings=False))
