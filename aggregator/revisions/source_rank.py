"""Ranks the sources that the text of a story can come from."""

import re
from dataclasses import replace
from enum import IntEnum
from urllib.parse import urlsplit

from aggregator.drops import MIN_STORY_WORDS
from aggregator.model import HEADLINE, Story
from aggregator.revisions.page_values import last_fetch

_AMP_PARAMETER = re.compile(r"\bamp\b", re.IGNORECASE)  # ?amp, ?amp=1, ?outputType=amp


class SourceRank(IntEnum):
    """Where a text came from. A higher rank replaces a lower one, whichever was fetched first."""

    TITLE_ONLY = 0  # as in a sitemap
    FEED = 1
    ALTERNATE_PAGE = 2  # AMP or mobile
    CANONICAL_PAGE = 3


def source_rank(story: Story) -> SourceRank:
    """Return the rank of the source of the story's current text."""
    if story.kind == HEADLINE:
        return SourceRank.FEED if story.body else SourceRank.TITLE_ONLY
    urls = {story.url, *(fetch.page_url for fetch in story.fetches if fetch.page_url)}
    is_alternate = all(_is_alternate_page(url, story.canonical_url) for url in urls)
    return SourceRank.ALTERNATE_PAGE if is_alternate else SourceRank.CANONICAL_PAGE


def outranks(story: Story, other: Story) -> bool:
    """Return whether the text of a story comes from a better source than that of another."""
    if _would_shorten(other, story):
        return True
    if source_rank(story) <= source_rank(other) or _would_shorten(story, other):
        return False
    if _has_page_urls(story) and _has_page_urls(other):
        return True
    # Before version 0.12, a URL that a spider had set was stored without the page's. It ranks like the next such URL.
    return source_rank(replace(story, fetches=())) != source_rank(replace(other, fetches=()))


def _would_shorten(story: Story, other: Story) -> bool:
    """Return whether a story is a brief that came after a full text of the other, or after a longer feed summary.

    It may then be a notice or a teaser. A brief that grows into a full text is an ordinary revision.
    """
    if not last_fetch(story).is_brief:
        return False
    min_words = len(story.body.split()) + 1 if other.kind == HEADLINE else MIN_STORY_WORDS
    texts = [(revision.fetched, revision.body) for revision in other.revisions]
    texts.append((other.revised or other.fetched, other.body))
    brief_since = story.revised or story.fetched
    return any(at <= brief_since and len(body.split()) >= min_words for at, body in texts)


def _has_page_urls(story: Story) -> bool:
    return bool(story.fetches) and all(fetch.page_url for fetch in story.fetches)


def _is_alternate_page(url: str, canonical_url: str) -> bool:
    """Return whether a page has an AMP or mobile URL, and not its canonical one.

    "www.", the scheme, tracking parameters and a trailing slash make no difference.
    """
    fetched = urlsplit(url)
    canonical = urlsplit(canonical_url)
    if fetched.path.rstrip("/") != canonical.path.rstrip("/"):
        return True
    if _without_www(fetched.hostname) != _without_www(canonical.hostname):
        return True
    return bool(_AMP_PARAMETER.search(fetched.query))


def _without_www(host: str | None) -> str:
    return (host or "").removeprefix("www.")
