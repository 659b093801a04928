"""The last stage: stores the story in the index."""

from dataclasses import replace

from aggregator.stage import Item, Stage


class Index(Stage):
    """Store the story, and count it as new, changed or unchanged."""

    async def process(self, item: Item) -> Item:
        stored = await self.run.index_item(item)
        return replace(item, story=stored)
