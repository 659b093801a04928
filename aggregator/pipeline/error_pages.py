"""What an answer is whose status or address says that it is not the page of the story."""

import re
from collections.abc import Iterable
from dataclasses import replace
from urllib.parse import unquote, urlsplit

from aggregator.drops import Drop
from aggregator.errors import REFUSALS
from aggregator.model import HEADLINE, Page, Story
from aggregator.pipeline.workers.pool import Pool, UnreadablePage
from aggregator.text.urls import canonical

LEAST_BYTES = 500  # of a page with a story
DECLARED = 0.7  # confidence of a publication; only one that the page itself declares has more
_WORD = re.compile(r"[^\W_]{4,}")  # shorter ones are in every title


def is_error(page: Page) -> bool:
    """Whether the status says that there is no page, or that the server has failed."""
    return page.status >= 400 and page.status not in REFUSALS


async def story(pool: Pool, page: Page) -> Story | None:
    """The story that a page tells although its status is that of an error; None if it tells none.

    Pages of errors often tell of other stories. So the story must be the one that was asked for: its title is that of
    the feed or in the address, or the page declares when it was published.
    """
    if len(page.body) < LEAST_BYTES:
        return None
    try:
        found = await pool.read(replace(page, status=200, headline=None))
    except (Drop, UnreadablePage):
        return None
    addresses = {canonical(url) for url in (page.url, page.requested) if url}
    if found.canonical_url not in addresses:
        return None
    names = [page.headline.title if page.headline else "", *(unquote(urlsplit(url).path) for url in addresses)]
    return found if found.published_confidence > DECLARED or _is_named(found.title, names) else None


async def is_wall(pool: Pool, page: Page) -> bool:
    """Whether a page of another site does not tell the story: it asks for consent, or shows an advertisement."""
    try:
        return (await pool.read(page)).kind == HEADLINE
    except Drop:
        return True
    except UnreadablePage:
        return False


def _is_named(title: str, names: Iterable[str]) -> bool:
    """Whether one of the names has most words of a title."""
    words = _words(title)
    return any(len(words & _words(name)) > len(words) / 2 for name in names)


def _words(text: str) -> set[str]:
    return set(_WORD.findall(text.casefold()))
