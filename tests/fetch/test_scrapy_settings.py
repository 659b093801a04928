"""Scrapy's settings and signals are honoured, or a warning says that they are not."""

from collections.abc import Iterator
from typing import Any

import pytest
from scrapy import signals
from scrapy.crawler import Crawler
from scrapy.exceptions import StopDownload
from scrapy.robotstxt import RobotParser

from aggregator.fetch.addon import SCRAPY_PROXY, SCRAPY_RETRY
from tests.fetch.crawls import Crawls
from tests.fetch.test_addon import updated
from tests.spiders.paper import Paper, Sheet


@pytest.fixture
def paper() -> Iterator[Paper]:
    with Paper() as site:
        site.put("/robots.txt", "User-agent: *\nAllow: /")
        site.put("/page", "<html>hello</html>")
        yield site


class OnlyFeeds(RobotParser):
    @classmethod
    def from_crawler(cls, crawler: Crawler, robotstxt_body: bytes) -> "OnlyFeeds":
        return cls()

    def allowed(self, url: str | bytes, user_agent: str | bytes) -> bool:
        return "feed" in str(url)


class Listener:
    """Counts bytes, and stops the downloads whose path asks for it."""

    def __init__(self, crawler: Crawler) -> None:
        self.stats = crawler.stats
        crawler.signals.connect(self.on_headers, signals.headers_received)
        crawler.signals.connect(self.on_bytes, signals.bytes_received)

    @classmethod
    def from_crawler(cls, crawler: Crawler) -> "Listener":
        return cls(crawler)

    def on_headers(self, headers: Any, body_length: int, request: Any, spider: Any) -> None:
        if request.url.endswith("/head-only"):
            raise StopDownload(fail=False)

    def on_bytes(self, data: bytes, request: Any, spider: Any) -> None:
        if request.url.endswith("/unwanted"):
            raise StopDownload
        self.stats.inc_value("heard", len(data))


def test_a_size_limit_of_zero_rejects_nothing(crawls: Crawls, paper: Paper) -> None:
    crawl = crawls.crawl(paper.url("/page"), ALLOWED_PRIVATE_HOSTS=[paper.address], DOWNLOAD_MAXSIZE=0)
    assert crawl.outcomes[paper.url("/page")].body == b"<html>hello</html>"


def test_a_projects_robots_parser_decides(crawls: Crawls, paper: Paper) -> None:
    crawl = crawls.crawl(paper.url("/page"), ALLOWED_PRIVATE_HOSTS=[paper.address], ROBOTSTXT_PARSER=OnlyFeeds)
    assert crawl.outcomes[paper.url("/page")].reason == "robots"


def test_without_the_retry_middleware_nothing_is_retried(crawls: Crawls, paper: Paper) -> None:
    paper.sheets["/broken"] = Sheet(b"", 500)
    off = {SCRAPY_RETRY: None, SCRAPY_PROXY: None}
    crawl = crawls.crawl(paper.url("/broken"), ALLOWED_PRIVATE_HOSTS=[paper.address], DOWNLOADER_MIDDLEWARES=off)
    assert paper.statuses("/broken") == [500]
    assert crawl.log == ()


def test_download_signals_are_sent_and_can_stop_a_download(crawls: Crawls, paper: Paper) -> None:
    paper.put("/head-only", "long")
    paper.put("/unwanted", "long")
    urls = [paper.url(path) for path in ("/page", "/head-only", "/unwanted")]
    crawl = crawls.crawl(*urls, ALLOWED_PRIVATE_HOSTS=[paper.address], ROBOTSTXT_OBEY=False, EXTENSIONS={Listener: 1})
    _, head_only, unwanted = (crawl.outcomes[url] for url in urls)
    assert crawl.stats["heard"] == str(len("<html>hello</html>"))
    assert head_only.body == b""
    assert head_only.flags == ("download_stopped",)
    assert unwanted.reason == "error StopDownload"


@pytest.mark.parametrize(
    ("name", "value", "advice"),
    [
        ("DOWNLOAD_HANDLERS", {"https": "scrapy_playwright.handler.ScrapyPlaywrightDownloadHandler"}, "needs_browser"),
        ("DOWNLOADER_MIDDLEWARES", {"scrapy.downloadermiddlewares.robotstxt.RobotsTxtMiddleware": None}, "_OBEY"),
        ("DOWNLOAD_FAIL_ON_DATALOSS", False, "docs/scrapy.md"),
    ],
)
def test_an_ignored_setting_is_reported_once(
    caplog: pytest.LogCaptureFixture, name: str, value: object, advice: str
) -> None:
    updated(**{name: value})
    updated(**{name: value})
    (message,) = caplog.messages
    assert message.startswith(name)
    assert advice in message
