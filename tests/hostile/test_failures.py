"""The hostile server's routes that hang, reset the connection or return an error."""

import http.client
import time
from email.utils import parsedate_to_datetime

import pytest

from tests.support.hostile_server import HostileServer
from tests.support.http_client import STORY_BYTES, fetch, fetch_status


@pytest.mark.parametrize("path", ["/hang/headers", "/hang/body"])
def test_a_hanging_route_times_out_every_time(server: HostileServer, path: str) -> None:
    with pytest.raises(TimeoutError):
        fetch(server, path, timeout_s=0.2)
    with pytest.raises(TimeoutError):
        fetch(server, path, timeout_s=0.2)


@pytest.mark.parametrize("path", ["/hang/headers/once", "/hang/body/once"])
def test_a_route_that_hangs_once_then_serves_a_story(server: HostileServer, path: str) -> None:
    with pytest.raises(TimeoutError):
        fetch(server, path, timeout_s=0.2)
    assert fetch(server, path)[1] == STORY_BYTES


@pytest.mark.parametrize("path", ["/reset", "/reset/body"])
def test_a_reset_breaks_the_connection_every_time(server: HostileServer, path: str) -> None:
    for _ in range(2):
        with pytest.raises((ConnectionError, http.client.HTTPException)):
            fetch(server, path)


@pytest.mark.parametrize("path", ["/reset/once", "/reset/body/once"])
def test_a_route_that_resets_once_then_serves_a_story(server: HostileServer, path: str) -> None:
    with pytest.raises((ConnectionError, http.client.HTTPException)):
        fetch(server, path)
    assert fetch(server, path)[1] == STORY_BYTES


def test_retry_after_returns_429_once_and_then_a_story(server: HostileServer) -> None:
    response, _ = fetch(server, "/retry-after?after=7")
    assert response.status == 429
    assert response.headers["Retry-After"] == "7"
    assert fetch(server, "/retry-after?after=7")[1] == STORY_BYTES


def test_retry_after_can_send_a_date_and_fail_several_times(server: HostileServer) -> None:
    before_s = int(time.time())
    responses = [fetch(server, "/retry-after?status=503&as=date&after=60&times=2")[0] for _ in range(2)]
    assert [response.status for response in responses] == [503, 503]
    assert before_s <= parsedate_to_datetime(responses[0].headers["Retry-After"]).timestamp() - 60 <= time.time()
    assert fetch_status(server, "/retry-after?times=2") == 200


def test_the_status_route_returns_the_status_in_its_path(server: HostileServer) -> None:
    assert fetch_status(server, "/status/410") == 410


def test_the_drip_route_sends_the_whole_story_slowly(server: HostileServer) -> None:
    assert fetch(server, "/drip?interval=0")[1] == STORY_BYTES
    with pytest.raises(TimeoutError):
        fetch(server, "/drip?interval=5", timeout_s=0.2)
