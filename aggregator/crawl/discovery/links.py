"""A link to a story, with the metadata that a feed, sitemap or listing page gives."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import zip_longest
from operator import itemgetter

from aggregator.errors import BadInput
from aggregator.model import Headline
from aggregator.utils.urls import join_url

MAX_LINKS = 2000  # of one feed, sitemap or listing; of a longer one, the newest are kept
_ESCAPED_CDATA = re.compile(r"\s*<?!?\[!?CDATA[\[:]\s*(.*?)\s*\]+>?\s*", re.DOTALL)


class UnreadableSource(BadInput):
    """A feed, sitemap or listing page cannot be parsed."""


@dataclass(frozen=True, slots=True)
class Link:
    """url: absolute. published: the time of publication or of the last change, if given. title: may be empty.

    headline: the metadata from a feed or news sitemap; None if there is only a URL.
    text: the full text as HTML if a feed carries it, otherwise empty.
    entry_url: the redirecting link from which `url` was taken, if any.
    feed_url: that of its feed. feed_home: the home page that the feed names.
    source_home: the home page of another outlet which the entry names.
    is_external: it is on another outlet's site, and is followed because a feed collects such stories.
    """

    url: str
    published: datetime | None = None
    title: str = ""
    headline: Headline | None = field(default=None, compare=False)
    text: str = field(default="", compare=False)
    entry_url: str = field(default="", compare=False)
    feed_url: str = field(default="", compare=False)
    feed_home: str = field(default="", compare=False)
    source_home: str = field(default="", compare=False)
    is_external: bool = field(default=False, compare=False)


def with_source(link: Link, source_id: str) -> Link:
    """Return the link with the id of its feed or sitemap in its headline, if it has one."""
    return replace(link, headline=replace(link.headline, source=source_id)) if link.headline else link


def absolute_url(href: str, base: str) -> str | None:
    """Resolve *href* against *base*. None if it is not a web URL (empty, mailto:, invalid)."""
    return join_url(base, _ESCAPED_CDATA.sub(r"\1", href)) or None


def newest_links(links: Iterable[Link], limit: int = MAX_LINKS) -> tuple[Link, ...]:
    """Return at most *limit* links with unique URLs: the dated ones, newest first, then the undated ones in order.

    If there are too many undated links, they are taken from both ends in turn, because new ones may be at either.
    """
    unique: dict[str, Link] = {}
    for link in links:
        unique.setdefault(link.url, link)
    with_dates = [(link.published, link) for link in unique.values() if link.published]
    dated = [link for _, link in sorted(with_dates, key=itemgetter(0), reverse=True)[:limit]]
    undated = [link for link in unique.values() if not link.published]
    room = limit - len(dated)
    if len(undated) > room:
        from_start = undated[: room - room // 2]
        from_end = undated[::-1][: room // 2]
        undated = [link for pair in zip_longest(from_start, from_end) for link in pair if link]
    return (*dated, *undated)
