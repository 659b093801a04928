"""Writes the stories and page log records of a run to the index, in batches and off the event loop."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.model import PageRecord, Story
from aggregator.pipeline.batch import Batch
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.posts.story_ids import StoryIdResolver
from aggregator.pipeline.writing import backfill_pages

BATCH_WAIT_S = 0.05  # how long a story waits for others
BATCH_PAUSE_S = 0.5  # the pause between two batches; a story in a batch of 10 costs half as much as in one of 2
# Scrapy stops downloading while MAX_PENDING_BYTES of pages are in the pipelines. So the pages that wait for the index
# are written when they take a third of that, and the rest keeps the workers busy meanwhile.
MAX_WAITING_BYTES = 4 << 20


class _Write(NamedTuple):
    """The arguments of one call of `write_story`."""

    item: Item
    must_be_new: bool


class BatchedIndexWriter:
    """Writes to the index so that concurrent writes share one call. All methods raise IndexUnavailable."""

    def __init__(
        self, index: Index, mute_restored: Callable[[Story], None], expects_pages: Callable[[], bool] = lambda: True
    ) -> None:
        """Create a writer with one batch for stories and one for page log records.

        expects_pages: returns whether further pages are being fetched or read, for which a batch may wait.
        """
        self._index = index
        self._mute_restored = mute_restored
        self._ids = StoryIdResolver(index, mute_restored)
        self._stories = Batch(
            self._put_items,
            wait_s=BATCH_WAIT_S,
            apart_s=BATCH_PAUSE_S,
            size_of=lambda write: len(write.item.page.body),
            max_waiting_bytes=MAX_WAITING_BYTES,
            expects_more=expects_pages,
        )
        self._records = Batch(self._put_records, wait_s=BATCH_WAIT_S, apart_s=BATCH_PAUSE_S, expects_more=expects_pages)

    async def write_story(self, item: Item, *, must_be_new: bool = False) -> Story:
        """Store the item's story, and return it as stored. Raises SoftError, or BadInput if the index rejects it.

        must_be_new: raise StoryExists if its id leads to a stored story.
        """
        item = replace(item, story=backfill_pages.admit_story(item.read, item.page))
        return await self._stories(_Write(item, must_be_new))

    async def write_record(self, record: PageRecord) -> None:
        """Write a record to the page log."""
        await self._records(record)

    def finish(self) -> Mapping[str, int]:
        """Wait until the stories are clustered and searchable. Returns, by site, how many moved to another URL."""
        self._index.refresh()
        moved = self._ids.merge_moved()
        self._ids = StoryIdResolver(self._index, self._mute_restored)  # a replay goes on with the next archived crawl
        if moved:
            self._index.refresh()
        return moved

    def _put_items(self, writes: Sequence[_Write]) -> Sequence[Story | Exception]:
        """Store a batch. Return, for each item, its story as it was stored, or the reason why it was not."""
        must_be_new = [position for position, write in enumerate(writes) if write.must_be_new]
        resolved = self._ids.resolve([write.item for write in writes], must_be_new)
        stories = [result for result in resolved if isinstance(result, Story)]
        stored = iter(self._put_stories(stories))
        self._ids.merge_redirected()
        # An item that got no id keeps its error. The others get the results of the index, which are in the same order.
        return [next(stored) if isinstance(result, Story) else result for result in resolved]

    def _put_stories(self, stories: Sequence[Story]) -> Sequence[Story | Exception]:
        """Store the stories. If the index rejects them, retry each alone, so that only the bad one fails."""
        try:
            return self._index.put(stories)
        except BadInput as error:
            if len(stories) == 1:
                return [error]
            return [self._put_stories([story])[0] for story in stories]

    def _put_records(self, records: Sequence[PageRecord]) -> list[None]:
        self._index.put_pages(records)
        return [None] * len(records)


def clamp_future_date(story: Story, record: PageRecord) -> Story:
    """Replace a publication time in the future by the time when the story was first fetched."""
    if story.published is None or story.published <= story.fetched or story.published_precision == "day":
        return story
    stored_date = record.published if record.story else None
    return replace(story, published=min(stored_date or story.fetched, story.fetched))
