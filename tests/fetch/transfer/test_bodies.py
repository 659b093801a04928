"""The middleware that decompresses a body and detects its type."""

import gzip

import pytest
from scrapy.http import HtmlResponse, Request, Response, XmlResponse

from aggregator.fetch.failures import TooLarge
from aggregator.fetch.transfer.bodies import Bodies
from tests.support.exchange import STORY_HTML
from tests.support.fetcher import Fetcher
from tests.support.hostile_server import HostileServer

URL = "http://news.example/story"


def process_response(body: bytes, method: str = "GET", url: str = URL, **headers: str) -> Response:
    """Pass a response through the `Bodies` middleware."""
    header_values = {name.replace("_", "-"): value for name, value in headers.items()}
    request = Request(url, method=method)
    return Bodies(100_000).process_response(request, Response(url, headers=header_values, body=body))


def test_a_compressed_page_becomes_a_plain_html_response() -> None:
    response = process_response(
        gzip.compress(STORY_HTML.encode()), Content_Type="text/html; charset=utf-8", Content_Encoding="gzip"
    )
    assert isinstance(response, HtmlResponse)
    assert response.text == STORY_HTML
    assert "Content-Encoding" not in response.headers


def test_a_compressed_feed_is_xml() -> None:
    response = process_response(gzip.compress(b"<rss/>"), Content_Type="application/rss+xml", Content_Encoding="x-gzip")
    assert isinstance(response, XmlResponse)


@pytest.mark.parametrize(
    "body",
    [
        STORY_HTML.encode(),
        b"\xef\xbb\xbf\n<!-- cached --><HTML lang=en>",
        b'<?xml version="1.0"?>\n<!DOCTYPE html PUBLIC "-//W3C//DTD XHTML 1.0 Strict//EN">',
        b"<head><title>x",
    ],
)
@pytest.mark.parametrize("content_type", ["", "application/octet-stream", "unknown/unknown"])
def test_html_without_a_useful_content_type_is_detected(body: bytes, content_type: str) -> None:
    assert isinstance(process_response(body, Content_Type=content_type), HtmlResponse)


@pytest.mark.parametrize(
    "body", [b"\x89PNG\r\n", b"plain words", b'<?xml version="1.0"?><rss/>', b"{}", b"<htmlx>", b""]
)
def test_other_content_is_not_detected_as_html(body: bytes) -> None:
    assert not isinstance(process_response(body), HtmlResponse)


def test_a_text_plain_response_is_not_treated_as_html() -> None:
    response = process_response(b"<html>a listing of source code", Content_Type="text/plain")
    assert not isinstance(response, HtmlResponse)


def test_a_gzipped_page_without_content_encoding_is_decompressed() -> None:
    compressed = gzip.compress(STORY_HTML.encode())
    assert process_response(compressed, Content_Type="text/html").body == STORY_HTML.encode()
    assert process_response(compressed, Content_Type="application/gzip").body == compressed


def test_the_body_of_a_redirect_is_not_decompressed() -> None:
    redirect = Response(URL, 301, headers={"Content-Encoding": "br"}, body=b"\xff moved")
    assert Bodies(100).process_response(Request(URL), redirect).body == b"\xff moved"


def test_download_maxsize_in_request_meta_overrides_the_limit() -> None:
    request = Request(URL, meta={"download_maxsize": 1000})
    response = Response(URL, headers={"Content-Encoding": "gzip"}, body=gzip.compress(bytes(900)))
    assert len(Bodies(100).process_response(request, response).body) == 900


def test_a_response_without_a_body_is_unchanged() -> None:
    assert process_response(b"", method="HEAD", Content_Encoding="gzip").headers["Content-Encoding"] == b"gzip"
    assert process_response(b"", Content_Encoding="gzip").body == b""


def test_a_body_that_inflates_too_far_is_too_large() -> None:
    with pytest.raises(TooLarge):
        process_response(gzip.compress(bytes(200_000)), Content_Encoding="gzip")


@pytest.mark.parametrize("encoding", ["gzip", "deflate", "brotli", "zstd"])
def test_a_compression_bomb_fails_as_too_large(fetcher: Fetcher, server: HostileServer, encoding: str) -> None:
    size_mb = 400 if encoding == "gzip" else 20  # generating a bomb takes longer than rejecting it
    url = server.url(f"/bomb/{encoding}?mb={size_mb}")
    result = fetcher.fetch(url, ALLOWED_PRIVATE_HOSTS=[server.address], DOWNLOAD_TIMEOUT=20)
    assert result.outcomes[url].reason == "too large"
    assert server.hits(f"/bomb/{encoding}") == 1


def test_a_page_without_a_content_type_is_html(fetcher: Fetcher, server: HostileServer) -> None:
    result = fetcher.fetch(server.url("/no-content-type"), ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url("/no-content-type")].is_html
