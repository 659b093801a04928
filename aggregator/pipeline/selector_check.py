"""Tells a changed selector from an outlet's edit, if a spider has set the title or the body of a story.

The callback cannot be run again on an archived page. So two pages are compared without the spider's values. If they
don't differ then, both texts are kept, and the change between them is "unverified".
"""

import asyncio
from dataclasses import replace
from itertools import pairwise
from pathlib import Path

from aggregator.drops import Drop
from aggregator.model import SPIDER, Fetch, Page, Story
from aggregator.pipeline.archived_pages import find_story_page
from aggregator.pipeline.item import Item
from aggregator.pipeline.workers.pool import ReaderPool, UnreadablePage
from aggregator.revisions.worddiff import measure_change


async def mark_selector_changes(stored: Story, item: Item, pool: ReaderPool, archive_dir: Path) -> Story:
    """Return the item's story with `is_unverified` on each fetch after which only the spider's text has changed."""
    story = item.read
    fetches = {story.fetched: item.to_fetch()}
    fetches |= {fetch.at: fetch for fetch in (*stored.fetches, *story.fetches)}
    if not any(fetch.source == SPIDER for fetch in fetches.values()):
        return story
    fetches[story.fetched] = replace(fetches[story.fetched], text_hash=story.text_hash)
    unverified_times = {fetch.at for fetch in stored.fetches if fetch.is_unverified}
    is_new_fetch = all(fetch.at != story.fetched for fetch in stored.fetches)

    async def is_unverified(earlier: Fetch, later: Fetch) -> bool:
        if not is_new_fetch or story.fetched not in (earlier.at, later.at):
            return earlier.at in unverified_times  # as it was decided when the second of them came
        other = earlier if later.at == story.fetched else later
        archived = await asyncio.to_thread(find_story_page, archive_dir, stored, other.at)
        return archived is None or not await _has_outlet_edited(archived, item.page, pool)

    corrected = {fetch.at: fetch for fetch in story.fetches}
    for earlier, later in pairwise(fetches[at] for at in sorted(fetches)):
        has_new_text = SPIDER in (earlier.source, later.source) and earlier.text_hash != later.text_hash
        if has_new_text and await is_unverified(earlier, later):
            corrected[earlier.at] = replace(earlier, is_unverified=True)
    return replace(story, fetches=tuple(corrected.values()))


async def _has_outlet_edited(first: Page, second: Page, pool: ReaderPool) -> bool:
    """Return whether two pages differ substantially without the spider's values. A few words would prove nothing."""
    before, after = await _read_without_values(first, pool), await _read_without_values(second, pool)
    if before is None or after is None:
        return before != after  # if only the spider finds the text of both, nothing can be verified
    if before.text_hash == after.text_hash:
        return False
    _, is_minor = measure_change((before.title, before.body), (after.title, after.body))
    return not is_minor


async def _read_without_values(page: Page, pool: ReaderPool) -> Story | None:
    try:
        return await pool.read(replace(page, spider_values={}, headline=None))
    except (Drop, UnreadablePage):
        return None
