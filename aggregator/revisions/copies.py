"""Records that a backfill has found a post at a further URL, as in another edition. Such a copy replaces no text.

The story keeps its URL, and the copy is checked again only if the story goes missing. The story moves to the new URL
only if an archived response shows that the old one redirects or is gone, or if the new page has a correction, a
retraction or news that the story has never had (`supersedes` in `pipeline/posts/same_post.py`).
"""

from dataclasses import replace
from datetime import datetime

from aggregator.model import Fetch, Story

_SOURCE = "copy"


def as_copy_of(story: Story, original: Story) -> Story:
    """Return a story under the URLs of its original. Its fetches keep the URL of its own page, for takedowns."""
    fetches = tuple(replace(fetch, source=_SOURCE, page_url=fetch.page_url or story.url) for fetch in story.fetches)
    return replace(story, url=original.url, canonical_url=original.canonical_url, fetches=fetches)


def is_copy(fetch: Fetch) -> bool:
    return fetch.source == _SOURCE


def corrects(story: Story, original: Story) -> bool:
    """Return whether a story has a correction or a retraction that the original has never had.

    Such a story must not be stored as a copy, because the text of a copy is ignored.
    """
    known = set(original.notices)
    for fetch in original.fetches:
        known.update(fetch.notices)
    return any(notice.kind != "update" and notice not in known for notice in story.notices)


def last_own_time(story: Story) -> datetime:
    """Return when the page that gave the story its text was last fetched."""
    if not any(is_copy(fetch) for fetch in story.fetches if fetch.at == story.fetched):
        return story.fetched
    return max((fetch.at for fetch in story.fetches if not is_copy(fetch)), default=story.fetches[0].at)


def is_later_copy(story: Story, first_fetched: datetime) -> bool:
    """Return whether a story is only a copy of a post that has had a text since *first_fetched*."""
    return bool(story.fetches) and all(is_copy(fetch) and fetch.at > first_fetched for fetch in story.fetches)
