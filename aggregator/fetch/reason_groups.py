"""Whose fault each reason in `reasons.py` and `failures.py` is. Unlike those, this module does not load Scrapy."""

import re
from collections.abc import Iterable

PAUSED = "left alone"  # the host has asked for a pause
LONG_DELAY = "long Crawl-delay"  # the crawl has no time left to wait as robots.txt asks
# What a machine without a network sees. Behind the login page of a hotel's network it is "tls".
OFFLINE_FAILURES = frozenset({"dns", "refused", "timeout", "reset", "tls", "no network"})
NETWORK_FAILURES = OFFLINE_FAILURES | {PAUSED, "robots unreachable"}  # not "cut off": that host has answered
HOST_FAILURES = NETWORK_FAILURES | {"stopped", LONG_DELAY}  # every other page of the host would fail, too
NOT_THE_PAGES_FAULT = frozenset({"http 429", PAUSED, LONG_DELAY, "no browser", "no network", "robots unreachable"})
BUSY_STATUS = re.compile(r"http (?:429|5\d\d)")
# A source fails with "robots unreachable" only if robots.txt has such a status.
SERVER_FAILURE = re.compile(f"{BUSY_STATUS.pattern}|robots unreachable|{PAUSED}")
# A bad certificate or robots.txt usually stays until somebody repairs it.
TEMPORARY_FAILURES = (HOST_FAILURES | {"cut off"}) - {"tls", "robots unreachable"}
REDIRECT_LOOP = "redirect loop"
# These usually stay, and say nothing about the site's other pages. Not "http 403", which may be a block.
LINK_FAULTS = frozenset(
    {"http 404", "http 410", "robots", "search=no", "forbidden address", "too large", REDIRECT_LOOP}
)


def is_server_down(reasons: Iterable[str]) -> bool:
    """Return whether all the reasons why a site's sources have failed say that its server is overloaded or down."""
    return all(SERVER_FAILURE.fullmatch(reason) for reason in reasons)
