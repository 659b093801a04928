"""Archives the raw page in ARCHIVE_DIR, so that `aggregator replay` can process it again without a network.

`archive_page` in aggregator/pipeline/run_pages.py refuses a page that was taken down, and writes the others.
"""

from aggregator.stage import Item, Stage


class Archive(Stage):
    """Append the page to the run's WARC file."""

    async def process(self, item: Item) -> Item:
        await self.run.archive_page(item.page)
        return item
