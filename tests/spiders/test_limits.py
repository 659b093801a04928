"""A crawl limits its queue and its backlog. A crawl and a check limit the unpacked size of a sitemap."""

import asyncio
import gzip
from datetime import UTC, datetime
from unittest.mock import AsyncMock, Mock

import pytest
from scrapy import signals
from scrapy.http import Response

from aggregator.config import Config
from aggregator.crawl.discovery import sitemaps
from aggregator.crawl.pages.single_fetch import PageUnavailable
from aggregator.operations.sites.check import SiteCheck, SiteChecker
from aggregator.runs import ProjectRun
from aggregator.spiders import base
from tests.support.inline_crawl import inline_workers
from tests.support.pages import make_page
from tests.support.stories import START, make_page_record

pytestmark = pytest.mark.usefixtures("small_gazetteer")

SITEMAP = "https://tattle.example/news.xml"
STORY = "https://tattle.example/news/the-ferry-is-late"
SITEMAP_BYTES = 5000
# The larger of the two limits applies.
size_limits = pytest.mark.parametrize(
    ("protocol_limit", "download_maxsize", "is_read"),
    [(SITEMAP_BYTES, 1000, True), (1000, SITEMAP_BYTES, True), (1000, 1000, False)],
)


class Tattle(base.NewsSpider):
    name = "tattle"
    sitemaps = (SITEMAP,)


def make_gzipped_sitemap():
    entry = f"<url><loc>{STORY}</loc><lastmod>{datetime.now(UTC).isoformat()}</lastmod></url>"
    return gzip.compress(f"<urlset>{entry}</urlset>".encode().ljust(SITEMAP_BYTES))


@pytest.fixture
def spider():
    """A spider whose sitemap is empty. Its crawler sends no request."""
    spider = Tattle()
    spider.crawler = AsyncMock()
    serve_sitemap(spider, b"<urlset></urlset>")
    return spider


@pytest.fixture
def start(spider, tmp_path):
    """A function that returns the spider's first requests. due_pages: how many pages of the page log are due."""

    async def list_requests():
        return [request async for request in spider.start()]

    def start(due_pages=0, **settings):
        folders = {"index": f"embedded:{tmp_path / 'index'}", "archive_dir": tmp_path / "archive"}
        config = Config.load().model_copy(update={**folders, "read_stages": (), **settings})
        with inline_workers(config), ProjectRun(config) as run:
            run.index.put_pages([make_page_record(f"{STORY}-{number}", next_due=START) for number in range(due_pages)])
            spider.run, spider.config = run, config
            return asyncio.run(list_requests())

    return start


def serve_sitemap(spider, body):
    def download(request):
        return Response(request.url, 200 if request.url == SITEMAP else 404, body=body, request=request)

    spider.crawler.engine.download_async.side_effect = download


def test_a_spider_waits_for_the_scheduler_whenever_its_queue_is_full(spider, start, monkeypatch):
    monkeypatch.setattr(base, "MAX_QUEUED_REQUESTS", 2)
    assert len(start(due_pages=5)) == 5
    waits = spider.crawler.signals.wait_for.await_args_list
    assert [wait.args for wait in waits] == [(signals.scheduler_empty,)] * 2


def test_only_a_part_of_a_large_backlog_is_loaded(spider, start):
    start(due_pages=20, max_stories_per_crawl=2)
    assert spider.crawl_counts.discovered == 10


@size_limits
def test_a_crawl_unpacks_a_sitemap_only_up_to_the_limit(
    spider, start, monkeypatch, protocol_limit, download_maxsize, is_read
):
    monkeypatch.setattr(sitemaps, "MAX_BYTES", protocol_limit)
    serve_sitemap(spider, make_gzipped_sitemap())
    requests = start(download_maxsize=download_maxsize)
    assert [request.url for request in requests] == ([STORY] if is_read else [])


@size_limits
def test_a_check_unpacks_a_sitemap_only_up_to_the_limit(monkeypatch, protocol_limit, download_maxsize, is_read):
    async def fetch(url):
        if url != SITEMAP:
            raise PageUnavailable("not found")
        return make_page(make_gzipped_sitemap(), url)

    monkeypatch.setattr(sitemaps, "MAX_BYTES", protocol_limit)
    config = Config.load().model_copy(update={"download_maxsize": download_maxsize})
    result = SiteCheck(Tattle.name)
    asyncio.run(SiteChecker(config, Mock(), Tattle(), result).check(fetch))
    assert result.findings[0].detail.startswith("1 link") == is_read
