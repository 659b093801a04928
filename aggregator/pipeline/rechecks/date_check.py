"""Keeps a recheck from moving a story's date only because time has passed.

"Today at 6 PM" and "2 hours ago" give another date at each fetch, and the first fetch was the closest to the truth.
"""

from dataclasses import replace

from aggregator.drops import Drop
from aggregator.model import PRINTED_DATE_SOURCES, Page, Story
from aggregator.pipeline.workers.pool import ReaderPool, UnreadablePage
from aggregator.revisions.merge import SAME_TEXT_SHARE, with_date_of
from aggregator.revisions.substitutes import share_of_known_words


async def keep_stored_date(stored: Story, new: Story, page: Page, pool: ReaderPool) -> Story:
    """Return the new story, with the stored date if its page would have given another date at the first fetch."""
    first_fetch = min((fetch.at for fetch in stored.fetches), default=stored.fetched)
    if new.fetched <= first_fetch or not _may_have_drifted(stored, new):
        return new
    feed_time = stored.published if stored.published_source == "feed" else None
    try:
        at_first_fetch = await pool.read(replace(page, fetched=first_fetch, listed=page.listed or feed_time))
    except Drop, UnreadablePage:
        return new
    if at_first_fetch.published == new.published:  # the outlet has corrected the date, or we read it better
        return new
    return with_date_of(new, stored)


def _may_have_drifted(stored: Story, new: Story) -> bool:
    """Return whether the same news has another printed date.

    Today's horoscope has a new date by right, and so does a new headline and lead above the old text.
    """
    if new.published_source not in PRINTED_DATE_SOURCES or stored.published in (None, new.published):
        return False
    if new.title != stored.title:
        return new.body == stored.body
    return share_of_known_words(stored.body, new.body) >= SAME_TEXT_SHARE
