"""Keeps the text of a stored story if extraction finds only a part of it, as after a redesign of its site.

This module finds the earlier text and its archived page. `printed_texts.py` compares the pages in a worker.
"""

import asyncio
from itertools import groupby
from pathlib import Path

from aggregator.model import HEADLINE, SPIDER, Fetch, Page, Revision, Story
from aggregator.pipeline.archive.archived_pages import find_story_page
from aggregator.pipeline.error_pages import is_error
from aggregator.pipeline.posts.same_post import belongs_to
from aggregator.pipeline.workers.pool import ReaderPool
from aggregator.revisions.merge import all_revisions
from aggregator.revisions.substitutes import is_much_shorter


async def keep_printed_text(stored: Story, new: Story, page: Page, pool: ReaderPool, archive_dir: Path) -> Story:
    """Return the story of a page, with an earlier text if the page still prints what *new* lacks of that.

    Raises UnreadablePage.
    """
    if HEADLINE in (stored.kind, new.kind) or is_error(page):
        return new
    earlier = _find_longer_text(stored, new)
    if earlier is None or not belongs_to(new, stored):  # another post may print this one as its next story
        return new
    fetch, text = earlier
    if _is_retracted_since(fetch, stored, new):  # the outlet has replaced that text, wherever it still prints it
        return new
    earlier_page = await asyncio.to_thread(find_story_page, archive_dir, stored, fetch.at)
    has_selector = fetch.source == SPIDER or "body" in page.spider_values
    if earlier_page is None and has_selector:  # nothing can show that it is the page that has changed
        return new
    return await pool.read_with_earlier_text(page, new, text.body, earlier_page)


def _is_retracted_since(fetch: Fetch, stored: Story, new: Story) -> bool:
    """Return whether a retraction came after a fetch, and no later than *new*."""
    later_notices = [*other.notices for other in stored.fetches if fetch.at < other.at <= new.fetched]
    notices = {*later_notices, *new.notices} - set(fetch.notices)
    return any(notice.kind == "retraction" for notice in notices)


def _find_longer_text(stored: Story, new: Story) -> tuple[Fetch, Revision] | None:
    """Return the last text from before *new* that is much longer, with its first fetch.

    Only a text that was rightly read from the page counts, and not one that was imported or taken from a feed.
    """
    texts = {text.text_hash: text for text in all_revisions(stored)}
    earlier_fetches = [fetch for fetch in stored.fetches if fetch.at < new.fetched]
    first_fetches = [next(group) for _, group in groupby(earlier_fetches, key=lambda fetch: fetch.text_hash)]
    for fetch in reversed(first_fetches):
        text = texts.get(fetch.text_hash)
        is_from_page = fetch.source in ("", SPIDER) and not fetch.is_misread
        if text and is_from_page and is_much_shorter(new.body, text.body):
            return fetch, text
    return None
