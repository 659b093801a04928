"""Detects that this machine has no network, so that a crawl of many sites ends at once instead of after all retries."""

import time
from collections.abc import Callable

MIN_HOSTS = 5  # that failed while none answered; fewer could really all be down
MIN_OUTAGE_S = 3.0  # since the first failure; some of the first sites of a crawl answer within a second
RETRY_AFTER_S = 60.0  # since the last failure


class Network:
    """Tracks whether connections to public hosts succeed."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._failed_hosts: set[str] = set()
        self._first_failure_s = self._last_failure_s = 0.0

    def record_success(self) -> None:
        """Call when any host has answered."""
        self._failed_hosts.clear()

    def record_failure(self, host: str) -> None:
        """Call when a host could not be resolved or reached."""
        self._last_failure_s = self._clock()
        if not self._failed_hosts:
            self._first_failure_s = self._last_failure_s
        self._failed_hosts.add(host)

    @property
    def is_down(self) -> bool:
        """Whether several hosts have been failing for some seconds, and none has answered."""
        now_s = self._clock()
        is_ongoing = now_s - self._first_failure_s >= MIN_OUTAGE_S and now_s - self._last_failure_s < RETRY_AFTER_S
        return len(self._failed_hosts) >= MIN_HOSTS and is_ongoing


network = Network()  # shared by all crawlers of the process
