"""Builds a page from the full text in a feed, so that it is processed like a fetched one."""

from collections.abc import Iterator
from datetime import datetime
from html import escape

from aggregator.model import Headline, Page

MIN_WORDS = 100  # a shorter text is a summary


def page_from_feed(link: str, site: str, now: datetime, headline: Headline, text: str) -> Page | None:
    """Build a page from a feed entry, or return None if the text is too short to be the full story.

    text: the HTML from the feed.
    """
    if len(text.split()) < MIN_WORDS:
        return None
    body = "".join(_render_html(headline, text)).encode("utf-8", "replace")
    headers = {"content-type": "text/html; charset=utf-8"}
    return Page(link, body, site, now, headers=headers, listed=headline.published, headline=headline)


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
