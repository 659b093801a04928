"""Renews the leases of this process in a background thread."""

import logging
from collections.abc import Callable
from datetime import timedelta
from threading import Event, Lock, Thread

from aggregator.errors import IndexUnavailable
from aggregator.utils.store.lease import LEASE_DURATION, Lease, LeaseHeld, LeaseLost, LeaseManager

log = logging.getLogger(__name__)

RENEW_AFTER = timedelta(seconds=30)
# A lease that cannot be renewed counts as lost this long before it expires, so that requests in flight can finish.
SAFETY_MARGIN = timedelta(seconds=60)
POLL_INTERVAL_S = 5.0


class LeaseKeeper:
    """Keeps leases alive until they are released or the keeper is closed.

    on_lost: called from the background thread when a lease is lost. The work that it protects must stop at once.
    """

    def __init__(
        self, leases: LeaseManager, on_lost: Callable[[LeaseLost], None], poll_interval_s: float = POLL_INTERVAL_S
    ) -> None:
        self.leases = leases
        self._on_lost = on_lost
        self._poll_interval_s = poll_interval_s
        self._held: dict[str, Lease] = {}
        self._lock = Lock()
        self._closed = Event()
        self._thread: Thread | None = None

    def acquire(self, key: str) -> Lease:
        """Acquire a lease, and keep renewing it in the background.

        Raises IndexUnavailable, and LeaseHeld if any process holds the lease, including this one.
        """
        if key in self._held:
            raise LeaseHeld(f"{key}: already held by this process")
        lease = self.leases.acquire(key)
        with self._lock:
            self._held[key] = lease
            if self._thread is None:
                self._thread = Thread(target=self._run, name="leases", daemon=True)
                self._thread.start()
        return lease

    def held(self, key: str) -> Lease | None:
        """Return the lease as last renewed, or None if it is not held or was lost."""
        return self._held.get(key)

    def release(self, key: str) -> None:
        """Stop renewing a lease, and release it.

        This never raises: if the index is unavailable, the lease expires by itself.
        """
        with self._lock:
            lease = self._held.pop(key, None)
            if lease is None:
                return
            try:
                self.leases.release(lease)
            except IndexUnavailable as error:
                log.warning(
                    "could not release a lease; it expires in %s s: %s key=%s", LEASE_DURATION.seconds, error, key
                )
                if self._closed.is_set():
                    self._held.clear()

    def close(self) -> None:
        """Release all leases and stop the thread.

        Once a request has failed, the other leases are left to expire, because each could take a whole timeout.
        """
        self._closed.set()
        for key in tuple(self._held):
            self.release(key)
        if self._thread:
            self._thread.join()

    def renew_due(self) -> None:
        """Renew every lease that was last renewed RENEW_AFTER ago or earlier."""
        now = self.leases.now()
        for lease in tuple(self._held.values()):
            last_renewal = lease.until - LEASE_DURATION
            if now - last_renewal >= RENEW_AFTER:
                self._renew(lease)

    def _renew(self, lease: Lease) -> None:
        with self._lock:
            if lease.key not in self._held or self._closed.is_set():
                return
            try:
                self._held[lease.key] = self.leases.renew(lease)
                return
            except LeaseLost as error:
                loss = error
            except IndexUnavailable as error:
                if self._closed.is_set():
                    self._held.clear()
                    return
                if lease.until - self.leases.now() > SAFETY_MARGIN:
                    return  # there is time for another attempt
                loss = LeaseLost(f"{lease.key}: the lease cannot be renewed ({error})")
            del self._held[lease.key]
        self._on_lost(loss)

    def _run(self) -> None:
        while not self._closed.wait(self._poll_interval_s):
            self.renew_due()
