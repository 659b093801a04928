"""Leases: locks in the key-value store that expire if their process stops renewing them."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import Any

from aggregator.errors import AggregatorError
from aggregator.utils.store.entries import KeyValueStore, StoreEntry, read_entries
from aggregator.utils.store.holder import LeaseHolder

KIND = "lease"
SCHEDULER_KIND = "scheduler"  # like a lease, its entry describes a running process, so it is never copied
LEASE_DURATION = timedelta(minutes=2)  # allows the clocks of two machines to differ by half a minute
Now = Callable[[], datetime]


class LeaseHeld(AggregatorError):
    """Another process holds the lease. The message says which one, and since when."""


class LeaseLost(AggregatorError):
    """Another process may hold the lease now, so the work that it protects must stop."""


@dataclass(frozen=True, slots=True)
class Lease:
    """token: a fencing token, greater than that of every earlier lease or renewal with this key."""

    key: str
    holder: LeaseHolder
    since: datetime
    until: datetime
    token: int

    def to_dict(self) -> dict[str, Any]:
        """Return the value of the lease's entry in the key-value store."""
        return {**self.holder.to_dict(), "since": self.since.isoformat(), "until": self.until.isoformat()}

    def is_free(self, now: datetime) -> bool:
        """Return whether any process may acquire the lease, because it has expired or its holder has exited."""
        return self.until <= now or self.holder.has_ended


class LeaseManager:
    """Acquires, renews and releases leases for one holder, by default this process.

    All methods raise IndexUnavailable if the store cannot be reached.
    """

    def __init__(
        self, store: KeyValueStore, holder: LeaseHolder | None = None, now: Now = lambda: datetime.now(UTC)
    ) -> None:
        self.holder = holder or LeaseHolder.current()
        self.now = now
        self._store = store

    def acquire(self, key: str) -> Lease:
        """Acquire the lease with this key. Raises LeaseHeld if another holder has it.

        A holder may acquire its own lease again, for example after a failed release.
        """
        entry = self._store.get_entry(KIND, key)
        now = self.now()
        if entry:
            existing = parse_lease(entry)
            if not existing.is_free(now) and existing.holder != self.holder:
                raise LeaseHeld(_describe(existing))
        lease = Lease(key, self.holder, now, now + LEASE_DURATION, 0)
        acquired = self._store.put_entry(KIND, key, lease.to_dict(), entry.version if entry else None)
        if acquired:
            return parse_lease(acquired)
        winner = self._store.get_entry(KIND, key)
        if winner:
            raise LeaseHeld(_describe(parse_lease(winner)))
        raise LeaseHeld(f"{key}: another process has just acquired and released the lease")

    def renew(self, held: Lease) -> Lease:
        """Extend the lease to LEASE_DURATION from now. Raises LeaseLost."""
        value = replace(held, until=self.now() + LEASE_DURATION).to_dict()
        renewed = self._store.put_entry(KIND, held.key, value, held.token)
        if renewed is None:  # an earlier renewal may have succeeded although its response was lost
            entry = self._store.get_entry(KIND, held.key)
            if entry is None:
                raise LeaseLost(f"{held.key}: the lease is lost; no process holds it")
            if not self._is_ours(entry):
                raise LeaseLost(f"{held.key}: the lease is lost; {_describe(parse_lease(entry))}")
            renewed = self._store.put_entry(KIND, held.key, value, entry.version)
        if renewed is None:
            raise LeaseLost(f"{held.key}: the lease is lost to another process")
        return parse_lease(renewed)

    def renew_if_due(self, held: Lease) -> Lease:
        """Renew the lease once half of its time is used. For loops that can call this at least once a minute."""
        if held.until - self.now() < LEASE_DURATION / 2:
            return self.renew(held)
        return held

    def release(self, held: Lease) -> None:
        """Release a lease by deleting its entry, or do nothing if the lease was lost.

        If the store cannot be reached, the lease expires by itself.
        """
        if self._store.delete_entry(KIND, held.key, held.token):
            return
        entry = self._store.get_entry(KIND, held.key)
        if entry and self._is_ours(entry):
            self._store.delete_entry(KIND, held.key, entry.version)

    def _is_ours(self, entry: StoreEntry) -> bool:
        return entry.value.get("holder") == self.holder.name


def active_leases(store: KeyValueStore, now: datetime, among: Iterable[str] | None = None) -> Mapping[str, Lease]:
    """Return all leases that are held at the given time, by key. among: read only these keys."""
    leases = map(parse_lease, read_entries(store, KIND, among))
    return {lease.key: lease for lease in leases if not lease.is_free(now)}


def break_lease(store: KeyValueStore, key: str) -> None:
    """Delete a lease whoever holds it, unless it is renewed at this moment."""
    if entry := store.get_entry(KIND, key):
        store.delete_entry(KIND, key, entry.version)


def parse_lease(entry: StoreEntry) -> Lease:
    """Build a lease from its entry in the key-value store, as the inverse of `Lease.to_dict`."""
    since = datetime.fromisoformat(entry.value["since"])
    until = datetime.fromisoformat(entry.value["until"])
    return Lease(entry.key, LeaseHolder.from_dict(entry.value), since, until, entry.version)


def _describe(lease: Lease) -> str:
    return f"{lease.key}: held by {lease.holder.name} since {lease.since:%Y-%m-%d %H:%M:%S} UTC"
