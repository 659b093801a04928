"""Finds the links to the numbered pages of a story, and merges pages that each have one article."""

import re
from collections.abc import Iterable, Iterator
from html import unescape
from itertools import chain, islice
from urllib.parse import urlsplit

from lxml import etree, html

from aggregator.crawl.discovery.markup import parse_html
from aggregator.model import Page
from aggregator.utils.page_numbers import is_further_page, is_page_from_zero
from aggregator.utils.urls import canonical, join_url

MAX_PAGES = 12  # after the first; anything longer is a slideshow
MAX_PAGER_CHARS = 200
MAX_PAGE_LINKS = 50
_REL_NEXT = re.compile(rb"""rel=(?:["'](?:[a-z]{1,20} ){0,4})?[nN][eE][xX][tT]\b""")  # twice as fast as IGNORECASE
_PAGE_LINK_CLASS = re.compile(rb"post-page-numbers")
_POST_QUERY = re.compile(r"(p=\d+)(?:&page=(\d{1,2}))?")
_LINK_TAG = re.compile(rb"<(?:link|a)\b[^>]*>", re.IGNORECASE)
_HREF = re.compile(rb"""\bhref=["']?([^"'\s>]+)""", re.IGNORECASE)
_PAGE_NUMBER = re.compile(r"(?<!/19\d\d)(?<!/20\d\d)(?:/page)?/(\d{1,2})/?$")  # after a year it would be a month


def find_page_link(page: Page, first_url: str, number: int) -> str | None:
    """Return the page's rel="next" or WordPress page link that is *first_url* with this number added, in any form."""
    links = list(_declared_links(page.body, page.url))
    for link in links:
        if is_wordpress_page(link, first_url, number) or is_further_page(link, first_url, number):
            return link
    for link in links:
        if is_page_from_zero(link, first_url, number) and canonical(link) != canonical(page.url):
            return link
    return None


def is_wordpress_page(url: str, first_url: str, number: int) -> bool:
    """Return whether *url* adds the number as WordPress does, which no other post has: /2, /page/2 or ?p=7&page=2."""
    story, first_number = _split_page_number(first_url)
    has_own_number = first_number != 1 or _PAGE_NUMBER.search(urlsplit(first_url).path)
    is_first_page = not has_own_number or (first_number == 1 and is_further_page(url, first_url, number))
    return is_first_page and _split_page_number(url) == (story, number)


def merge_pages(url: str, first: bytes, others: Iterable[bytes], content_type: str) -> bytes:
    """Return the HTML of a story's first page with the text of its other pages appended.

    Returns *first* unchanged unless each page has exactly one article.
    """
    try:
        pages = [parse_html(body, content_type, url) for body in (first, *others)]
    except etree.ParserError:  # one is empty
        return first
    articles_by_page = [_find_articles(page) for page in pages]
    if any(len(articles) != 1 for articles in articles_by_page):
        return first
    main, *continuations = (articles[0] for articles in articles_by_page)
    _remove_pager(main, url)
    for article in continuations:
        _remove_pager(article, url)
        main.extend([element for element in article if element.tag not in ("h1", "header", "nav")])
    return serialize_page(pages[0])


def serialize_page(root: html.HtmlElement) -> bytes:
    """Return a parsed page as HTML in UTF-8."""
    body: bytes = etree.tostring(root, encoding="utf-8", method="html", doctype="<!DOCTYPE html>")
    return body


def _declared_links(body: bytes, url: str) -> Iterator[str]:
    """Yield the targets of the first links that have rel="next" or WordPress's class for the pages of a post."""
    for hint in islice(chain(_REL_NEXT.finditer(body), _PAGE_LINK_CLASS.finditer(body)), MAX_PAGE_LINKS):
        tag = _LINK_TAG.match(body, body.rfind(b"<", 0, hint.start()))
        href = _HREF.search(tag[0]) if tag else None
        if href and (target := join_url(url, unescape(href[1].decode("utf-8", "replace")))):
            yield target


def _find_articles(page: html.HtmlElement) -> list[html.HtmlElement]:
    """Return the elements that may hold the story's text.

    Comments and teasers are often an <article> too, so a single "entry-content" or an article with an <h1> is
    preferred.
    """
    contents: list[html.HtmlElement] = page.find_class("entry-content")
    if len(contents) == 1:
        return contents
    articles: list[html.HtmlElement] = page.xpath("//article[.//h1]") or page.findall(".//article")
    return articles


def _remove_pager(article: html.HtmlElement, url: str) -> None:
    """Remove the short block that links to the other pages of the story."""
    story, _ = _split_page_number(url)
    for block in list(article):
        targets = [join_url(url, anchor.get("href")) for anchor in block.iter("a") if anchor.get("href")]
        is_pager = targets and all(_split_page_number(target)[0] == story for target in targets)
        if is_pager and len(block.text_content()) < MAX_PAGER_CHARS:
            article.remove(block)


def _split_page_number(url: str) -> tuple[str, int]:
    """Return the URL's host and path without the page number, and the number, which is 1 if there is none."""
    parts = urlsplit(url)
    if post := _POST_QUERY.fullmatch(parts.query):
        return f"{parts.netloc}{parts.path}?{post[1]}", int(post[2] or 1)
    match = _PAGE_NUMBER.search(parts.path)
    path = parts.path[: match.start()] if match else parts.path
    return f"{parts.netloc}{path.rstrip('/')}", int(match[1]) if match else 1
