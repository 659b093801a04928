"""The HTTP behaviour of the demo's outlets."""

import socket
import struct
from collections.abc import Iterator
from datetime import timedelta
from email.utils import format_datetime

import pytest

from aggregator.demo.outlets import SITE_RENDERERS, DemoOutlets
from aggregator.demo.rendering import OutletRenderer, Resource
from aggregator.errors import BadInput
from tests.support.demo_client import NOW, fetch
from tests.support.ports import find_free_ports


def test_every_outlet_has_a_different_address(outlets: DemoOutlets) -> None:
    assert list(outlets.addresses) == list(SITE_RENDERERS)
    assert len(set(outlets.addresses.values())) == len(SITE_RENDERERS)
    assert outlets.url("dispatch", "/celebrity") == f"http://{outlets.addresses['dispatch']}/celebrity"


def test_the_same_time_and_ports_give_the_same_bytes() -> None:
    first_port = find_free_ports(4)
    rendered = []
    for _ in range(2):
        with DemoOutlets(NOW, first_port) as outlets:
            assert list(outlets.addresses.values()) == [f"127.0.0.1:{first_port + offset}" for offset in range(4)]
            rendered.append([outlets.resources(name) for name in SITE_RENDERERS])
    assert rendered[0] == rendered[1]


def test_a_later_time_renders_different_pages() -> None:
    first_port = find_free_ports(4)
    with DemoOutlets(NOW, first_port) as early:
        before = {page.path: page for page in early.resources("scoopster")}
    with DemoOutlets(NOW + timedelta(hours=1), first_port) as late:
        after = {page.path: page for page in late.resources("scoopster")}
    assert before.keys() == after.keys()
    assert before["/showbiz/"].body != after["/showbiz/"].body
    assert before["/showbiz/"].etag != after["/showbiz/"].etag


def test_a_port_in_use_is_named_in_the_error_and_no_server_stays_open() -> None:
    first_port = find_free_ports(4)
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", first_port + 1))
        listener.listen()
        with pytest.raises(BadInput, match=f"port {first_port + 1} "), DemoOutlets(NOW, first_port):
            pytest.fail("the second outlet has no port")
    with pytest.raises(ConnectionError):
        socket.create_connection(("127.0.0.1", first_port), timeout=5)


def test_a_rendering_error_closes_all_servers(monkeypatch: pytest.MonkeyPatch) -> None:
    def fail_to_render(outlet: OutletRenderer) -> Iterator[Resource]:
        raise ValueError(outlet.origin)

    monkeypatch.setitem(SITE_RENDERERS, "dispatch", fail_to_render)
    with pytest.raises(ValueError, match=r"http://127\.0\.0\.1:") as failure, DemoOutlets(NOW):
        pytest.fail("an outlet has nothing to serve")
    with pytest.raises(ConnectionError):
        socket.create_connection(("127.0.0.1", int(str(failure.value).rpartition(":")[2])), timeout=5)


def test_a_matching_validator_returns_304(outlets: DemoOutlets) -> None:
    response, body = fetch(outlets, "glimmer", "/feed/")
    etag, modified = response.headers["ETag"], response.headers["Last-Modified"]
    assert body
    for headers in ({"If-None-Match": etag}, {"If-None-Match": f'"x", W/{etag}'}, {"If-Modified-Since": modified}):
        response, body = fetch(outlets, "glimmer", "/feed/", headers)
        assert response.status == 304
        assert body == b""
        assert response.headers["ETag"] == etag


@pytest.mark.parametrize(
    "headers",
    [
        {"If-None-Match": '"another"'},
        {"If-None-Match": '"another"', "If-Modified-Since": format_datetime(NOW, usegmt=True)},
        {"If-Modified-Since": format_datetime(NOW - timedelta(days=30), usegmt=True)},
        {"If-Modified-Since": "last week"},
        {"If-Modified-Since": "Mon, 23 Nov 2026 07:00:00"},
    ],
)
def test_a_validator_that_does_not_match_returns_the_page(outlets: DemoOutlets, headers: dict[str, str]) -> None:
    response, body = fetch(outlets, "glimmer", "/feed/", headers)
    assert response.status == 200
    assert b"<rss" in body


def test_head_returns_only_the_headers(outlets: DemoOutlets) -> None:
    full, body = fetch(outlets, "dispatch", "/celebrity")
    head, head_body = fetch(outlets, "dispatch", "/celebrity", method="HEAD")
    assert head.headers["Content-Length"] == full.headers["Content-Length"] == str(len(body))
    assert head_body == b""


def test_tracking_parameters_are_ignored_but_page_numbers_are_not(outlets: DemoOutlets) -> None:
    assert fetch(outlets, "dispatch", "/celebrity?utm_source=x")[1] == fetch(outlets, "dispatch", "/celebrity")[1]
    assert fetch(outlets, "dispatch", "/celebrity?page=2")[1] != fetch(outlets, "dispatch", "/celebrity")[1]


def test_an_unknown_path_returns_404(outlets: DemoOutlets) -> None:
    assert fetch(outlets, "farandula", "/nada")[0].status == 404


def test_a_short_link_redirects_to_the_story(outlets: DemoOutlets) -> None:
    (shortlink, *_) = (page for page in outlets.resources("glimmer") if page.path.startswith("/?p="))
    response, body = fetch(outlets, "glimmer", shortlink.path, {"If-None-Match": shortlink.etag})
    assert response.status == 301
    assert response.headers["Location"] == shortlink.location
    assert body == b""
    assert fetch(outlets, "glimmer", shortlink.location.removeprefix(outlets.url("glimmer", "")))[0].status == 200


def test_requests_are_logged_by_outlet() -> None:
    with DemoOutlets(NOW) as outlets:
        fetch(outlets, "scoopster", "/showbiz/?page=2", {"User-Agent": "Tester"})
        fetch(outlets, "farandula", "/nada", method="HEAD")
        (first,) = outlets.requests("scoopster")
        assert first.path == "/showbiz/?page=2"
        assert first.status == 200
        assert first.method == "GET"
        assert first.user_agent == "Tester"
        assert [(entry.outlet, entry.status, entry.method) for entry in outlets.requests()] == [
            ("scoopster", 200, "GET"),
            ("farandula", 404, "HEAD"),
        ]
        assert outlets.requests()[0].at_s <= outlets.requests()[1].at_s


def test_the_servers_stop_when_the_context_exits() -> None:
    with DemoOutlets(NOW) as outlets:
        assert fetch(outlets, "glimmer", "/")[0].status == 200
    with pytest.raises(ConnectionError):
        fetch(outlets, "glimmer", "/")


def test_a_client_that_disconnects_causes_no_error(
    capfd: pytest.CaptureFixture[str], caplog: pytest.LogCaptureFixture
) -> None:
    with DemoOutlets(NOW) as outlets:
        host, port = outlets.addresses["dispatch"].split(":")
        with socket.create_connection((host, int(port)), timeout=5) as connection:
            connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            connection.sendall(b"GET /celebrity HTTP/1.1\r\nHost: x\r\n\r\n" * 50)
        assert fetch(outlets, "dispatch", "/celebrity")[0].status == 200
    assert capfd.readouterr().err == ""
    assert caplog.records == []


@pytest.mark.parametrize("target", ["*", "//", "/%00", "/?" + "x" * 60_000])
def test_a_malformed_request_target_does_not_break_the_server(outlets: DemoOutlets, target: str) -> None:
    assert fetch(outlets, "scoopster", target)[0].status in (200, 404)
    assert fetch(outlets, "scoopster", "/showbiz/")[0].status == 200
