"""Extracts the story from a page, in a worker process.

`read_item` in aggregator/pipeline/run_pages.py hands the page to a worker, in which
aggregator/pipeline/extraction/read_stages.py runs the stages. A page with status 404 or 410 goes to
aggregator/pipeline/error_pages.py, because some sites send a whole story with that status.
"""

from dataclasses import replace

from aggregator.drops import Gone
from aggregator.pipeline import error_pages
from aggregator.revisions.removal import GONE_STATUSES
from aggregator.stage import Item, Stage


class Read(Stage):
    """Run READ_STAGES in a worker process."""

    async def process(self, item: Item) -> Item:
        """Return the item with its story. Raises Gone if the response says that the story does not exist."""
        if item.page.status not in GONE_STATUSES:
            return await self.run.read_item(item)
        if story := await error_pages.recover_story(self.run.pool, item.page):
            return replace(item, story=story)
        raise Gone(f"{item.page.url}: the story is gone (HTTP {item.page.status})")
