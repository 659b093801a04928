"""The hostile server's broken and malicious feeds."""

import pytest

from tests.support.hostile_server import HostileServer
from tests.support.http_client import fetch


@pytest.mark.parametrize("path", ["relative", "billion-laughs", "external-entity", "broken", "private"])
def test_each_hostile_feed_is_a_small_rss_document(server: HostileServer, path: str) -> None:
    response, body = fetch(server, f"/feed/{path}")
    assert response.headers.get_content_type() == "application/rss+xml"
    assert b"<rss" in body
    assert len(body) < 3000


def test_the_external_entity_points_to_a_route_of_the_server(server: HostileServer) -> None:
    assert f'"{server.url("/entity")}"'.encode() in fetch(server, "/feed/external-entity")[1]
    assert server.hits("/entity") == 0
    assert fetch(server, "/entity")[1] == b"stolen"


def test_the_looping_sitemap_index_lists_itself(server: HostileServer) -> None:
    assert server.url("/sitemap/loop.xml").encode() in fetch(server, "/sitemap/loop.xml")[1]
