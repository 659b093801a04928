"""Scrapy's settings and signals are honoured, or a warning says that they are not."""

from collections.abc import Iterator
from typing import Any

import pytest
from scrapy import Request, signals
from scrapy.crawler import Crawler
from scrapy.exceptions import StopDownload
from scrapy.robotstxt import RobotParser

from aggregator.config.settings import MAX_DOWNLOAD_BYTES
from aggregator.fetch.addon import SCRAPY_PROXY, SCRAPY_RETRY, size_limit
from tests.support.fetcher import Fetcher, apply_addon
from tests.support.mock_site import MockResponse, MockSite


@pytest.fixture
def site() -> Iterator[MockSite]:
    with MockSite() as site:
        site.put("/robots.txt", "User-agent: *\nAllow: /")
        site.put("/page", "<html>hello</html>")
        yield site


class FeedsOnlyParser(RobotParser):
    @classmethod
    def from_crawler(cls, crawler: Crawler, robotstxt_body: bytes) -> FeedsOnlyParser:
        return cls()

    def allowed(self, url: str | bytes, user_agent: str | bytes) -> bool:
        return "feed" in str(url)


class SignalListener:
    """Counts bytes, and stops the downloads of /head-only and /unwanted."""

    def __init__(self, crawler: Crawler) -> None:
        self.stats = crawler.stats
        crawler.signals.connect(self.on_headers, signals.headers_received)
        crawler.signals.connect(self.on_bytes, signals.bytes_received)

    @classmethod
    def from_crawler(cls, crawler: Crawler) -> SignalListener:
        return cls(crawler)

    def on_headers(self, headers: Any, body_length: int, request: Any, spider: Any) -> None:
        if request.url.endswith("/head-only"):
            raise StopDownload(fail=False)

    def on_bytes(self, data: bytes, request: Any, spider: Any) -> None:
        if request.url.endswith("/unwanted"):
            raise StopDownload
        self.stats.inc_value("bytes_received", len(data))


def test_a_size_limit_of_zero_rejects_nothing(fetcher: Fetcher, site: MockSite) -> None:
    result = fetcher.fetch(site.url("/page"), ALLOWED_PRIVATE_HOSTS=[site.address], DOWNLOAD_MAXSIZE=0)
    assert result.outcomes[site.url("/page")].body == b"<html>hello</html>"


def test_a_custom_robots_txt_parser_is_used(fetcher: Fetcher, site: MockSite) -> None:
    result = fetcher.fetch(site.url("/page"), ALLOWED_PRIVATE_HOSTS=[site.address], ROBOTSTXT_PARSER=FeedsOnlyParser)
    assert result.outcomes[site.url("/page")].reason == "robots"


def test_without_the_retry_middleware_nothing_is_retried(fetcher: Fetcher, site: MockSite) -> None:
    site.responses["/broken"] = MockResponse(b"", 500)
    disabled = {SCRAPY_RETRY: None, SCRAPY_PROXY: None}
    result = fetcher.fetch(site.url("/broken"), ALLOWED_PRIVATE_HOSTS=[site.address], DOWNLOADER_MIDDLEWARES=disabled)
    assert site.statuses("/broken") == [500]
    assert result.warnings == ()


def test_download_signals_are_sent_and_can_stop_a_download(fetcher: Fetcher, site: MockSite) -> None:
    site.put("/head-only", "long")
    site.put("/unwanted", "long")
    urls = [site.url(path) for path in ("/page", "/head-only", "/unwanted")]
    result = fetcher.fetch(
        *urls, ALLOWED_PRIVATE_HOSTS=[site.address], ROBOTSTXT_OBEY=False, EXTENSIONS={SignalListener: 1}
    )
    _, head_only, unwanted = (result.outcomes[url] for url in urls)
    assert result.stats["bytes_received"] == str(len("<html>hello</html>"))
    assert head_only.body == b""
    assert head_only.flags == ("download_stopped",)
    assert unwanted.reason == "error StopDownload"


@pytest.mark.parametrize(
    ("name", "value", "advice"),
    [
        ("DOWNLOAD_HANDLERS", {"https": "scrapy_playwright.handler.ScrapyPlaywrightDownloadHandler"}, "needs_browser"),
        ("DOWNLOADER_MIDDLEWARES", {"scrapy.downloadermiddlewares.robotstxt.RobotsTxtMiddleware": None}, "_OBEY"),
        ("DOWNLOAD_FAIL_ON_DATALOSS", False, "Remove the setting"),
    ],
)
def test_an_ignored_setting_is_reported_once(
    caplog: pytest.LogCaptureFixture, name: str, value: object, advice: str
) -> None:
    apply_addon(**{name: value})
    apply_addon(**{name: value})
    (message,) = caplog.messages
    assert message.startswith(name)
    assert advice in message


def test_a_size_limit_of_zero_means_the_highest_one() -> None:
    assert size_limit(Request("https://news.example/", meta={"download_maxsize": 0}), 1000) == MAX_DOWNLOAD_BYTES
