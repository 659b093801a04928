"""Records the days whose general digest has gone out. That closes the draft, and makes the editors' changes public.

The logs of the channels can't tell this. They have only recent days, they include proofs, and recipients come and go.
"""

from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, timedelta

from aggregator.digest import memory
from aggregator.digest.editing import edits
from aggregator.digest.sending.log import DigestLog
from aggregator.digest.storage import DigestStore
from aggregator.errors import IndexUnavailable
from aggregator.index import Index
from aggregator.utils.days import Clock
from aggregator.utils.folders import exists
from aggregator.utils.store.table import EntryTable

PUBLISHED_DAYS, KEY = EntryTable[list[str]].of_field("published-digests", "days"), "general"  # sorted ISO dates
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
        stored = PUBLISHED_DAYS.get(self.index, KEY)
        days = self._read_days(stored)
        if stored is None:
            with suppress(IndexUnavailable):  # the key may only read
                PUBLISHED_DAYS.add(self.index, KEY, sorted(days))
        return day.isoformat() in days

    def peek(self, day: date) -> bool:
        """Return whether a day is among them, without filling the record. Public pages must write nothing."""
        return day.isoformat() in self._read_days(PUBLISHED_DAYS.get(self.index, KEY))

    def add(self, days: Collection[date]) -> None:
        """Record that the digests of these days have gone out. Raises IndexUnavailable."""

        def edit(stored: list[str] | None) -> list[str] | None:
            all_days = self._read_days(stored) | {day.isoformat() for day in days}
            latest_days = sorted(all_days)[-MAX_DAYS:]
            return None if latest_days == stored else latest_days

        PUBLISHED_DAYS.update_or_create(self.index, KEY, edit)

    def _read_days(self, stored: list[str] | None) -> set[str]:
        if stored is not None:
            return set(stored)
        # Only the days that have edits or may still get some need a record.
        days = {date.fromisoformat(key) for key in edits.DRAFTS.list_keys(self.index)}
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
