"""Runs ITEM_PIPELINES, and gives a page an outcome whatever the project's own pipelines do with it."""

from abc import abstractmethod
from collections import deque
from collections.abc import Callable
from typing import Any

from scrapy.crawler import Crawler
from scrapy.exceptions import DropItem
from scrapy.pipelines import ItemPipelineManager

from aggregator.custom_fields import warn_once
from aggregator.drops import Drop, PipelineDrop
from aggregator.errors import BadInput
from aggregator.pipeline.blame import blame_pipeline, describe_failure, pipeline_name
from aggregator.pipeline.components.fields import pending_edits
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.items.item_adapter import register_item_adapter
lazy from aggregator.pipeline.run import Run

register_item_adapter()  # for the pipelines of a crawl


ORDER_ADVICE = "give it a number between those of Read and Index in ITEM_PIPELINES, such as 250"


class ItemProcessor(ItemPipelineManager):
    """Counts a page that an ordinary pipeline drops, and quarantines one on which it fails.

    Without an outcome, the page would count as unfinished, and the next crawl would recover it from the archive.
    """

    def __init__(self, *middlewares: Any, crawler: Crawler | None = None) -> None:
        super().__init__(*middlewares, crawler=crawler)
        # Scrapy doesn't say which pipeline has failed, so a step before each of them notes its name on the item.
        pipelines = [pipeline for pipeline in middlewares if hasattr(pipeline, "process_item")]
        steps: deque[Callable[..., Any] | None] = deque()
        for pipeline, process_item in zip(pipelines, self.methods["process_item"], strict=True):
            steps.append(_make_naming_step(pipeline_name(pipeline)))
            steps.append(process_item)
        self.methods["process_item"] = steps

    @abstractmethod
    def get_run(self) -> Run:
        """Return the run that records the outcomes."""

    async def process_page(self, item: Item) -> Any:
        """Return the item after all pipelines. Raises DropItem, or the error of a pipeline."""
        try:
            result = await super().process_item_async(item)
        except (Drop, DropItem) as drop:
            await self._record_drop(item, drop)
            if isinstance(drop, DropItem):
                raise
            raise DropItem(f"{drop.reason} {item.page.url}") from None
        except Exception as error:
            await self._record_error(item, describe_failure(error, item.state.pipeline, item.page.url))
            raise
        if not isinstance(result, Item):
            await self._record_lost_item(item, result)
        elif item.state.outcome == "indexed" and pending_edits(item):
            warn_once(f"a pipeline edited a story that was already indexed; to index its edits, {ORDER_ADVICE}")
        return result

    async def _record_drop(self, item: Item, drop: Exception) -> None:
        if item.state.outcome == "indexed":
            warn_once(f"a pipeline dropped a story that was already indexed; to keep it out, {ORDER_ADVICE}")
        elif item.state.outcome is None:
            if not isinstance(drop, Drop):  # it is Scrapy's DropItem
                drop = PipelineDrop(str(drop))
            await self.get_run().drop_item(item, drop)

    async def _record_lost_item(self, item: Item, result: object) -> None:
        """Quarantine a page for which a pipeline returned something else. After `Index`, a pipeline may do that.

        Raises DropItem if the pipeline returned nothing, because a feed export would fail on that.
        """
        if item.state.outcome is not None:
            return
        pipeline = item.state.pipeline
        problem = f"the pipeline {pipeline} returned {type(result).__name__} instead of the item"
        mistake = BadInput(f"{problem} {item.page.url}")
        blame_pipeline(mistake, pipeline)
        await self.get_run().quarantine_item(item, mistake)
        if result is None:
            raise DropItem(f"quarantined {item.page.url}")

    async def _record_error(self, item: Item, error: BadInput) -> None:
        """Quarantine the page. If it is already indexed, only report the error."""
        if item.state.outcome is None:
            await self.get_run().quarantine_item(item, error)
        else:
            self.get_run().report_pipeline_error(item, error)


def _make_naming_step(name: str) -> Callable[[Any], Any]:
    """Return a step that notes on an item that the pipeline *name* receives it next."""

    def note_name(item: Any) -> Any:
        if isinstance(item, Item):
            item.state.pipeline = name
        return item

    return note_name
