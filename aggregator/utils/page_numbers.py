"""Finds what may be a page number in a URL. Only the pages themselves can show that it is one."""

import re
from collections.abc import Container
from dataclasses import dataclass
from urllib.parse import urlsplit

from aggregator.utils.url_paths import identifies_page
from aggregator.utils.urls import BadUrl, canonical

_PAGE_WORD = r"p|pg|pag[a-z_]{0,9}|seite|slide"
_IN_QUERY = re.compile(rf"(?:{_PAGE_WORD}|start)=(\d{{1,3}})", re.IGNORECASE)
_IN_PATH = re.compile(
    rf"(?P<separator>[-_/,])(?P<word>(?:{_PAGE_WORD})[-_/]?)?(?P<number>\d{{1,3}})(?P<extension>\.[a-z]{{3,5}})?$",
    re.IGNORECASE,
)
_JANUARY = re.compile(r"/(?:19|20)\d\d/0?1/?$")  # which is no first page


@dataclass(frozen=True, slots=True)
class PageNumber:
    """A number in a URL.

    first_url: the canonical URL without the number.
    is_in_slug: the URL has the form "slug-2", which WordPress also gives to a second post with the same headline.
    """

    first_url: str
    number: int
    is_in_slug: bool = False


def find_page_number(url: str) -> PageNumber | None:
    """Return the number in "?page=2", "/2/", "/page-2", "-2.html" and the like, or None if the URL has none."""
    try:
        parts = urlsplit(canonical(url))
    except BadUrl:
        return None
    parameters = parts.query.split("&")
    for parameter in reversed(parameters):  # in "p=7&page=2", the first is the id of the post
        if match := _IN_QUERY.fullmatch(parameter):
            query = "&".join(other for other in parameters if other != parameter)
            return PageNumber(parts._replace(query=query).geturl(), int(match[1]))
    match = _IN_PATH.search(parts.path)
    if match is None:
        return None
    path = parts.path[: match.start()] + (match["extension"] or "")
    is_in_slug = match["separator"] != "/" and not match["word"]
    return PageNumber(parts._replace(path=path).geturl(), int(match["number"]), is_in_slug)


def is_further_page(url: str, first_url: str, number: int | None = None) -> bool:
    """Return whether *url* is *first_url* with a page number added: this one, or else any from 2 on."""
    found = find_page_number(url)
    if found is None or found.number < 2 or number not in (None, found.number):
        return False
    return found.first_url in _spellings(first_url)


def is_page_from_zero(url: str, first_url: str, number: int) -> bool:
    """Return whether the query of *url* adds this page number as Drupal and Joomla do, whose second page is 1."""
    if find_page_number(url) != PageNumber(canonical(first_url), number - 1):
        return False
    return urlsplit(canonical(url)).query != urlsplit(canonical(first_url)).query


def is_in_slug(url: str) -> bool:
    """Return whether a URL has the form "slug-2"."""
    number = find_page_number(url)
    return number is not None and number.is_in_slug


def may_continue(url: str, first_urls: Container[str]) -> bool:
    """Return whether *url* is one of these canonical URLs with a number added."""
    found = find_page_number(url)
    return found is not None and found.first_url in first_urls


def _spellings(first_url: str) -> set[str]:
    """Return the URLs to which a site may add the number. Where the path names the story, the rest may be left out."""
    try:
        urls = {canonical(first_url)}
    except BadUrl:
        return set()
    shorter_urls = [canonical(first_url).partition("?")[0]]
    own = find_page_number(first_url)
    if own and own.number == 1 and not own.is_in_slug and not _JANUARY.search(first_url):
        shorter_urls.append(own.first_url)
    return urls | {url for url in shorter_urls if identifies_page(urlsplit(url).path)}
