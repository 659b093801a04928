"""What is stored about a watch between checks, and the claim that lets only one process check it at a time.

The claim is a field of the state, not a separate lease. So each write of the state verifies the claim atomically, and
it also keeps apart two threads of one process.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Self
from uuid import uuid4

from aggregator.channels.address import parse_channel
from aggregator.errors import AggregatorError
from aggregator.index import Index
from aggregator.utils.store.entries import ALERT_KIND
from aggregator.utils.store.table import EntryTable, VersionedRecord
from aggregator.watch.bulletin import AlertHistory, OutgoingBulletin
from aggregator.watch.store import WATCHES, list_watches

CLAIM_TIMEOUT = timedelta(minutes=10)  # a process that has not renewed its claim for this long counts as dead
MAX_CLAIM_AHEAD = timedelta(days=1)  # a claim that ends later than this came from a wrong clock
MAX_BULLETINS = 100  # stored for each watch; a new one replaces the oldest
MAX_FINGERPRINTS = 800


class ClaimLost(AggregatorError):
    """Another process has taken over the watch, or the watch was removed. This process must stop working on it."""


@dataclass(frozen=True, slots=True)
class ChannelFailure:
    """The consecutive failures of a channel.

    since: the first of them. retry: the earliest time for the next attempt. parked: when the channel was suspended.
    """

    channel: str
    failures: int
    since: datetime
    retry: datetime
    error: str
    parked: datetime | None = None


@dataclass(frozen=True, slots=True)
class WatchState:
    """holder, until: the claim. health: the failing channels. states: the fingerprints of the checked clusters.

    morning: for the pace "urgent", the last morning whose daily message was composed or had nothing to report.
    follow_ups_after: only headlines seen after this time are sent as follow-ups; see `upgrade.py`.
    turns_after: a turn that was seen by this time is sent only if it is recent; see `upgrade.py`.
    """

    holder: str = ""
    until: datetime | None = None
    health: tuple[ChannelFailure, ...] = ()
    states: Mapping[str, str] = field(default_factory=dict)
    morning: datetime | None = None
    follow_ups_after: datetime | None = None
    turns_after: datetime | None = None

    def failure_of(self, channel: str) -> ChannelFailure | None:
        return next((failure for failure in self.health if failure.channel == channel), None)

    def with_failure(self, channel: str, failure: ChannelFailure | None) -> WatchState:
        """Return the state with the channel's latest failure. None marks the channel as working."""
        others = tuple(other for other in self.health if other.channel != channel)
        return replace(self, health=(*others, failure) if failure else others)

    def with_fingerprints(self, fingerprints: Mapping[str, str]) -> WatchState:
        """Return the state with these fingerprints added, keeping the MAX_FINGERPRINTS last checked clusters."""
        older = [(cluster, value) for cluster, value in self.states.items() if cluster not in fingerprints]
        return replace(self, states=dict([*older, *fingerprints.items()][-MAX_FINGERPRINTS:]))


WATCH_STATES = EntryTable.of_dataclass(ALERT_KIND, WatchState)  # by the name of the watch
BULLETINS = EntryTable(ALERT_KIND, OutgoingBulletin.from_stored)  # by that name and the slot, as in "clients/07"
BulletinEntry = VersionedRecord[OutgoingBulletin]


@dataclass(frozen=True, slots=True)
class BulletinSlot:
    """A bulletin with its deliveries, and its entry in the key-value store."""

    entry: BulletinEntry
    outgoing: OutgoingBulletin


@dataclass
class ClaimedWatch:
    """Write access to the state and the bulletins of a watch. Every write raises ClaimLost if the claim is gone."""

    index: Index
    name: str
    holder: str
    state: WatchState
    slots: list[BulletinSlot]

    @classmethod
    def claim(cls, index: Index, name: str, now: datetime, listed: Sequence[BulletinEntry] = ()) -> Self | None:
        """Claim a watch for CLAIM_TIMEOUT. None if another process has it.

        listed: all entries of ALERT_KIND. They are not read again if nobody has had the watch since.
        """
        entry = WATCH_STATES.get_versioned(index, name)
        state = entry.record if entry else WatchState()
        if state.holder and state.until and now < state.until <= now + MAX_CLAIM_AHEAD:
            return None
        claimed = replace(state, holder=uuid4().hex, until=now + CLAIM_TIMEOUT)
        if WATCH_STATES.put_if_unchanged(index, name, claimed, entry) is None:
            return None
        is_listed = entry is not None and any(other.raw == entry.raw for other in listed)
        is_current = is_listed and not state.holder
        slots = _parse_bulletins(listed, name) if is_current else load_bulletins(index, name)
        return cls(index, name, claimed.holder, claimed, slots)

    @property
    def history(self) -> AlertHistory:
        return AlertHistory([slot.outgoing.bulletin for slot in self.slots])

    @property
    def next_number(self) -> int:
        return self.slots[-1].outgoing.bulletin.number + 1 if self.slots else 1

    @property
    def last_bulletin_at(self) -> datetime | None:
        """A correction doesn't count, so that it delays no alert."""
        bulletins = (slot.outgoing.bulletin for slot in reversed(self.slots))
        return next((bulletin.at for bulletin in bulletins if not bulletin.corrections), None)

    def update_state(self, update: Callable[[WatchState], WatchState]) -> None:
        def edit(state: WatchState) -> WatchState | None:
            if state.holder != self.holder:
                raise self._claim_lost()
            updated = update(state)
            return None if updated == state else updated

        stored = WATCH_STATES.update(self.index, self.name, edit)
        if stored is None:
            raise self._claim_lost()
        self.state = stored

    def renew(self, now: datetime) -> None:
        self.update_state(lambda state: replace(state, until=now + CLAIM_TIMEOUT))

    def release(self) -> None:
        self.update_state(lambda state: replace(state, holder="", until=None))

    def add(self, outgoing: OutgoingBulletin) -> BulletinSlot:
        """Store a new bulletin, replacing the oldest if all slots are full. Raises BadInput if it is too large."""
        key = f"{self.name}/{outgoing.bulletin.number % MAX_BULLETINS:02}"
        previous = next((slot for slot in self.slots if slot.entry.key == key), None)
        slot = self._write_slot(key, outgoing, previous.entry if previous else None)
        if previous:
            self.slots.remove(previous)
        self.slots.append(slot)
        return slot

    def update_slot(self, slot: BulletinSlot, outgoing: OutgoingBulletin) -> BulletinSlot:
        """Store the progress of a bulletin's deliveries."""
        updated = self._write_slot(slot.entry.key, outgoing, slot.entry)
        self.slots[self.slots.index(slot)] = updated
        return updated

    def _write_slot(self, key: str, outgoing: OutgoingBulletin, previous: BulletinEntry | None) -> BulletinSlot:
        entry = BULLETINS.put_if_unchanged(self.index, key, outgoing, previous)
        if entry is None:
            raise self._claim_lost()
        if not WATCHES.has(self.index, self.name):
            BULLETINS.delete_if_unchanged(self.index, entry)
            raise ClaimLost(f"the watch {self.name!r} was removed")
        return BulletinSlot(entry, outgoing)

    def _claim_lost(self) -> ClaimLost:
        return ClaimLost(f"another process has taken over the watch {self.name!r}, or it was removed")


def load_state(index: Index, name: str) -> WatchState:
    """Return the stored state of a watch, or an empty one. It is for reading only."""
    return WATCH_STATES.get(index, name) or WatchState()


def load_bulletins(index: Index, name: str) -> list[BulletinSlot]:
    """Return the stored bulletins of a watch, oldest first."""
    return _parse_bulletins(BULLETINS.read_versioned(index), name)


def _parse_bulletins(listed: Sequence[BulletinEntry], name: str) -> list[BulletinSlot]:
    entries = (entry for entry in listed if entry.key.startswith(f"{name}/"))
    slots = [BulletinSlot(entry, entry.record) for entry in entries]
    return sorted(slots, key=lambda slot: slot.outgoing.bulletin.number)


def suspended_channels(index: Index, names: Collection[str] = ()) -> Iterator[str]:
    """Yield a line "WATCH CHANNEL: error" for each suspended channel.

    names: the watches to look at. If it is empty, all are.
    """
    watch_names = {watch.name for watch in list_watches(index) if not names or watch.name in names}
    for entry in WATCH_STATES.read_versioned(index):
        if entry.key not in watch_names:
            continue
        for failure in entry.record.health:
            if failure.parked:
                yield f"{entry.key} {parse_channel(failure.channel).display_name}: {failure.error}"
