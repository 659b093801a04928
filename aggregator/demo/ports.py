"""Finds free ports for the demo's outlets."""

import re
import socket
from pathlib import Path

from aggregator.demo.outlets import FIRST_PORT, SITE_RENDERERS
from aggregator.errors import BadInput

MAX_PORT_RANGES = 100  # ranges to try, each with one port per outlet
_HOST_SETTING = re.compile(r'"127\.0\.0\.1:(\d+)"')


def first_port(folder: Path) -> int:
    """Return the first port of a range of free ports, one for each outlet.

    The ports that the demo project in *folder* used before are preferred, so that the stories keep their URLs.
    Raises BadInput if no range is free.
    """
    count = len(SITE_RENDERERS)
    candidates = list(range(FIRST_PORT, FIRST_PORT + MAX_PORT_RANGES * count, count))
    settings = folder / "settings" / "demo.py"
    if settings.exists() and (previous := _HOST_SETTING.search(settings.read_text(encoding="utf-8"))):
        candidates.insert(0, int(previous[1]))
    for first in candidates:
        if all(_is_free(port) for port in range(first, first + count)):
            return first
    raise BadInput(f"could not find {count} consecutive free ports from {FIRST_PORT}; set the first one with --port")


def free_port() -> int:
    """Return a port on 127.0.0.1 that is free now."""
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return int(probe.getsockname()[1])


def _is_free(port: int) -> bool:
    try:
        socket.create_server(("127.0.0.1", port)).close()
    except OSError:
        return False
    return True
