"""A loopback port that the tests own, and that the crawler must never connect to."""

import socket
from contextlib import suppress


def _listen() -> int:
    """Listen until the process exits, on IPv6 too if it is available. Return the port."""
    listener = socket.create_server(("127.0.0.1", 0))
    port = int(listener.getsockname()[1])
    listener.detach()
    with suppress(OSError):
        socket.create_server(("::1", port), family=socket.AF_INET6).detach()
    return port


PORT = _listen()
