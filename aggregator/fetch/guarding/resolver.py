"""A DNS resolver and a socket factory that allow only public addresses."""

import asyncio
import socket

from aiohttp.abc import AbstractResolver, ResolveResult

from aggregator.fetch.failures import Forbidden
from aggregator.fetch.guarding.addresses import is_public


class PublicResolver(AbstractResolver):
    """Returns public addresses only.

    The connection goes to the same address that was checked. So a name cannot be public during the check and private
    afterwards (DNS rebinding).
    """

    async def resolve(
        self, host: str, port: int = 0, family: socket.AddressFamily = socket.AF_UNSPEC
    ) -> list[ResolveResult]:
        """Return the public addresses of a host name.

        Raises Forbidden if it has none, and OSError if it cannot be resolved.
        """
        try:
            results = await asyncio.get_running_loop().getaddrinfo(
                host, port, family=family, type=socket.SOCK_STREAM, flags=socket.AI_ADDRCONFIG
            )
        except UnicodeError as error:  # an empty label, or one of more than 63 characters
            raise Forbidden(f"{host!r} is not a valid host name ({error})") from error
        public = [
            ResolveResult(
                hostname=host,
                host=str(sockaddr[0]),
                port=port,
                family=address_family,
                proto=protocol,
                flags=int(socket.AI_NUMERICHOST | socket.AI_NUMERICSERV),
            )
            for address_family, _, protocol, _, sockaddr in results
            if is_public(str(sockaddr[0]))
        ]
        if not public:
            addresses = ", ".join(sorted({str(sockaddr[0]) for *_, sockaddr in results}))
            raise Forbidden(
                f"{host!r} resolves to {addresses}, which is not public. "
                f"To allow it, add '{host}:{port}' to ALLOWED_PRIVATE_HOSTS"
            )
        return public

    async def close(self) -> None:
        """Do nothing, because the resolver has nothing to release."""


def public_socket(
    address: tuple[int | socket.AddressFamily, int | socket.SocketKind, int, str, tuple[object, ...]],
) -> socket.socket:
    """Create the socket for a connection. This last check holds however the address was obtained.

    Raises Forbidden if the address is not public.
    """
    family, socket_type, protocol, _, sockaddr = address
    host = str(sockaddr[0])
    if not is_public(host):
        raise Forbidden(f"Did not connect to {host!r}, which is not public; see ALLOWED_PRIVATE_HOSTS")
    return socket.socket(family=family, type=socket_type, proto=protocol)
