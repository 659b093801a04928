"""Builds a page from the full text in a feed, so that it is processed like a fetched one."""

import re
from collections.abc import Iterator
from datetime import datetime
from html import escape, unescape

from aggregator.fetch.page_headers import FEED_HEADER
from aggregator.model import Headline, Page
from aggregator.reading.jsonld import plain_text
from aggregator.utils.printable import comparison_key
from aggregator.utils.urls import BadUrl, canonical, join_url

MIN_WORDS = 100  # a shorter text is a summary
MAX_CREDIT_WORDS = 30  # after the link that ends a teaser
_HREF = re.compile(r"""<a [^<>]*?href=["']([^"'<>]+)""")


def page_from_feed(link: str, site: str, now: datetime, headline: Headline, text: str) -> Page | None:
    """Build a page from a feed entry, or return None if the text is not the full story.

    text: the HTML from the feed.
    """
    if len(text.split()) < MIN_WORDS or _is_teaser(text, link):
        return None
    body = "".join(_render_html(headline, text)).encode("utf-8", "replace")
    headers = {"content-type": "text/html; charset=utf-8", FEED_HEADER: headline.source}
    return Page(link, body, site, now, headers=headers, listed=headline.published, headline=headline)


def _is_teaser(text: str, story_url: str) -> bool:
    """Return whether the text ends in a link to its own story, such as "Continue reading".

    Pictures and credits may follow the link.
    """
    anchor, _, rest = text[text.rfind("<a ") :].partition("</a>")
    same_paragraph, _, credit = rest.partition("</p>")
    href = _HREF.match(anchor)
    if not href or comparison_key(plain_text(same_paragraph)) or len(plain_text(credit).split()) > MAX_CREDIT_WORDS:
        return False
    try:
        return canonical(join_url(story_url, unescape(href[1]))) == canonical(story_url)
    except BadUrl:
        return False


def _render_html(headline: Headline, text: str) -> Iterator[str]:
    yield f'<!DOCTYPE html><html lang="{escape(headline.language)}"><head><title>{escape(headline.title)}</title>'
    yield f'<meta property="og:type" content="article"><meta property="og:title" content="{escape(headline.title)}">'
    if headline.published:
        yield f'<meta property="article:published_time" content="{headline.published.isoformat()}">'
    if headline.section:
        yield f'<meta property="article:section" content="{escape(headline.section)}">'
    if headline.image:
        yield f'<meta property="og:image" content="{escape(headline.image)}">'
    yield from (f'<meta name="author" content="{escape(author)}">' for author in headline.authors)
    yield f"</head><body><article><h1>{escape(headline.title)}</h1>{text}</article></body></html>"
