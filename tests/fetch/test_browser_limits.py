"""What the scripts of a rendered page may download is limited. tests/pipeline/test_browser.py runs a real browser."""

import asyncio
from unittest.mock import AsyncMock, Mock

import pytest
from scrapy.http import HtmlResponse, Request, Response
from scrapy.settings import Settings

from aggregator.fetch.browser import resources
from aggregator.fetch.browser.render import Render
from aggregator.fetch.browser.resources import PageRouter, ResourceLoader
from aggregator.fetch.failures import TooLarge

URL = "https://news.example/app.js"


@pytest.fixture
def download() -> AsyncMock:
    """Takes the place of Scrapy's engine, and answers each request with 100 bytes."""
    return AsyncMock(return_value=Response(URL, body=bytes(100)))


def request_resource(download: AsyncMock, times: int, resource_type: str = "script") -> None:
    """Let one page request the same URL several times. Only a script is cached."""
    request = Mock(url=URL, resource_type=resource_type, method="GET", headers={}, post_data_buffer=None)
    request.is_navigation_request.return_value = False
    loader = ResourceLoader(Mock(engine=Mock(download_async=download)))
    router = PageRouter(HtmlResponse("https://news.example/"), loader)

    async def answer_all() -> None:
        route = AsyncMock(request=request)
        for _ in range(times):
            await router.answer(route)

    asyncio.run(answer_all())


@pytest.mark.parametrize(("cache_bytes", "downloads"), [(100, 1), (99, 3)])
def test_scripts_are_cached_only_up_to_a_total_size(
    download: AsyncMock, monkeypatch: pytest.MonkeyPatch, cache_bytes: int, downloads: int
) -> None:
    monkeypatch.setattr(resources, "MAX_CACHE_BYTES", cache_bytes)
    request_resource(download, 3)
    assert download.await_count == downloads


def test_the_number_of_requests_of_a_page_is_limited(download: AsyncMock) -> None:
    request_resource(download, 120, "xhr")
    assert download.await_count == 100


def test_a_page_that_is_too_large_after_rendering_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    browser = Mock(render=AsyncMock(return_value="<p>A story.</p>" * 100))
    monkeypatch.setattr("aggregator.fetch.browser.chromium.Chromium", lambda crawler: browser)
    render = Render(Mock(settings=Settings({"DOWNLOAD_MAXSIZE": 1000})))
    page = HtmlResponse("https://news.example/", body=b"<script src=/app.js></script>")
    with pytest.raises(TooLarge, match="after rendering"):
        asyncio.run(render.process_response(Request(page.url), page))
