"""Keeps the authors of a stored story if a recheck finds none, as after a redesign of its site."""

import asyncio
import re
from dataclasses import replace
from pathlib import Path

from aggregator.drops import Drop
from aggregator.model import Page, Story
from aggregator.pipeline.archive.archived_pages import find_story_page
from aggregator.pipeline.workers.pool import ReaderPool, UnreadablePage

MAX_REPLAYED_FETCHES = 10  # the first ones; a live blog may have hundreds
# Before version 0.20, a headline with these words was taken for a byline.
TOLD_TO = re.compile(r"\w (?<!\bas )told to", re.IGNORECASE)


async def keep_stored_authors(stored: Story, new: Story, page: Page, pool: ReaderPool, archive_dir: Path) -> Story:
    """Return the new story, with the stored authors if it has none.

    A replay keeps them only if an earlier page still gives them, so that it can take back a wrong author.
    """
    if new.authors or not stored.authors or new.fetched < stored.fetched or _has_authors_from_headline(stored):
        return new
    is_replay = new.fetched == stored.fetched
    if is_replay and not await _had_authors_earlier(stored, page, pool, archive_dir):
        return new
    return replace(new, byline=stored.byline, authors=stored.authors, author_urls=stored.author_urls)


def _has_authors_from_headline(story: Story) -> bool:
    if story.byline:
        return story.byline == story.title or TOLD_TO.search(story.byline) is not None
    return any(name in story.title for name in story.authors)  # an import may lack the byline


async def _had_authors_earlier(stored: Story, page: Page, pool: ReaderPool, archive_dir: Path) -> bool:
    """Return whether today's stages find the stored authors on an earlier page of the story, but none on this one."""
    earlier_times = [fetch.at for fetch in stored.fetches if fetch.at < page.fetched]
    if not earlier_times or await _read_authors(page, pool):  # a project's pipeline has removed them
        return False
    for at in earlier_times[:MAX_REPLAYED_FETCHES]:
        earlier = await asyncio.to_thread(find_story_page, archive_dir, stored, at)
        if earlier and await _read_authors(earlier, pool) == stored.authors:
            return True
    return False


async def _read_authors(page: Page, pool: ReaderPool) -> tuple[str, ...]:
    try:
        return (await pool.read(page)).authors
    except Drop, UnreadablePage:
        return ()
