"""The entry in the index that says that work is scheduled, and whether it has stopped.

A scheduler renews the entry while it runs, and deletes it when it is stopped on purpose. So a project without the
entry expects no work, and an entry whose process is gone shows a scheduler that has died.
"""

import time
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from aggregator.config import Config
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.holder import LeaseHolder
from aggregator.utils.store.lease import SCHEDULER_KIND
from aggregator.utils.store.table import EntryTable

KEY = "state"
START_MARGIN = timedelta(minutes=5)  # on top of CRAWL_LIMIT_S, for which a due job may wait for a free slot
CONFIRM_AFTER = timedelta(minutes=15)  # a machine that has just woken needs less than this to finish its first jobs

CRON_PATIENCE = timedelta(hours=2)  # a line of the crontab may be silent this long, because it may run only hourly


@dataclass(frozen=True, slots=True)
class Stall:
    """Scheduled work is long overdue, or no site delivers news.

    since: when the work stopped. noticed: when a process first found that.
    description: what has stopped, the cause if it is known, and what to do.
    is_confirmed: it was still so CONFIRM_AFTER later. Only then is it an outage.
    """

    since: datetime
    noticed: datetime
    description: str
    is_confirmed: bool = False

    def seen_at(self, now: datetime) -> Stall:
        """Return the stall as a process that still finds it at this time reports it."""
        return replace(self, is_confirmed=now - self.noticed >= CONFIRM_AFTER)


@dataclass(frozen=True, slots=True)
class SchedulerState:
    """What a scheduler last wrote about itself.

    started: since when work has been scheduled without a pause. seen: when the entry was written.
    next_due: when the next job was due at that time; None if there is no job.
    parts: when each part of the work, "crawl" or "job", was last looked after. Cron has a command for each.
    process: `run`, `serve --schedule` or `beat`; None for cron.
    awake_s: the machine's monotonic clock at `seen`, which stands still while the machine sleeps.
    """

    started: datetime
    seen: datetime
    next_due: datetime | None = None
    parts: Mapping[str, datetime] = field(default_factory=dict)
    process: LeaseHolder | None = None
    awake_s: float = 0.0
    stall: Stall | None = None

    def idle_since(self, config: Config, now: datetime) -> datetime | None:
        """Return when work became due after the entry was last written, if that is long ago."""
        if self.next_due is None:
            return None
        since = max(self.seen, self.next_due)
        return since if now - since > self.patience(config) else None

    def patience(self, config: Config) -> timedelta:
        """Return how long a due job may have to wait under this kind of scheduler although all is well."""
        limit = overdue_limit(config)
        return limit if self.process else max(limit, CRON_PATIENCE)


SCHEDULER_STATE = EntryTable.of_dataclass(SCHEDULER_KIND, SchedulerState)


def overdue_limit(config: Config) -> timedelta:
    """Return how long a due job may have to wait although all is well."""
    return timedelta(seconds=config.crawl_limit_s) + START_MARGIN


def load_state(store: KeyValueStore) -> SchedulerState | None:
    """Return None if no work is scheduled. Raises IndexUnavailable."""
    return SCHEDULER_STATE.get(store, KEY)


def save_state(store: KeyValueStore, state: SchedulerState) -> None:
    """Store the scheduler's state in place of the previous one. Raises IndexUnavailable."""
    SCHEDULER_STATE.put(store, KEY, state)


def delete_state(store: KeyValueStore, process: LeaseHolder) -> None:
    """Record that a scheduler was stopped on purpose. Another that still runs writes the entry again."""
    entry = SCHEDULER_STATE.get_versioned(store, KEY)
    writer = entry.record.process if entry else None
    if entry and writer and (writer == process or writer.has_ended):
        SCHEDULER_STATE.delete_if_unchanged(store, entry)


def find_dead_scheduler(state: SchedulerState, config: Config, now: datetime) -> Stall | None:
    """Return a stall if the scheduler has died or hangs, and work has been due for long since."""
    since = state.idle_since(config, now)
    if state.process is None or since is None:
        return None
    limit = overdue_limit(config)
    if state.process.is_on_this_machine and not state.process.has_ended:
        awake = timedelta(seconds=time.monotonic() - state.awake_s)
        if awake < limit:  # the machine has been asleep
            return None
    description = (
        f"no job has started, because the scheduler ({state.process.name}) has died, hangs or cannot reach the index. "
        "Read its log, and start it again. If you no longer want it, start it and stop it with Ctrl-C"
    )
    stall = Stall(since, since + limit, description)
    if state.stall and state.stall.is_confirmed:
        stall = replace(stall, since=state.stall.since, noticed=state.stall.noticed)
    return stall.seen_at(now)


def record_dead_scheduler(store: KeyValueStore, config: Config, now: datetime) -> None:
    """Store the stall if the scheduler has died, so that all processes report the same. Raises IndexUnavailable."""

    def add_stall(state: SchedulerState) -> SchedulerState | None:
        stall = find_dead_scheduler(state, config, now)
        return None if stall in (None, state.stall) else replace(state, stall=stall)

    SCHEDULER_STATE.update(store, KEY, add_stall)
