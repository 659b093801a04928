"""Archives the raw page in ARCHIVE_DIR, so that `aggregator replay` can process it again without a network."""

from aggregator.stage import Item, Stage


class Archive(Stage):
    """Append the page to the run's WARC file."""

    async def process(self, item: Item) -> Item:
        await self.run.archive_page(item.page)
        return item
