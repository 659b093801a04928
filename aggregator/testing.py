"""Helps a project to test its spiders on saved pages, without a network or an index."""

import asyncio
import inspect
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from scrapy import Spider
from scrapy.crawler import Crawler
from scrapy.utils.misc import arg_to_iter

from aggregator.config import Config
from aggregator.crawl.pages.item_editing import run_item_editor, to_response
from aggregator.errors import BadInput
from aggregator.model import Page, Story
from aggregator.pipeline.components.scrapy_settings import scrapy_settings
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.spider_values.collecting import collect_values
from aggregator.reading import files
from aggregator.spiders.base import NewsSpider
from aggregator.utils.urls import join_url


def read_saved_page(spider_class: type[Spider], path: str | Path, url: str, *, callback: str = "parse") -> Story:
    """Pass a saved page through a spider and READ_STAGES, and return its story. Item pipelines don't run.

    url: where the page came from.
    callback: the method of a plain spider that yields the item. A `NewsSpider` gets the page in `edit_item`.
    Raises Drop if the page is not a story, and BadInput for a mistake that a crawl would only warn of.
    """
    if not join_url("", url):
        raise BadInput(f"{url!r} is not the URL of a page; give one that starts with https://")
    config = Config.load()
    spider = spider_class.from_crawler(Crawler(spider_class, scrapy_settings(config)))
    body = files.read_page_file(Path(path), config.download_maxsize)
    page = files.page_from_bytes(body, url, datetime.now(UTC))
    if isinstance(spider, NewsSpider):
        item = run_item_editor(spider.edit_item, Item.of(replace(page, site=spider.name)), _fail)
    else:
        item = asyncio.run(_run_callback(spider, callback, page))
    page = collect_values(item, _fail).page
    return ReadPipeline.of(config).read(replace(page, site=page.site or spider.name)).story


async def _run_callback(spider: Spider, callback: str, page: Page) -> Item:
    """Return the first `Item` that a callback of any kind gives."""
    output: Any = getattr(spider, callback)(to_response(page))
    if inspect.isawaitable(output):
        output = await output
    if inspect.isasyncgen(output):
        output = [result async for result in output]
    for result in arg_to_iter(output):
        if isinstance(result, Item):
            return result
    raise BadInput(f"{type(spider).__name__}.{callback} gave no Item for {page.url}; name another with callback=")


def _fail(problem: str) -> None:
    raise BadInput(problem)
