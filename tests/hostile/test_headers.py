"""The hostile server's routes with oversized, malformed or special headers."""

import pytest

from tests.support import hostile_headers
from tests.support.hostile_server import HostileServer
from tests.support.http_client import STORY_BYTES, fetch, fetch_raw


def test_oversized_headers_are_sent_in_full(server: HostileServer) -> None:
    assert fetch_raw(server, "/headers/many").count(b"X-Padding-") == 5000
    assert len(fetch_raw(server, "/headers/long")) > 2**20
    assert fetch_raw(server, "/headers/cookies").count(b"Set-Cookie: tracker") == 1000


def test_malformed_responses_are_sent_unchanged(server: HostileServer) -> None:
    assert fetch_raw(server, "/no-status-line") == STORY_BYTES
    assert fetch_raw(server, "/headers/bare-newlines").startswith(b"HTTP/1.1 200 OK\nContent-Type")


@pytest.mark.parametrize(
    ("request_headers", "expected"),
    [
        ({}, 200),
        ({"If-None-Match": hostile_headers.ETAG}, 304),
        ({"If-None-Match": '"other"', "If-Modified-Since": hostile_headers.LAST_MODIFIED}, 200),
        ({"If-Modified-Since": hostile_headers.LAST_MODIFIED}, 304),
    ],
)
def test_matching_validators_get_status_304(
    server: HostileServer, request_headers: dict[str, str], expected: int
) -> None:
    response, body = fetch(server, "/etag", request_headers)
    assert response.status == expected
    assert response.headers["ETag"] == hostile_headers.ETAG
    assert body == (STORY_BYTES if expected == 200 else b"")


def test_the_noindex_route_sends_robots_and_tdm_headers(server: HostileServer) -> None:
    response, _ = fetch(server, "/noindex")
    assert response.headers["X-Robots-Tag"] == "noindex, noarchive"
    assert response.headers["TDM-Reservation"] == "1"
