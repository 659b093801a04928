"""Runs ITEM_PIPELINES without Scrapy's engine, for pages that come from an archive."""

import asyncio
import logging
from collections.abc import Mapping
from typing import Any

from scrapy import Spider, signals
from scrapy.crawler import Crawler
from scrapy.exceptions import DropItem, NotConfigured
from scrapy.utils.conf import build_component_list
from scrapy.utils.misc import build_from_crawler, load_object

from aggregator.config import project
from aggregator.errors import BadSetting
from aggregator.pipeline.blame import find_blamed_pipeline
from aggregator.pipeline.components.processor import ItemProcessor
from aggregator.pipeline.components.scrapy_settings import scrapy_settings
from aggregator.pipeline.components.stage import BaseStage
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.items.item_adapter import register_item_adapter
from aggregator.pipeline.run import Run

register_item_adapter()  # for the pipelines of a replay

log = logging.getLogger(__name__)
ITEM_TIMEOUT_S = 900  # a pipeline that waits for Twisted's reactor would wait for ever


class UnknownSiteSpider(Spider):
    """Stands in for the sites that have no spider."""

    name = "archive"


class _ReplayProcessor(ItemProcessor):
    """Runs the pipelines of one site for the run of a replay."""

    def __init__(self, run: Run, pipelines: list[Any], crawler: Crawler) -> None:
        super().__init__(*pipelines, crawler=crawler)
        self._run = run

    def get_run(self) -> Run:
        return self._run


class SitePipelines:
    """The pipelines of each site, as a crawl of it would build them. Their crawler has a spider but no engine.

    spiders: the spider classes by name.
    """

    def __init__(self, run: Run, spiders: Mapping[str, type]) -> None:
        self._run = run
        self._spiders = spiders
        self._settings = scrapy_settings(run.config)
        self._opened: dict[type, tuple[Crawler, ItemProcessor]] = {}

    async def open(self, site: str) -> None:
        """Build and open the pipelines of a site, unless they are open. Raises BadSetting."""
        spider_class = self._spider_class(site)
        if spider_class in self._opened:
            return
        try:
            crawler = self._create_crawler(spider_class)
            processor = _ReplayProcessor(self._run, self._build_pipelines(crawler), crawler)
            await processor.open_spider_async()
        except BadSetting:
            raise
        except Exception as error:  # a pipeline can run any code
            raise BadSetting(
                f"ITEM_PIPELINES: the pipelines of {site!r} cannot be opened for archived pages "
                f"({type(error).__name__}: {error}). Fix the pipeline; no page is lost"
            ) from error
        self._opened[spider_class] = crawler, processor
        await crawler.signals.send_catch_log_async(signals.spider_opened, spider=crawler.spider)

    async def process(self, item: Item) -> None:
        """Send an item through the pipelines of its site, which must be open."""
        _, processor = self._opened[self._spider_class(item.page.site)]
        try:
            async with asyncio.timeout(ITEM_TIMEOUT_S):
                await processor.process_page(item)
        except DropItem:
            return  # it has been counted
        except Exception as error:
            if find_blamed_pipeline(error):
                return  # it has been logged and counted
            problem = f"the pipeline {item.state.pipeline} did not finish {item.page.url}"
            log.exception("%s", problem)
            if item.state.outcome is None:
                await self._run.quarantine_item(item, TimeoutError(problem))

    async def close(self) -> None:
        """Close all pipelines. A failure is only logged, as in Scrapy."""
        for crawler, processor in self._opened.values():
            try:
                await processor.close_spider_async()
            except Exception:
                log.exception("a pipeline failed to close")
            await crawler.signals.send_catch_log_async(signals.spider_closed, spider=crawler.spider, reason="finished")
        self._opened.clear()

    def _spider_class(self, site: str) -> type:
        return self._spiders.get(site, UnknownSiteSpider)

    def _create_crawler(self, spider_class: Any) -> Crawler:
        """Return a crawler with the parts that pipelines use: a spider, settings, statistics and a fingerprinter."""
        crawler = Crawler(spider_class, self._settings)
        try:
            crawler.spider = spider_class.from_crawler(crawler)
        except TypeError:  # it needs arguments, which only its crawl had
            crawler.spider = UnknownSiteSpider.from_crawler(crawler, name=spider_class.name)
        crawler.addons.load_settings(crawler.settings)
        stats_class = load_object(crawler.settings["STATS_CLASS"])
        crawler.stats = stats_class(crawler)
        fingerprinter = load_object(crawler.settings["REQUEST_FINGERPRINTER_CLASS"])
        crawler.request_fingerprinter = build_from_crawler(fingerprinter, crawler)
        return crawler

    def _build_pipelines(self, crawler: Crawler) -> list[Any]:
        """Return the enabled pipelines in their order. Our stages get the run directly, as there is no crawl."""
        pipelines = []
        for path in build_component_list(crawler.settings.getwithbase("ITEM_PIPELINES")):
            cls = project.load(path, "ITEM_PIPELINES") if isinstance(path, str) else path
            try:
                pipeline = cls(self._run) if issubclass(cls, BaseStage) else build_from_crawler(cls, crawler)
            except NotConfigured:
                continue
            pipelines.append(pipeline)
        return pipelines
