"""The first stage archives the raw page, so that it can be processed again later."""

from aggregator.stage import Item, Stage


class Archive(Stage):
    """Append the page to the run's WARC file."""

    async def process(self, item: Item) -> Item:
        await self.run.archive_page(item.page)
        return item
