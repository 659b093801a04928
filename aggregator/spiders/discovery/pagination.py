"""Merges a story that a site splits over several numbered pages into one page."""

import re
from collections.abc import Iterable
from urllib.parse import urljoin, urlsplit

from lxml import etree, html

from aggregator.spiders.discovery.markup import parse_html

MAX_PAGES = 12  # after the first; anything longer is a slideshow
MAX_PAGER_CHARS = 200
_REL_NEXT = re.compile(rb"""rel=["']?[nN][eE][xX][tT]\b""")  # twice as fast as IGNORECASE
_LINK_TAG = re.compile(rb"<(?:link|a)\b[^>]*>", re.IGNORECASE)
_HREF = re.compile(rb"""\bhref=["']?([^"'\s>]+)""", re.IGNORECASE)
_PAGE_NUMBER = re.compile(r"(?<!/19\d\d)(?<!/20\d\d)(?:/page)?/(\d{1,2})/?$")  # after a year it would be a month


def next_page_url(body: bytes, url: str) -> str | None:
    """The rel="next" link of a story, if it has the same path with the next number. Otherwise it is another story."""
    tags = (_LINK_TAG.match(body, body.rfind(b"<", 0, rel.start())) for rel in _REL_NEXT.finditer(body))
    tag = next(filter(None, tags), None)
    href = _HREF.search(tag[0]) if tag else None
    if href is None:
        return None
    try:
        target = urljoin(url, href[1].decode("ascii"))
    except ValueError:
        return None
    story, number = _split_page_number(url)
    return target if _split_page_number(target) == (story, number + 1) else None


def merge_pages(url: str, first: bytes, others: Iterable[bytes], content_type: str) -> bytes:
    """The first page with the text of the others appended. Returns *first* unless each has exactly one <article>."""
    pages = [parse_html(body, content_type) for body in (first, *others)]
    articles_by_page = [page.findall(".//article") for page in pages]
    if any(len(articles) != 1 for articles in articles_by_page):
        return first
    main, *continuations = (articles[0] for articles in articles_by_page)
    _remove_pager(main, url)
    for article in continuations:
        _remove_pager(article, url)
        main.extend([element for element in article if element.tag not in ("h1", "header", "nav")])
    merged: bytes = etree.tostring(pages[0], encoding="utf-8", method="html", doctype="<!DOCTYPE html>")
    return merged


def _remove_pager(article: html.HtmlElement, url: str) -> None:
    """Remove the short block that links to the other pages of the story."""
    story, _ = _split_page_number(url)
    for block in list(article):
        targets = [urljoin(url, anchor.get("href")) for anchor in block.iter("a") if anchor.get("href")]
        is_pager = targets and all(_split_page_number(target)[0] == story for target in targets)
        if is_pager and len(block.text_content()) < MAX_PAGER_CHARS:
            article.remove(block)


def _split_page_number(url: str) -> tuple[str, int]:
    """The host and path without the page number, and the number, which is 1 if there is none."""
    parts = urlsplit(url)
    match = _PAGE_NUMBER.search(parts.path)
    path = parts.path[: match.start()] if match else parts.path
    return f"{parts.netloc}{path.rstrip('/')}", int(match[1]) if match else 1
