"""Finding free ports on loopback."""

import socket
from random import randrange

FIRST_PORT, LAST_PORT, MAX_ATTEMPTS = 20_000, 32_000, 100  # below the range of ephemeral ports


def find_free_ports(count: int) -> int:
    """Return the first of `count` consecutive free ports, chosen at random so that parallel tests rarely collide."""
    for _ in range(MAX_ATTEMPTS):
        first = randrange(FIRST_PORT, LAST_PORT, count)
        if all(map(is_free, range(first, first + count))):
            return first
    raise OSError("no ports are free")


def is_free(port: int) -> bool:
    try:
        socket.create_server(("127.0.0.1", port)).close()
    except OSError:
        return False
    return True
