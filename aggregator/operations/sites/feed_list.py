"""Reads feed URLs from OPML, a table, a bookmarks file, or a text file with one URL per line."""

import re
from collections import defaultdict
from collections.abc import Callable, Container, Iterator
from pathlib import Path
from typing import NamedTuple

from aggregator.crawl.discovery.credentials import strip_credentials
from aggregator.errors import BadInput
from aggregator.operations.sites.opml import (
    MAX_TITLE_CHARS,
    Subscription,
    check_list_size,
    feed_key,
    is_opml,
    limit_feeds,
    read_opml,
)
from aggregator.operations.sites.url_input import NamedUrl, find_urls
from aggregator.utils import tables, workbook
from aggregator.utils.encodings import detect_encoding
from aggregator.utils.sheets import describe_unread_sheets, has_text
from aggregator.utils.urls import site_of

FEED_HEADERS = ("feed", "feed url", "rss", "rss url", "rss feed", "xmlurl", "atom")  # these say that a URL is a feed
COLUMNS = {  # the accepted headers of each column
    "feed": (*FEED_HEADERS, "url", "address", "link", "web"),
    "name": ("name", "site", "site name", "outlet", "publication", "source", "paper", "magazine"),
    "title": ("title",),
}
FEED_URL = re.compile(r"feed|rss|atom|\.xml\b|\brdf\b", re.I)  # distinguishes a feed's URL from a home page's


class _Entry(NamedTuple):
    """A line of a list. link: a URL in its text, if there is one. is_feed_title: see `Subscription`.

    is_declared_feed: the header of its column says that the URL is a feed, whatever it looks like.
    """

    line_number: int
    text: str
    link: NamedUrl | None
    is_feed_title: bool = False
    is_declared_feed: bool = False


def read_feed_list(path: Path, warn: Callable[[str], object]) -> tuple[Subscription, ...]:
    """Return the feeds in a file, without duplicates.

    *warn* is called with a message for each line that has no feed. Raises BadInput if the file is too large or has
    no feed at all.
    """
    check_list_size(path.stat().st_size)
    if is_opml(content := path.read_bytes()):
        return read_opml(content, warn)
    feeds: dict[str, Subscription] = {}
    for line_number, text, link, is_feed_title, is_declared_feed in _read_entries(path, warn):
        if link is None:
            warn(
                f"line {line_number}: {strip_credentials(text)[:80]!r} is not a URL; use the form https://news.example/feed"
            )
        elif not is_declared_feed and not FEED_URL.search(link.url):
            url = strip_credentials(link.url)
            warn(f"line {line_number}: {url} is a page, not a feed; `aggregator sites add {url}` finds its feeds")
        elif key := feed_key(link.url):
            feeds.setdefault(key, Subscription(link.name[:MAX_TITLE_CHARS], link.url, is_feed_title=is_feed_title))
    if not feeds:
        raise BadInput(f"no feeds found in {str(path)!r}; use an OPML file, or a table with the columns title and feed")
    return limit_feeds(tuple(feeds.values()), warn)


def _read_entries(path: Path, warn: Callable[[str], object]) -> Iterator[_Entry]:
    """Read the file as a table with a header or, failing that, as free text."""
    try:
        yield from _table_entries(path, warn)
    except BadInput:
        lines = _read_lines(path, warn)
        has_urls = any(next(find_urls(line), None) for _, line in lines)
        if not has_urls:
            raise
        yield from _without_keys(list(_text_entries(lines)))


def _table_entries(path: Path, warn: Callable[[str], object]) -> Iterator[_Entry]:
    return map(_read_row, tables.read_table(path, COLUMNS, ("feed",), warn))


def _read_row(row: tables.Row) -> _Entry:
    """Return the entry of a row. The column "Feed" may hold the address, or the name beside the address."""
    declared_texts = tables.map_fields(row.cells, {"feed": FEED_HEADERS}).get("feed", ())
    texts = [*declared_texts, *row.fields.get("feed", ())]
    name = row.text("name")
    feed_name = "" if name else _find_feed_name(row)
    if feed_name and not any(map(_is_address, texts)):
        texts += [cell for cell in row.cells.values() if " " not in cell and FEED_URL.search(cell)]
    text = max(texts, key=lambda text: _rate_address(text, declared_texts), default="")
    if text == feed_name:
        feed_name = ""
    link = next(find_urls(text), None)
    title = " ".join((name or row.text("title") or feed_name).split())
    if link and title:
        link = NamedUrl(link.url, title)
    return _Entry(row.line, text, link, is_feed_title=not name, is_declared_feed=text in declared_texts)


def _find_feed_name(row: tables.Row) -> str:
    """Return the text in the column "Feed" unless that is an address."""
    texts = tables.map_fields(row.cells, {"feed": ("feed", "rss feed")}).get("feed", ())
    return next((text for text in texts if not _is_address(text)), "")


def _rate_address(text: str, declared_texts: Container[str]) -> tuple[bool, ...]:
    """Return a key by which the cell with a row's feed is the greatest."""
    has_url = any(find_urls(text))
    return has_url, _is_address(text), text in declared_texts, bool(FEED_URL.search(text))


def _is_address(text: str) -> bool:
    """Return whether a cell has a URL, and not just a name such as "Glint.com"."""
    return "/" in text and any(find_urls(text))


def _text_entries(lines: list[tuple[int, str]]) -> Iterator[_Entry]:
    is_markup = lines[0][1].startswith("<")
    for line_number, line in lines:
        links = list(find_urls(line))
        feed_links = [link for link in links if FEED_URL.search(link.url)]
        if is_markup and not feed_links:  # HTML links to many ordinary pages, which deserve no warning
            continue
        if not links:
            yield _Entry(line_number, line, None)
        for link in feed_links or links:
            yield _Entry(line_number, line, link, is_feed_title=is_markup)


def _without_keys(entries: list[_Entry]) -> Iterator[_Entry]:
    """Remove each name that stands beside the URLs of several sites. It is a key of the file, as in JSON or YAML."""
    sites: dict[str, set[str]] = defaultdict(set)  # by name
    for entry in entries:
        if entry.link:
            sites[entry.link.name].add(site_of(entry.link.url))
    for entry in entries:
        if entry.link and len(sites[entry.link.name]) > 1:
            yield entry._replace(link=NamedUrl(entry.link.url))
        else:
            yield entry


def _read_lines(path: Path, warn: Callable[[str], object]) -> list[tuple[int, str]]:
    """Return the numbered lines of a file, without blank lines and comments. A spreadsheet row counts as one line."""
    with path.open("rb") as file:
        is_workbook = file.read(4) == tables.ZIP_MAGIC
    if is_workbook:
        lines = list(_read_workbook_lines(path, warn))
    else:
        encoding = detect_encoding(path)
        lines = list(enumerate(path.read_text(encoding.charset, encoding.errors).splitlines(), 1))
    stripped_lines = ((number, line.strip()) for number, line in lines)
    return [(number, line) for number, line in stripped_lines if line and not line.startswith("#")]


def _read_workbook_lines(path: Path, warn: Callable[[str], object]) -> Iterator[tuple[int, str]]:
    """Yield the number and the text of each row that has any, from all visible sheets."""
    with workbook.open_sheets(path) as sheets:
        if hidden := [sheet for sheet in sheets if sheet.is_hidden and any(map(has_text, sheet))]:
            warn(describe_unread_sheets(hidden))
        for sheet in sheets:
            if not sheet.is_hidden:
                yield from ((number, " | ".join(filter(None, row))) for number, row in enumerate(sheet, 1) if any(row))
