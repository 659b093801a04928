"""Tells a changed selector from an outlet's edit, if a spider has set the title or the body of a story.

An archived page has the values of its time's selectors. So two pages are compared without the spider's values. Unless
they differ then, the change between their texts is "unverified". If they are the same, the new text also replaces the
old one where it would otherwise be taken for a teaser or an error notice. Only identical pages allow a teaser to
replace a text that the spider had selected, because the spider may have read a part that extraction doesn't see.

A spider's values are archived as JSON in the WARC header X-Aggregator-Spider-Values, which no response can reach. A
change is also unverified if a spider set only one of the two texts, if the earlier page is not archived, or if only the
spider finds a text. If both a selector and the extracted text have changed, the whole change counts as the outlet's.
"""

import asyncio
from dataclasses import replace
from itertools import groupby, pairwise
from pathlib import Path
from typing import Literal

from aggregator.drops import Drop
from aggregator.model import SPIDER, Fetch, Page, Story
from aggregator.pipeline.archive.archived_pages import find_story_page
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.workers.pool import ReaderPool, UnreadablePage
from aggregator.revisions.gained_pages import without_losses
from aggregator.revisions.merge import all_revisions, as_revision, is_substitute
from aggregator.revisions.worddiff import measure_change

_Comparison = Literal["identical", "same", "different", "unknown"]


async def mark_selector_changes(stored: Story, item: Item, pool: ReaderPool, archive_dir: Path) -> Story:
    """Return the item's story with corrected `fetches` on both sides of each change that may be a selector's."""
    story = item.read
    story = _with_present_source(story, item.to_fetch())
    fetches = {fetch.at: fetch for fetch in (item.to_fetch(), *stored.fetches, *story.fetches)}
    fetches[story.fetched] = _with_source_of(fetches[story.fetched], item.to_fetch())
    if not any(fetch.source == SPIDER for fetch in fetches.values()):
        return story
    fetches[story.fetched] = replace(fetches[story.fetched], text_hash=story.text_hash)
    unverified_times = {fetch.at for fetch in stored.fetches if fetch.is_unverified}
    stored_hashes = {fetch.at: fetch.text_hash for fetch in stored.fetches}
    texts = {text.text_hash: text for text in (*all_revisions(stored), as_revision(story))}

    async def load_page(fetch: Fetch) -> Page | None:
        if fetch.at == story.fetched:
            return item.page
        return await asyncio.to_thread(find_story_page, archive_dir, stored, fetch.at)

    corrected = {fetch.at: fetch for fetch in story.fetches}
    ordered = without_losses(fetches[at] for at in sorted(fetches))
    by_text = [list(group) for _, group in groupby(ordered, key=lambda fetch: fetch.text_hash)]
    for earlier_fetches, (later, *_) in pairwise(by_text):
        first, earlier = earlier_fetches[0], earlier_fetches[-1]  # all but the first may have shown a substitute
        if SPIDER not in (first.source, earlier.source, later.source):
            continue
        is_unverified = earlier.at in unverified_times  # as it was decided when the second of the two came
        old_hashes = stored_hashes.get(earlier.at), stored_hashes.get(later.at)
        if old_hashes != (earlier.text_hash, later.text_hash):  # one of the two is new, or now gives another text
            comparison = await _compare_pages(await load_page(first), await load_page(later), pool)
            was_decided = None not in old_hashes and len(set(old_hashes)) == 2
            if comparison != "unknown" or not was_decided:
                is_unverified = comparison != "different"
                is_teaser = is_substitute(texts.get(later.text_hash), texts.get(first.text_hash))
                is_loss = first.source == SPIDER and is_teaser
                is_proven = comparison == "identical" or (comparison == "same" and not is_loss)
                corrected[later.at] = replace(later, is_selector_change=is_proven)
        if is_unverified:
            corrected[earlier.at] = replace(corrected.get(earlier.at, earlier), is_unverified=True)
    return replace(story, fetches=tuple(corrected.values()))


def _with_present_source(story: Story, present: Fetch) -> Story:
    """Return a replayed story whose stored fetch says whether a selector gives its text now."""
    fetches = (_with_source_of(fetch, present) if fetch.at == present.at else fetch for fetch in story.fetches)
    return replace(story, fetches=tuple(fetches))


def _with_source_of(fetch: Fetch, present: Fetch) -> Fetch:
    """Return the fetch with the source of *present*, if one has a spider's values and the other has no source.

    `replay --reselect` may have given a page the values of a selector, or taken them away.
    """
    return replace(fetch, source=present.source) if {fetch.source, present.source} == {"", SPIDER} else fetch


async def _compare_pages(first: Page | None, second: Page | None, pool: ReaderPool) -> _Comparison:
    """Compare the texts of two pages without the spider's values. A minor change doesn't make them different."""
    if first is None or second is None:
        return "unknown"
    if first.body == second.body:
        return "identical"
    before, after = await _read_without_values(first, pool), await _read_without_values(second, pool)
    if before is None or after is None:
        return "unknown"
    if before.text_hash == after.text_hash:
        return "same"
    _, is_minor = measure_change((before.title, before.body), (after.title, after.body))
    return "same" if is_minor else "different"


async def _read_without_values(page: Page, pool: ReaderPool) -> Story | None:
    try:
        return await pool.read(replace(page, spider_values={}, headline=None))
    except Drop, UnreadablePage:
        return None
