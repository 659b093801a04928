"""Makes an edit "unverified" if the page still prints what the edit seems to have deleted.

`misread_check.py` keeps the text only after a large loss. A small one arrives, because it may be a line that never
belonged to the story, such as a link that has moved to the sidebar. But it doesn't show that the outlet made an edit.
"""

import asyncio
from dataclasses import replace
from itertools import pairwise
from pathlib import Path

from aggregator.drops import Drop
from aggregator.model import Page, Revision, Story
from aggregator.pipeline.archive.archived_pages import find_story_page
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.workers.pool import ReaderPool, UnreadablePage
from aggregator.revisions.gained_pages import without_losses
from aggregator.revisions.merge import all_revisions, as_revision, is_substitute


async def mark_printed_cuts(stored: Story, item: Item, pool: ReaderPool, archive_dir: Path) -> Story:
    """Return the item's story with the fetch before each such edit in its `fetches`, marked as unverified."""
    story = item.read
    if not item.is_from_page or story.kind == "live":  # a live blog has no silent edits
        return story
    fetches = {fetch.at: fetch for fetch in (item.to_fetch(), *stored.fetches, *story.fetches)}
    fetches[story.fetched] = replace(fetches[story.fetched], text_hash=story.text_hash)
    texts = {text.text_hash: text for text in (*story.revisions, *all_revisions(stored), as_revision(story))}
    unverified_times = {fetch.at for fetch in stored.fetches if fetch.is_unverified}

    corrected = {fetch.at: fetch for fetch in story.fetches}
    for earlier, later in pairwise(without_losses(fetches[at] for at in sorted(fetches))):
        # The other checks lift the mark of an edit whose two pages they have read, so that edit is judged again.
        is_undecided = story.fetched in (earlier.at, later.at) or earlier.at in unverified_times
        before, after = texts.get(earlier.text_hash), texts.get(later.text_hash)
        if earlier.is_unverified or not is_undecided or not before or not after or not _is_body_edit(before, after):
            continue
        page: Page | None = item.page
        if later.at != story.fetched:
            page = await asyncio.to_thread(find_story_page, archive_dir, stored, later.at)
        if page and await _prints_deleted_text(page, before, after, pool):
            corrected[earlier.at] = replace(earlier, is_unverified=True)
    return replace(story, fetches=tuple(corrected.values()))


def _is_body_edit(before: Revision, after: Revision) -> bool:
    """Return whether only the body was edited. A new headline is the outlet's edit, whatever else the page prints."""
    return before.title == after.title and before.body != after.body and not is_substitute(after, before)


async def _prints_deleted_text(page: Page, before: Revision, after: Revision, pool: ReaderPool) -> bool:
    try:
        return await pool.prints_deleted_text(page, before.body, after.body)
    except Drop, UnreadablePage:
        return False
