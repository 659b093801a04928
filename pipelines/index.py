"""Stores the story in Elasticsearch or in the embedded index, as the setting INDEX says.

`aggregator/pipeline/writing/writer.py` collects the stories into batches. On Elasticsearch,
`aggregator/index/elastic/stories.py` merges each batch with the stored stories, and writes it in bulk. Duplicates are
marked after that; see `pipelines/dedupe.py`.
"""

from dataclasses import replace

from aggregator.stage import Item, Stage


class Index(Stage):
    """Store the story, and count it as new, changed or unchanged."""

    async def process(self, item: Item) -> Item:
        stored = await self.run.index_item(item)
        return replace(item, story=stored)
