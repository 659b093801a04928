"""Crawls a `ChangingOutlet` in this process: the real spider, stages and index, without a downloader or workers."""

import asyncio
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from functools import partial
from math import inf
from types import SimpleNamespace
from typing import Any

import pytest
from scrapy import Request
from scrapy.exceptions import DropItem
from scrapy.http import Response, TextResponse
from scrapy.signalmanager import SignalManager
from scrapy.spidermiddlewares.httperror import HttpError
from twisted.python.failure import Failure

from aggregator.config import Config
from aggregator.errors import IndexUnavailable
from aggregator.fetch.throttle import HostThrottles
from aggregator.index import Index, open_configured_index
from aggregator.pipeline import run as run_module
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.pipeline.rechecks import edit_check
from aggregator.pipeline.run import Run
from aggregator.pipeline.spider_values.collecting import collect_values
from aggregator.pipeline.workers import pool
from aggregator.pipeline.writing import writer
from aggregator.runs import ProjectRun, replay_unfinished
from aggregator.spiders import base
from pipelines.archive import Archive
from pipelines.index import Index as IndexStage
from pipelines.read import Read
from tests.support.changing_outlet import FEED, SITEMAP, ChangingOutlet

WRITES = frozenset({"put", "load", "update", "delete", "correct", "regroup", "put_pages"})


class QuaySpider(base.NewsSpider):
    name = "quay"
    feeds = (FEED,)
    sitemaps = (SITEMAP,)


class InlinePool:
    """Stands in for the worker processes."""

    def __init__(self, *arguments: Any) -> None:
        pass

    def submit(self, function: Callable[..., Any], *arguments: Any, **options: Any) -> Future[Any]:
        future: Future[Any] = Future()
        try:
            future.set_result(function(*arguments))
        except Exception as error:  # noqa: BLE001 - the caller gets it, as from a worker
            future.set_exception(error)
        return future

    def close(self) -> None:
        pass


class FailingIndex:
    """Refuses to write stories and pages after some writes, so that a run stops between two of them."""

    def __init__(self, index: Index, writes: float, before_write: Callable[[str], object] = lambda _: None) -> None:
        self._before_write = before_write
        self._index = index
        self._writes_left = writes

    def __getattr__(self, name: str) -> Any:
        return partial(self._write, name) if name in WRITES else getattr(self._index, name)

    def refresh(self) -> None:
        self._before_write("refresh")
        self._index.refresh()

    def _write(self, name: str, *arguments: Any) -> Any:
        self._before_write(name)
        self._writes_left -= 1
        if self._writes_left < 0:
            raise IndexUnavailable("interrupted")
        return getattr(self._index, name)(*arguments)


@contextmanager
def inline_workers(config: Config) -> Iterator[None]:
    """Let all runs read their pages in this process, and write without pauses."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(pool, "ProcessPool", InlinePool)
        patch.setattr(pool, "_pipeline", ReadPipeline.of(config))
        patch.setattr("aggregator.pipeline.writing.site_details.START_WAIT_S", 0)
        patch.setattr(edit_check, "Batch", partial(edit_check.Batch, wait_s=0, apart_s=0))
        patch.setattr(writer, "BATCH_WAIT_S", 0)
        patch.setattr(writer, "BATCH_PAUSE_S", 0)
        patch.setattr("aggregator.pipeline.batch.PAUSE_FACTOR", 0)
        patch.setattr(base, "get_throttles", lambda crawler: HostThrottles(1, 0, lambda: False))
        yield


def crawl(
    config: Config,
    outlet: ChangingOutlet,
    *,
    writes: float = inf,
    is_reversed: bool = False,
    edit_item: Any = None,
    again: bool = False,
    **hooks: Any,
) -> None:
    """writes: how many succeed; the run is then recovered from the archive. is_reversed: the order of responses."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(
            run_module, "open_configured_index", lambda _: FailingIndex(open_configured_index(config), writes, **hooks)
        )
        with ProjectRun(config, again=again) as run:
            asyncio.run(_crawl_site(run, outlet, is_reversed, edit_item))
    assert not run.site_counts["quay"].quarantined
    replay_unfinished(config, lambda message: None)


async def _crawl_site(run: Run, outlet: ChangingOutlet, is_reversed: bool, edit_item: Any = None) -> None:
    async def download(request: Request) -> Response:
        status, url, body = outlet.respond(request.url)
        content_type = "application/xml" if url in (FEED, SITEMAP) else "text/html"
        return TextResponse(url, status, {"Content-Type": content_type}, body, request=request, encoding="utf-8")

    async def fetch(request: Request) -> None:
        response = await download(request)
        if response.status in (200, *request.meta["handle_httpstatus_list"]):
            items = request.callback(response, **request.cb_kwargs)
        else:
            failure = Failure(HttpError(response))
            failure.request = request
            items = request.errback(failure)
        async for item in items:
            item = collect_values(item, pytest.fail)
            with suppress(DropItem):
                for stage in (Archive, Read, IndexStage):
                    item = await stage(run).process_item(item)

    spider = QuaySpider()
    spider.edit_item = edit_item or spider.edit_item
    spider.run, spider.config = run, run.config
    spider.crawler = SimpleNamespace(engine=SimpleNamespace(download_async=download), signals=SignalManager())
    requests = [request async for request in spider.start()]
    await asyncio.gather(*map(fetch, reversed(requests) if is_reversed else requests))
