"""Stores the story in Elasticsearch or in the embedded index, as the setting INDEX says.

`index_item` in aggregator/pipeline/run_pages.py takes these steps. Their files are in aggregator/pipeline/:

1. takedowns/gate.py refuses a story that was taken down.
2. rechecks/edit_check.py decides whether the outlet has edited a story that is already stored.
3. posts/story_ids.py finds the stored story of the same post, even if its URL has changed.
4. writing/writer.py collects the stories into batches. The index merges each batch with its stored stories, and writes
   it in bulk. On Elasticsearch, that is aggregator/index/elastic/stories.py.

Duplicates are marked after that; see `dedupe.py`.
"""

from dataclasses import replace

from aggregator.stage import Item, Stage


class Index(Stage):
    """Store the story, and count it as new, changed or unchanged."""

    async def process(self, item: Item) -> Item:
        stored = await self.run.index_item(item)
        return replace(item, story=stored)
