"""Parses a listing page: its links, and the URL of its next page."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import islice, product
from typing import Any
from urllib.parse import urlsplit

from lxml import etree

from aggregator.crawl.discovery.limits import OnLimit, ignore_limit
from aggregator.crawl.discovery.links import MAX_LINKS, Link, UnreadableSource, absolute_url
from aggregator.crawl.discovery.markup import parse_html
from aggregator.utils.url_paths import NUMBERED_INDEX
from aggregator.utils.urls import is_story_like

MAX_ANCHORS = 20_000  # real pages have some hundreds
_PAGE_NUMBER = re.compile(  # "/page/2", "?page=2", "&paged=2", "/seite-2"
    r"(?P<separator>[/?&])(?:page|paged|pagenum|pg|p|pagina|seite|side|offset)[/=-]?(?P<number>\d{1,5})(?=[/&]|$)",
    re.IGNORECASE,
)
_JSON_URL = re.compile(r'"(?:url|href|link|permalink|path)"\s*:\s*"([^"\s]+)"')
_NEXT_LABEL = re.compile(
    r"(?:next|older|more|siguientes?|suivante?s?|weiter|ältere|load more|show more)"
    r"(?: (?:page|posts?|stories|entries|articles|news|página))?",
    re.IGNORECASE,
)
_FULL_LIST_LABELS = (  # the better one first
    re.compile(r"(?:(?:see|view|read|show|browse) )?all (?:blog )?(?:posts|stories|articles|news)", re.IGNORECASE),
    re.compile(r"(?:the )?archives?", re.IGNORECASE),
)
_HOME_PATH = re.compile(r"/?(?:index\.\w+)?")


@dataclass(frozen=True, slots=True)
class ListingLinks:
    """The links of one page of a listing.

    links: all links to other pages, in document order. next: the page to read after this one, if any.
    is_selection: that page is `full_list`, and not `next_page`.
    """

    links: tuple[Link, ...]
    next: str | None
    is_selection: bool = False

    @property
    def next_page(self) -> str | None:
        """The URL of this listing's own next page, if it has one."""
        return None if self.is_selection else self.next

    @property
    def full_list(self) -> str | None:
        """The URL of the list of all posts, if this is a home page with only some of them."""
        return self.next if self.is_selection else None


def parse_listing(body: bytes, url: str, content_type: str = "", *, on_limit: OnLimit = ignore_limit) -> ListingLinks:
    """Return the links on a listing page, and the URL of its next page.

    The caller decides which links are stories. Raises UnreadableSource if the page is not HTML.
    """
    try:
        page = parse_html(body, content_type, url)
    except (etree.ParserError, ValueError) as error:
        raise UnreadableSource(f"The listing {url!r} is not HTML ({error})") from error
    base = absolute_url(page.xpath("string(//base/@href)"), url) or url
    anchors = page.xpath("//a[@href] | //link[@href][@rel]")
    if len(anchors) > MAX_ANCHORS:
        on_limit(
            f"only the first {MAX_ANCHORS:,} of its {len(anchors):,} links are read, which is the limit for a page"
        )
        del anchors[MAX_ANCHORS:]
    titles: dict[str, str] = {}  # by URL, the longest link text
    for anchor in anchors:
        target = absolute_url(anchor.get("href"), base) if anchor.tag == "a" else None
        if target and len(titles) < MAX_LINKS:
            title = " ".join(anchor.text_content().split())
            titles[target] = max(titles.get(target, ""), title, key=len)
    if not any(map(is_story_like, titles)):  # a script renders the links from embedded JSON
        data = " ".join(page.xpath("//script[contains(@type, 'json')]/text()"))
        targets = (absolute_url(match[1].replace("\\/", "/"), base) for match in _JSON_URL.finditer(data))
        titles.update(dict.fromkeys(islice(filter(None, targets), MAX_LINKS), ""))
    if len(titles) >= MAX_LINKS:
        on_limit(f"only its first {MAX_LINKS:,} links are taken, which is the limit for a source")
    links = tuple(Link(target, None, title) for target, title in titles.items())
    if next_page := _find_next_page(anchors, base, url):
        return ListingLinks(links, next_page)
    full_list = _find_full_list(anchors, base, url)
    return ListingLinks(links, full_list, is_selection=full_list is not None)


def raise_page_number(url: str) -> str | None:
    """Return the URL with its page number increased by one, or None if it has no page number."""
    match = _PAGE_NUMBER.search(url) or NUMBERED_INDEX.search(url)
    if not match:
        return None
    return f"{url[: match.start('number')]}{int(match['number']) + 1}{url[match.end('number') :]}"


def _find_next_page(anchors: list[Any], base: str, url: str) -> str | None:
    """Prefer rel="next", then a link with the next page number, then a label such as "older posts"."""
    listing_url, number = _split_page_number(url)
    by_number = by_label = None
    for anchor in anchors:
        target = absolute_url(anchor.get("href"), base)
        if not target or target.partition("#")[0] == url:
            continue
        if "next" in (anchor.get("rel") or "").lower().split():
            return target
        if anchor.tag != "a":
            continue
        if not by_number and _split_page_number(target) == (listing_url, number + 1):
            by_number = target
        if not by_label and any(_NEXT_LABEL.fullmatch(label) for label in _labels(anchor)):
            by_label = target
    return by_number or by_label


def _find_full_list(anchors: list[Any], base: str, url: str) -> str | None:
    """Return the target of a home page's link such as "All posts". From a section, it would lead to other sections."""
    home = urlsplit(url)
    if home.query or not _HOME_PATH.fullmatch(home.path):
        return None
    for pattern, anchor in product(_FULL_LIST_LABELS, anchors):
        if anchor.tag == "a" and any(map(pattern.fullmatch, _labels(anchor))):
            target = urlsplit(absolute_url(anchor.get("href"), base) or url)
            if target.netloc == home.netloc and target.path.strip("/") != home.path.strip("/"):
                return target.geturl()
    return None


def _split_page_number(url: str) -> tuple[str, int]:
    """Return the URL without its page number, and the number, which is 1 if it has none."""
    match = _PAGE_NUMBER.search(url) or NUMBERED_INDEX.search(url)
    if not match:
        return url.removesuffix("/index.html").rstrip("/?&"), 1
    listing_url = url[: match.start()].rstrip("/?&")
    if rest := url[match.end() :].lstrip("/&"):
        listing_url += match["separator"] + rest
    return listing_url, int(match["number"])


def _labels(anchor: Any) -> Iterator[str]:
    for text in (anchor.text_content().strip()[:40], anchor.get("aria-label") or "", anchor.get("title") or ""):
        yield " ".join(re.sub(r"[^\w ]", " ", text).split())
