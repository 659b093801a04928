"""A loopback port that refuses connections."""

import socket
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def reserve_closed_port() -> Iterator[int]:
    """Bind a port without listening on it, so that no server can take it while the test runs."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield reserved.getsockname()[1]
