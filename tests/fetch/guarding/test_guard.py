"""The crawler never connects to a private address or uses a scheme other than HTTP."""

import socket
from collections.abc import Iterator
from urllib.parse import quote

import pytest

from tests.support.exchange import Exchange
from tests.support.fetcher import Fetcher
from tests.support.forbidden_targets import FORBIDDEN_FILE_URL
from tests.support.hostile_redirects import TARGETS, redirect_to
from tests.support.hostile_routes import ROUTES
from tests.support.hostile_server import HostileServer


@pytest.fixture
def private_socket() -> Iterator[socket.socket]:
    """A listening socket on loopback that the crawler must not connect to."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.setblocking(False)
        yield listener


def get_port(listener: socket.socket) -> int:
    return int(listener.getsockname()[1])


def assert_no_connection(listener: socket.socket) -> None:
    with pytest.raises(BlockingIOError):
        listener.accept()


LOOPBACK_URLS = (
    *("http://127.0.0.1:{}/", "http://localhost:{}/", "http://2130706433:{}/", "http://0x7f.1:{}/", "http://127.1:{}/"),
    *("http://[::ffff:127.0.0.1]:{}/", "http://0:{}/", "https://127.0.0.1:{}/", "http://user:pass@127.0.0.1:{}/"),
    *("http://127.0.0.1.:{}/", "http://LOCALHOST:{}/", "http://[::ffff:7f00:1]:{}/", "http://0177.0.0.1:{}/"),
)


def test_a_loopback_address_is_rejected_in_every_notation(fetcher: Fetcher, private_socket: socket.socket) -> None:
    urls = [template.format(get_port(private_socket)) for template in LOOPBACK_URLS]
    result = fetcher.fetch(*urls)
    assert {url: result.outcomes[url].reason for url in urls} == dict.fromkeys(urls, "forbidden address")
    assert int(result.stats["fetch/forbidden"]) >= len(urls)
    assert_no_connection(private_socket)


def test_a_redirect_to_a_loopback_address_is_rejected(
    fetcher: Fetcher, server: HostileServer, private_socket: socket.socket
) -> None:
    urls = [
        server.url(f"/redirect/to?url={quote(template.format(get_port(private_socket)))}") for template in LOOPBACK_URLS
    ]
    result = fetcher.fetch(*urls, ALLOWED_PRIVATE_HOSTS=[server.address])
    assert {url: result.outcomes[url].reason for url in urls} == dict.fromkeys(urls, "forbidden address")
    assert_no_connection(private_socket)


@pytest.mark.parametrize("path", [path for path in TARGETS if not path.endswith(("file", "ftp", "data"))])
def test_a_redirect_to_a_private_address_is_a_counted_failure(
    fetcher: Fetcher, server: HostileServer, path: str
) -> None:
    result = fetcher.fetch(server.url(path), ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url(path)].reason == "forbidden address"
    assert int(result.stats["fetch/forbidden"]) >= 1  # a host name is counted each time it is resolved


@pytest.mark.parametrize("scheme", ["file", "ftp", "data"])
def test_a_redirect_to_another_scheme_is_not_followed(fetcher: Fetcher, server: HostileServer, scheme: str) -> None:
    result = fetcher.fetch(server.url(f"/redirect/{scheme}"), ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url(f"/redirect/{scheme}")].reason == "http 302"


def test_other_schemes_are_rejected_although_scrapy_supports_them(
    fetcher: Fetcher, private_socket: socket.socket
) -> None:
    urls = [FORBIDDEN_FILE_URL, "data:text/html,hello", f"ftp://127.0.0.1:{get_port(private_socket)}/a"]
    result = fetcher.fetch(*urls)
    assert [result.outcomes[url].reason for url in urls] == ["forbidden address"] * 3
    assert_no_connection(private_socket)


def test_a_meta_refresh_to_a_private_address_is_refused(
    fetcher: Fetcher, server: HostileServer, private_socket: socket.socket, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def refresh(exchange: Exchange) -> None:
        target = f"http://127.0.0.1:{get_port(private_socket)}/"
        await exchange.page(f'<html><head><meta http-equiv="refresh" content="0; url={target}"></head></html>')

    monkeypatch.setitem(ROUTES, "/refresh", refresh)
    result = fetcher.fetch(server.url("/refresh"), ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url("/refresh")].reason == "forbidden address"
    assert_no_connection(private_socket)


def test_a_robots_txt_redirect_to_a_private_address_is_not_followed(
    fetcher: Fetcher, server: HostileServer, private_socket: socket.socket, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def robots(self: HostileServer, exchange: Exchange) -> None:
        await redirect_to(f"http://127.0.0.1:{get_port(private_socket)}/robots.txt")(exchange)

    monkeypatch.setattr(HostileServer, "_serve_robots_txt", robots)
    result = fetcher.fetch(server.url("/story"), ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url("/story")].reason is None
    assert_no_connection(private_socket)


def test_allowing_one_port_does_not_allow_other_ports_of_the_host(
    fetcher: Fetcher, server: HostileServer, private_socket: socket.socket
) -> None:
    other_port_url = f"http://127.0.0.1:{get_port(private_socket)}/"
    result = fetcher.fetch(server.url("/story"), other_port_url, ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url("/story")].reason is None
    assert result.outcomes[other_port_url].reason == "forbidden address"
    assert_no_connection(private_socket)


def test_project_settings_cannot_disable_the_guard(fetcher: Fetcher, private_socket: socket.socket) -> None:
    url = f"http://127.0.0.1:{get_port(private_socket)}/"
    result = fetcher.fetch(
        url,
        DOWNLOADER_MIDDLEWARES={"aggregator.fetch.guarding.guard.Guard": None},
        DOWNLOAD_HANDLERS={"http": "scrapy.core.downloader.handlers.http11.HTTP11DownloadHandler"},
        HTTPPROXY_ENABLED=True,
    )
    assert result.outcomes[url].reason == "forbidden address"
    assert_no_connection(private_socket)


def test_a_proxy_in_request_meta_is_rejected(
    fetcher: Fetcher, server: HostileServer, private_socket: socket.socket
) -> None:
    proxy = {"proxy": f"http://127.0.0.1:{get_port(private_socket)}"}
    result = fetcher.fetch(server.url("/story"), meta=proxy, ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url("/story")].reason == "forbidden address"
    assert "proxy" in result.outcomes[server.url("/story")].message
    assert_no_connection(private_socket)


def test_the_download_slot_is_the_host_and_port(fetcher: Fetcher, server: HostileServer) -> None:
    with HostileServer() as second_server:
        urls = [server.url("/story"), second_server.url("/story")]
        result = fetcher.fetch(*urls, ALLOWED_PRIVATE_HOSTS=[server.address, second_server.address])
    assert [result.outcomes[url].slot for url in urls] == [server.address, second_server.address]
