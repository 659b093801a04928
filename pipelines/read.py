"""Has the page read in another process."""

from dataclasses import replace

from aggregator.drops import Gone
from aggregator.index.texts.removal import GONE
from aggregator.pipeline import error_pages
from aggregator.stage import Item, Stage


class Read(Stage):
    """Run READ_STAGES in a reading process."""

    async def process(self, item: Item) -> Item:
        """Raises Gone if the page is the answer that there is no such story."""
        if item.page.status not in GONE:
            return replace(item, story=await self.run.pool.read(item.page))
        if story := await error_pages.story(self.run.pool, item.page):
            return replace(item, story=story)
        raise Gone(f"{item.page.url}: answered {item.page.status}; nothing to do unless it lasts")
