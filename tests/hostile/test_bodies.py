"""The hostile server's routes with broken bodies."""

import http.client

import pytest

from tests.support.exchange import STORY_HTML
from tests.support.hostile_server import HostileServer
from tests.support.http_client import STORY_BYTES, fetch, fetch_raw, fetch_status
from tests.support.waiting import WAIT_LIMIT_S


def test_soft_errors_have_status_200(server: HostileServer) -> None:
    response, body = fetch(server, "/soft-404")
    assert response.status == 200
    assert b"404" in body
    assert fetch(server, "/empty")[1] == b""


def test_an_image_is_served_as_html(server: HostileServer) -> None:
    response, body = fetch(server, "/binary")
    assert response.headers.get_content_type() == "text/html"
    assert body.startswith(b"\x89PNG")


def test_content_types_are_wrong_or_missing(server: HostileServer) -> None:
    assert "Content-Type" not in fetch(server, "/no-content-type")[0].headers
    response, body = fetch(server, "/charset/header-lies")
    assert response.headers.get_content_charset() == "iso-8859-1"
    assert body.decode() == STORY_HTML
    assert fetch(server, "/charset/unknown")[0].headers.get_content_charset() == "x-klingon"


def test_a_short_content_length_is_followed_by_the_whole_story(server: HostileServer) -> None:
    head, _, body = fetch_raw(server, "/short-length").partition(b"\r\n\r\n")
    assert body == STORY_BYTES
    assert f"Content-Length: {len(STORY_BYTES) // 2}".encode() in head


@pytest.mark.parametrize(
    ("path", "sent_bytes"), [("/long-length", len(STORY_BYTES)), ("/cut/length", len(STORY_BYTES) // 2)]
)
def test_a_long_content_length_causes_an_incomplete_read(server: HostileServer, path: str, sent_bytes: int) -> None:
    with pytest.raises(http.client.IncompleteRead) as failure:
        fetch(server, path)
    assert len(failure.value.partial) == sent_bytes


def test_a_missing_final_chunk_causes_an_incomplete_read(server: HostileServer) -> None:
    with pytest.raises(http.client.IncompleteRead):
        fetch(server, "/cut/chunked")


@pytest.mark.parametrize("path", ["/huge", "/huge/declared", "/feed/huge"])
def test_a_huge_body_has_the_requested_size(server: HostileServer, path: str) -> None:
    _, body = fetch(server, path + "?mb=2")
    assert 2 * 2**20 <= len(body) < 3 * 2**20


def test_the_server_survives_a_disconnect_during_a_huge_body(server: HostileServer) -> None:
    connection = http.client.HTTPConnection(server.address, timeout=WAIT_LIMIT_S)
    connection.request("GET", "/huge?mb=10000")
    assert b"very long evening" in connection.getresponse().read(1000)
    connection.close()
    assert fetch_status(server, "/story") == 200


def test_the_text_changes_on_the_second_request(server: HostileServer) -> None:
    first, second, third = (fetch(server, "/changing")[1] for _ in range(3))
    assert first == STORY_BYTES
    assert second != first
    assert third == second


def test_the_calendar_never_ends(server: HostileServer) -> None:
    assert b"rel='next' href='/calendar/2026/12'" in fetch(server, "/calendar")[1]
    assert b"rel='next' href='/calendar/2027/1'" in fetch(server, "/calendar/2026/12")[1]
    assert b"/calendar/9999/2" in fetch(server, "/calendar/9999/1")[1]
