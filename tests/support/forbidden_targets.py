"""A loopback port and a local file that belong to the tests, and that the crawler must never reach."""

import socket
from contextlib import suppress
from pathlib import Path


def _listen() -> int:
    """Listen until the process exits, on IPv6 too if it is available. Return the port."""
    listener = socket.create_server(("127.0.0.1", 0))
    port = int(listener.getsockname()[1])
    listener.detach()
    with suppress(OSError):
        socket.create_server(("::1", port), family=socket.AF_INET6).detach()
    return port


FORBIDDEN_PORT = _listen()
FORBIDDEN_FILE_URL = Path(__file__).with_name("forbidden_file.txt").as_uri()
