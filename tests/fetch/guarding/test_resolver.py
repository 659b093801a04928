"""The DNS resolver and the socket factory allow only public addresses."""

import asyncio
import socket
from typing import Any

import pytest

from aggregator.fetch.failures import Forbidden
from aggregator.fetch.guarding.resolver import PublicResolver, public_socket


def make_addrinfo(*addresses: str) -> list[tuple[Any, ...]]:
    """Return what `getaddrinfo` would return for these addresses."""
    return [
        (socket.AF_INET6, socket.SOCK_STREAM, 6, "", (address, 80, 0, 0))
        if ":" in address
        else (socket.AF_INET, socket.SOCK_STREAM, 6, "", (address, 80))
        for address in addresses
    ]


def resolve(monkeypatch: pytest.MonkeyPatch, *addresses: str) -> list[str]:
    async def getaddrinfo(*_: object, **__: object) -> list[tuple[Any, ...]]:
        return make_addrinfo(*addresses)

    async def run() -> list[str]:
        monkeypatch.setattr(asyncio.get_running_loop(), "getaddrinfo", getaddrinfo)
        resolver = PublicResolver()
        try:
            return [entry["host"] for entry in await resolver.resolve("news.example", 80)]
        finally:
            await resolver.close()

    return asyncio.run(run())


def test_the_resolver_returns_only_public_addresses(monkeypatch: pytest.MonkeyPatch) -> None:
    addresses = ("127.0.0.1", "93.184.215.14", "::1", "2606:4700::1", "10.0.0.1", "fe80::1%eth0")
    assert resolve(monkeypatch, *addresses) == ["93.184.215.14", "2606:4700::1"]


def test_a_name_with_private_addresses_only_is_forbidden(monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(Forbidden, match=r"10\.0\.0\.1, ::1.*'news\.example:80' to ALLOWED_PRIVATE_HOSTS"):
        resolve(monkeypatch, "10.0.0.1", "::1")


@pytest.mark.parametrize("host", ["a" * 64 + ".example", "news..example", "news\udcff.example"])
def test_an_invalid_host_name_is_forbidden(host: str) -> None:
    with pytest.raises(Forbidden, match="not a valid host name"):
        asyncio.run(PublicResolver().resolve(host, 80))


@pytest.mark.parametrize("address", ["127.0.0.1", "::1", "169.254.169.254", "::ffff:10.0.0.1"])
def test_no_socket_is_made_for_a_private_address(address: str, monkeypatch: pytest.MonkeyPatch) -> None:
    socket_calls = list[object]()
    monkeypatch.setattr(socket, "socket", lambda **kwargs: socket_calls.append(kwargs))
    with pytest.raises(Forbidden, match="not public"):
        public_socket(make_addrinfo(address)[0])
    assert socket_calls == []


def test_a_socket_for_a_public_address_is_not_yet_connected() -> None:
    with public_socket(make_addrinfo("93.184.215.14")[0]) as sock:
        assert sock.family == socket.AF_INET
        with pytest.raises(OSError, match="not connected"):
            sock.getpeername()
