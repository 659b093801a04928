"""Whether a body that ended too early is complete."""

import gzip

import pytest
from scrapy.http import Headers

from aggregator.fetch.transfer.truncation import is_complete
from tests.exchange import STORY


@pytest.mark.parametrize(
    "body", [STORY.encode(), b"<RSS></RSS>\n<!-- 3 ms -->", b"<urlset></urlset>", b"<feed></feed>"]
)
def test_what_ends_with_its_last_tag_is_whole(body: bytes) -> None:
    assert is_complete(body, Headers(), 10_000)


@pytest.mark.parametrize("body", [STORY.encode()[:500], b"", b"</html>" + b" " * 10_000, b"</rss"])
def test_what_lacks_its_last_tag_is_not_whole(body: bytes) -> None:
    assert not is_complete(body, Headers(), 10_000)


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (b'{"items": []}', True),
        (b"User-agent: *", True),
        (b"<rss><title>Tea</title><item><link>/sto", True),
        (b"<!doctype html><p>She left.</p>\n", True),
        (b"<!doctype html><p>She le", False),
    ],
)
def test_where_a_server_always_ends_only_a_page_can_be_cut_off(body: bytes, expected: bool) -> None:
    assert is_complete(body, Headers(), 10_000, is_repeated=True) is expected


def test_a_compressed_page_is_looked_at_inflated() -> None:
    headers = Headers({"Content-Encoding": "gzip"})
    packed = gzip.compress(STORY.encode())
    assert is_complete(packed, headers, 10_000)
    assert not is_complete(packed[: len(packed) // 2], headers, 10_000)
    assert not is_complete(packed, headers, 100)
