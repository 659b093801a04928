"""Finds the name of a new site's outlet in the titles of its home page, its feed and one of its stories."""

import re
from collections.abc import Sequence
from typing import Any

from aggregator.crawl.discovery.platforms import outlet_domain
from aggregator.crawl.discovery.scope import section_of
from aggregator.model import Page, Story
from aggregator.reading.charset import decode
from aggregator.reading.jsonld import plain_text
from aggregator.reading.titles import TITLE_SEPARATOR
from aggregator.utils.printable import comparison_key

MAX_TITLE_CHARS = 80
MAX_NAME_WORDS = 4  # a longer part of a page's title is a slogan
_FIRST_TITLE = re.compile(r"<title\b[^<>]{0,200}>\s*+(?:<!\[CDATA\[)?([^<]{0,500}?)(?:\]\]>\s*+)?<", re.IGNORECASE)


def find_site_name(page: Any, url: str, story_names: Sequence[str] = (), feed_names: Sequence[str] = ()) -> str:
    """Return the name that a page declares, else the part of its title that is most like a name, else the domain.

    story_names, feed_names: what one of the site's stories and its feed may call the outlet.
    """
    if declared := str(page.xpath("string(//meta[@property='og:site_name']/@content)")).split():
        return " ".join(declared)[:MAX_TITLE_CHARS]
    title = " ".join(str(page.xpath("string(//title)")).split())
    domain = outlet_domain(url).removeprefix("www.")
    parts = [part for part in _split_title(title) if part.lower() != "home"]
    label = comparison_key(domain.partition(".")[0])
    names = _keep_short(parts)
    if matching := [name for name in names if label in comparison_key(name) or comparison_key(name) in label]:
        return min(matching, key=lambda name: abs(len(name) - len(label)))[:MAX_TITLE_CHARS]
    # "Latest | Name" can't be told from "Name | Gossip", but only the name is repeated elsewhere.
    repeated = _keep_shared(parts, story_names) or _keep_shared(feed_names, story_names)
    repeated = _keep_shared(repeated or parts, feed_names) or repeated
    repeated = _keep_short(repeated) or _keep_shared(repeated, story_names)  # a feed may repeat only the slogan
    names = repeated or names
    if not names:
        return domain if title else ""
    return names[-1 if section_of(url) else 0][:MAX_TITLE_CHARS]  # as in "Name | Slogan" and "Section | Name"


def list_title_parts(page: Page) -> list[str]:
    """Return the parts of the title of an HTML page or an XML feed."""
    match = _FIRST_TITLE.search(decode(page.body, page.headers, page.url))
    return _split_title(plain_text(match[1])) if match else []


def list_story_names(story: Story, page: Page | None) -> list[str]:
    """Return the publisher that a story declares, and what the title of its page has besides the headline."""
    parts = list_title_parts(page) if page else []
    names = [part for part in parts if part not in _split_title(story.title)[:1]]
    return [story.publisher, *names] if story.publisher else names


def _split_title(title: str) -> list[str]:
    return [part for part in TITLE_SEPARATOR.split(title.replace(": ", " | ")) if comparison_key(part)]


def _keep_short(names: Sequence[str]) -> list[str]:
    return [name for name in names if len(name.split()) <= MAX_NAME_WORDS]


def _keep_shared(names: Sequence[str], others: Sequence[str]) -> list[str]:
    keys = set(map(comparison_key, others))
    return [name for name in names if comparison_key(name) in keys]
