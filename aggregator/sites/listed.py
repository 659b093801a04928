"""Feeds in a list that somebody keeps: a table, bookmarks, or any text with an address a line."""

import re
from collections.abc import Callable, Iterator
from pathlib import Path

from aggregator.errors import BadInput
from aggregator.sites.opml import MAX_FEEDS, Subscription, key_of
from aggregator.sites.pasted import Pasted, pasted
from aggregator.text import tables, workbook
from aggregator.text.encodings import detect_encoding

COLUMNS = {
    "feed": ("feed", "feed url", "rss", "rss url", "rss feed", "xmlurl", "atom", "url", "address", "link", "web"),
    "title": ("title", "name", "site", "site name", "outlet", "publication", "source", "paper", "magazine"),
}
FEED = re.compile(r"feed|rss|atom|\.xml\b", re.I)  # in an address: a home page has none of them


def read_list(path: Path, told: Callable[[str], object]) -> tuple[Subscription, ...]:
    """The feeds of the file, each once. told: is given a sentence about each line that names none.

    Raises BadInput if no line names a feed.
    """
    feeds: dict[str, Subscription] = {}
    for line, text, found in _rows(path, told):
        if found is None:
            told(f"line {line}: {text[:80]!r} is no address; write it as https://news.example/feed")
        elif not FEED.search(found.address):
            finds = f"`aggregator sites add {found.address}` finds its feeds"
            told(f"line {line}: {found.address} is a page, not a feed; {finds}")
        elif key := key_of(found.address):
            feeds.setdefault(key, Subscription(found.name[:200], found.address))
    if not feeds:
        raise BadInput(f"{str(path)!r} names no feed; give OPML, or a table with the columns title and feed")
    return tuple(feeds.values())[:MAX_FEEDS]


def _rows(path: Path, told: Callable[[str], object]) -> Iterator[tuple[int, str, Pasted | None]]:
    """The line, its text, and an address in it; None if it has none."""
    try:
        for row in tables.read_table(path, COLUMNS, ("feed",), told):
            address, title = row.text("feed"), " ".join(row.text("title").split())
            found = next(pasted(address), None)
            yield row.line, address, found and Pasted(found.address, title or found.name)
        return
    except BadInput:
        lines = [(number, line, [*pasted(line)]) for number, line in _lines(path)]
        if not any(found for _, _, found in lines):
            raise
    is_markup = lines[0][1].startswith("<")
    for number, line, named in lines:
        feeds = [one for one in named if FEED.search(one.address)]
        if feeds or not is_markup:  # a page has links to many others
            yield from ((number, line, one) for one in feeds or named or (None,))


def _lines(path: Path) -> Iterator[tuple[int, str]]:
    """The lines that say something, by their number. The cells of a row are one line."""
    with path.open("rb") as file:
        is_workbook = file.read(4) == tables.ZIP_MAGIC
    if is_workbook:
        with workbook.open_sheets(path) as sheets:
            lines = [(number, " | ".join(filter(None, row))) for sheet in sheets for number, row in enumerate(sheet, 1)]
    else:
        found = detect_encoding(path)
        lines = [*enumerate(path.read_text(found.charset, found.errors).splitlines(), 1)]
    yield from ((number, line.strip()) for number, line in lines if line.strip() and line.strip()[0] != "#")
