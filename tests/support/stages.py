"""Runs the stages in `pipelines/` on single pages, in this process."""

import asyncio

from aggregator.config import Config
from aggregator.model import Page, Story
from aggregator.pipeline.run import Run
from aggregator.reading import Reading
from aggregator.runs import ProjectRun
from aggregator.stage import Item, ReadStage, Stage
from pipelines.extract import Extract
from tests.support.inline_crawl import inline_workers
from tests.support.pages import make_page


def read_markup(markup: str, *stages: type[ReadStage], **settings: object) -> Story:
    """Return the story of a page after `Extract` and these stages."""
    config = Config.load().model_copy(update=settings)
    reading = Reading.open(make_page(markup))
    for stage in (Extract, *stages):
        reading.story = stage(config).process(reading)
    return reading.story


def process_page(config: Config, page: Page, *stages: type[Stage]) -> Item:
    """Return the item of a page after these stages, in a run of its own. Raises Drop."""

    async def process(run: Run) -> Item:
        item = Item.of(page)
        for stage in stages:
            item = await stage(run).process(item)
        return item

    with inline_workers(config), ProjectRun(config) as run:
        return asyncio.run(process(run))
