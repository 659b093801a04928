"""Downloader middleware that treats a page which tests whether its reader is a person as the refusal that it is."""

import re

from lxml import etree
from scrapy import Request, Selector
from scrapy.http import HtmlResponse, Response

FORBIDDEN = 403
ANSWERS = range(200, 600)  # such pages come with any status: 200, 202, 403, 429 and 503 are usual
LARGEST = 64 * 1024  # bytes; a page that only tests its reader is small
MOST_WORDS = 150  # that it shows
HEADERS = ("cf-mitigated", "x-datadome-cid", "x-amzn-waf-action")  # which no other page has
# Of the scripts that test the reader. Those that are on each page of a protected site are not among them.
_SCRIPT = re.compile(
    rb"_cf_chl_opt|\.well-known/sgcaptcha|captcha-delivery\.com/c\.js|gokuProps|anubis_challenge|sucuri_cloudproxy_js"
    rb"|_Incapsula_Resource\?SWUDNSAI|px-captcha"
)
_SAID = re.compile(
    r"\b(?:verify(?:ing)?|confirm|prove|making sure|check(?:ing)? if) (?:that )?you(?:'re| are) "
    r"(?:a human|human|not a (?:ro)?bot)"
    r"|\bare you a (?:human|robot)\b|\bchecking (?:your browser|if the site connection is secure)"
    r"|\benable (?:js|javascript) and (?:cookies to continue|disable any ad ?blocker)"
    r"|\bcomplete the (?:security check|captcha)\b|\bincapsula incident id\b|\bpardon our interruption\b",
    re.IGNORECASE,
)


class Challenge:
    """Gives such a page status 403, so that no page is taken for it, and the site counts as one that refuses programs.

    The test is not passed or evaded.
    """

    def process_response(self, request: Request, response: Response) -> Response:
        """Return the response, as a refusal if it only tests its reader."""
        if response.status == FORBIDDEN or response.status not in ANSWERS or len(response.body) > LARGEST:
            return response
        return response.replace(status=FORBIDDEN) if is_challenge(response) else response


def is_challenge(response: Response) -> bool:
    """Whether a page has no text of its own, and tests whether its reader is a person."""
    if any(name in response.headers for name in HEADERS):
        return True
    if not isinstance(response, HtmlResponse):
        return False
    text = " ".join(_text(response).split(None, MOST_WORDS)).replace("’", "'")
    is_short = text.count(" ") < MOST_WORDS
    return is_short and bool(_SCRIPT.search(response.body) or _SAID.search(text))


def _text(page: HtmlResponse) -> str:
    """The texts of a page outside of scripts and styles."""
    tree = Selector(text=page.text, type="html").root  # the page's own selector would keep the page in memory
    etree.strip_elements(tree, "script", "style", with_tail=False)
    return " ".join(tree.xpath("//text()", smart_strings=False))
