"""The base class of the item pipelines in ITEM_PIPELINES."""

import time
from abc import ABC, abstractmethod

lazy from scrapy.exceptions import DropItem  # worker processes import this module, and need neither

from aggregator.drops import Drop
from aggregator.errors import AggregatorError, ArchiveFull, BadSetting, IndexUnavailable
from aggregator.pipeline.blame import describe_failure, pipeline_name
from aggregator.pipeline.items.item import Item
lazy from aggregator.pipeline.components.fields import apply_edits
lazy from aggregator.pipeline.run import Run


class BaseStage(ABC):
    """A stage that is given its run, as in a replay. `aggregator.stage.Stage` finds that of a crawl by itself."""

    def __init__(self, run: Run) -> None:
        self.run = run

    @abstractmethod
    async def process(self, item: Item) -> Item:
        """Return the item after this stage. Raises Drop if the page is not to be indexed."""

    async def process_item(self, item: Item) -> Item:
        """Run `process` for Scrapy, and count the page if it is dropped or quarantined.

        Items of other types, such as the dictionaries of a plain spider, pass through unchanged.
        """
        if not isinstance(item, Item):
            return item
        start = time.perf_counter()
        try:
            if item.state.original and item.state.outcome is None:  # an earlier pipeline may have edited fields
                item = await apply_edits(item, self.run.pool)
            return await self.process(item)
        except DropItem:
            raise  # `ItemProcessor` counts it, like that of any pipeline
        except Drop as drop:
            await self.run.drop_item(item, drop)
            raise DropItem(f"{drop.reason} {item.page.url}") from None
        except (ArchiveFull, BadSetting, IndexUnavailable) as error:
            item.state.outcome = "rejected"
            self.run.stop(error)
            raise DropItem(f"not stored {item.page.url}") from None
        except Exception as error:  # noqa: BLE001 - one failing page must not stop the crawl
            await self.run.quarantine_item(item, self._explain_error(item, error))
            raise DropItem(f"quarantined {item.page.url}") from None
        finally:
            stage_name = type(self).__name__.lower()
            self.run.timings.record_stage(stage_name, time.perf_counter() - start)

    def _explain_error(self, item: Item, error: Exception) -> Exception:
        """Return the error to keep with a quarantined page. Our own errors already say what went wrong."""
        if isinstance(error, AggregatorError):
            return error
        return describe_failure(error, pipeline_name(self), item.page.url)
