"""The hostile server's redirect routes."""

import pytest

from tests.support.hostile_redirects import TARGETS
from tests.support.hostile_server import HostileServer
from tests.support.http_client import fetch


@pytest.mark.parametrize("path", sorted(TARGETS))
def test_each_forbidden_redirect_points_to_its_target(server: HostileServer, path: str) -> None:
    response, _ = fetch(server, path)
    assert response.status == 302
    assert response.headers["Location"] == TARGETS[path]


def test_redirect_loops_and_chains_point_to_their_next_step(server: HostileServer) -> None:
    assert fetch(server, "/redirect/self")[0].headers["Location"] == "/redirect/self"
    assert fetch(server, "/redirect/loop")[0].headers["Location"] == "/redirect/loop/1"
    assert fetch(server, "/redirect/loop/1")[0].headers["Location"] == "/redirect/loop/2"
    assert fetch(server, "/redirect/chain/30")[0].headers["Location"] == "/redirect/chain/29"
    assert fetch(server, "/redirect/chain/1")[0].headers["Location"] == "/story"
    assert fetch(server, "/redirect/to?url=http%3A%2F%2Fa.example%2F")[0].headers["Location"] == "http://a.example/"
