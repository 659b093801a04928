"""Records the days whose general digest has gone out. That closes the draft, and makes the editors' changes public.

The logs of the channels can't tell this. They have only recent days, they include proofs, and recipients come and go.
"""

from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from aggregator.digest import memory
from aggregator.digest.editing import edits
from aggregator.digest.sending.log import DigestLog
from aggregator.digest.storage import DigestStore
from aggregator.errors import IndexUnavailable
from aggregator.index import Index
from aggregator.utils.days import Clock
from aggregator.utils.folders import exists
from aggregator.utils.store.entries import StoreEntry, update_entry

ENTRY = ("published-digests", "general")  # the kind and key in the key-value store
MAX_DAYS = 4_000  # an entry holds 64 KiB


@dataclass(frozen=True)
class PublishedDays:
    """The record of these days. Releases before 0.20 kept none, so its first use fills it from what they have left.

    store: that of the general digest. list_logs: returns the logs of a day's regular recipients.
    """

    index: Index
    store: DigestStore
    clock: Clock
    list_logs: Callable[[date], Sequence[DigestLog]]

    def __contains__(self, day: date) -> bool:
        entry = self.index.get_entry(*ENTRY)
        days = self._read_days(entry)
        if entry is None:
            with suppress(IndexUnavailable):  # the key may only read
                self.index.put_entry(*ENTRY, {"days": sorted(days)}, None)
        return day.isoformat() in days

    def peek(self, day: date) -> bool:
        """Return whether a day is among them, without filling the record. Public pages must write nothing."""
        return day.isoformat() in self._read_days(self.index.get_entry(*ENTRY))

    def add(self, days: Collection[date]) -> None:
        """Record that the digests of these days have gone out. Raises IndexUnavailable."""

        def edit(entry: StoreEntry | None) -> dict[str, Any] | None:
            all_days = self._read_days(entry) | {day.isoformat() for day in days}
            value = {"days": sorted(all_days)[-MAX_DAYS:]}
            return None if entry and entry.value == value else value

        update_entry(self.index, *ENTRY, edit)

    def _read_days(self, entry: StoreEntry | None) -> set[str]:
        if entry:
            return set(entry.value["days"])
        # Only the days that have edits or may still get some need a record.
        days = {date.fromisoformat(draft.key) for draft in self.index.list_entries(edits.DRAFTS.kind)}
        days |= {self.clock.day("yesterday"), self.clock.day("today")}
        return {day.isoformat() for day in days if self._went_out_before_upgrade(day)}

    def _went_out_before_upgrade(self, day: date) -> bool:
        """Return whether a day counts as sent by an earlier release. A past one does, unless a record denies it."""
        logs = self.list_logs(day)
        if any(log.get_state(day) == "delivered" for log in logs):
            return True
        age = self.clock.day("today") - day
        is_stored = exists(self.store.path(day)) or self.store.load_shared(day) is not None
        if not is_stored and age < timedelta(days=memory.MAX_DAYS):  # sending it would have stored it
            return False
        if age <= timedelta(days=1):  # with recipients, its draft is still open
            return not logs
        return not any(log.covers(day) for log in logs)
