"""Watches over the scheduled work from each process that takes part in it, so that it never stops in silence.

A scheduler judges whether news has stopped, which is called a stall, and writes its verdict into the index as a
`SchedulerState`. Every process reports that same verdict. A stall is confirmed, and becomes an outage, if it still
lasts CONFIRM_AFTER later.

Under cron there is no scheduler, so the commands that cron runs do the judging, in `check_cron_work`.
"""

import logging
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from threading import Lock, Thread

from aggregator.config import Config
from aggregator.crawl.schedule.job import OMITTED_JOBS_ADVICE, describe_omitted_jobs
from aggregator.crawl.schedule.once_logger import OnceLogger
from aggregator.crawl.schedule.scheduler_state import (
    SchedulerState,
    Stall,
    delete_state,
    load_state,
    overdue_limit,
    record_dead_scheduler,
    save_state,
)
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.errors import AggregatorError, describe_error
from aggregator.index import Index, open_configured_index
from aggregator.operations.health.heartbeat import Heartbeat
from aggregator.operations.health.outages import check_outage, monitor_outages
from aggregator.operations.health.overdue import PARTS, Workload
from aggregator.operations.health.verdict import Judge
from aggregator.utils.store.holder import LeaseHolder

log = logging.getLogger(__name__)
RENEW_AFTER = timedelta(minutes=5)  # a scheduler writes its state this often, even if nothing has changed
CRON_CHECK_INTERVAL = timedelta(minutes=10)  # checking on each run would make each `job --due` import all spiders
LONGEST_GAP = 2 * RENEW_AFTER  # if a scheduler's state is older, its machine has been asleep or off
LONGEST_CRON_GAP = timedelta(minutes=65)  # the same for cron, which runs at least every hour
EXIT_WAIT_S = 4.0  # a scheduler that stops waits only this long for the index, so that it ends within 30 seconds
LOG_ADVICE = "The scheduler's log has the errors, and `aggregator doctor` finds most causes"
CRON_ADVICE = (
    "Check that cron runs `aggregator crawl --due` and `aggregator job --due`, and run both by hand. "
    "If you have removed one of them on purpose, start `aggregator run` and stop it with Ctrl-C"
)


class SchedulerMonitor:
    """Watches over the work of `run`, `serve --schedule` or `beat`.

    current_plan: returns the plan that the scheduler last loaded. It must not wait for the scheduler.
    find_cause: says why no job runs and what to do, or returns an empty string if it doesn't know.
    """

    def __init__(self, current_plan: Callable[[], Plan], find_cause: Callable[[], str] = lambda: "") -> None:
        self._current_plan = current_plan
        self._find_cause = find_cause
        self._process = LeaseHolder.current()
        self._started = datetime.now(UTC)
        self._heartbeat = Heartbeat()
        self._lock = Lock()  # so that the state is not written again after it was deleted
        self._is_stopped = False
        self._has_saved_state = False
        self._was_scheduled_before = False  # the index had a state before this process saved one
        self._logged_stall_since: datetime | None = None
        self._omissions = OnceLogger(log)

    @contextmanager
    def running(self) -> Iterator[None]:
        """Check regularly during a block. If the block ends without an error, the scheduler was stopped on purpose."""
        try:
            with monitor_outages(self._current_plan().config, self.check):
                yield
        except AggregatorError:  # the scheduler could not start, and the error says why
            if not self._was_scheduled_before:
                self._sign_off_in_time()
            raise
        self._sign_off_in_time()

    def check(self) -> None:
        """Record whether the work is being done, and then report an outage or send the heartbeat."""
        plan = self._current_plan()
        now = datetime.now(UTC)
        self._log_omitted_jobs(plan.config)
        is_working = False
        failure = ""
        try:
            with closing(open_configured_index(plan.config)) as index:
                is_working = self._update_state(index, plan, now)
        except Exception as error:  # noqa: BLE001 - the scheduler fails in the same way, and logs the error
            failure = f"the scheduler cannot find out which jobs are due ({describe_error(error)}). {LOG_ADVICE}"
        has_outage = check_outage(plan.config, failure)
        if is_working and not has_outage:
            self._heartbeat.send_if_due(plan.config, now)

    def _update_state(self, index: Index, plan: Plan, now: datetime) -> bool:
        """Judge the work, store the verdict in the index, and return whether the work is being done."""
        old = load_state(index)
        if old and not self._has_saved_state:
            self._was_scheduled_before = True
        judge = Judge(index, plan, old, now)
        judge.excuse_pause(LONGEST_GAP)
        stall = judge.find_stall(self._find_advice, cron_runs={})
        self._log_change(stall)

        if self._needs_saving(old, stall, now):
            state = SchedulerState(
                started=judge.started,
                seen=now,
                next_due=_find_next_due(judge.workload),
                parts=dict.fromkeys(PARTS, now),
                process=self._process,
                awake_s=time.monotonic(),
                stall=stall,
            )
            self._save(index, state)

        return stall is None and self._has_shown_that_it_works(judge.workload)

    def _has_shown_that_it_works(self, workload: Workload) -> bool:
        """Return whether nothing is due, or a job has succeeded since this process started.

        Otherwise a scheduler that keeps restarting would send a heartbeat at each start.
        """
        if not workload.running and all(job.due > workload.now for job in workload.jobs):
            return True
        start = min(self._started, workload.now)
        return any(record.succeeded and record.succeeded >= start for record in workload.records.values())

    def _find_advice(self) -> str:
        return self._find_cause() or LOG_ADVICE

    def _needs_saving(self, stored: SchedulerState | None, stall: Stall | None, now: datetime) -> bool:
        """Return whether the stored state has to be written again, given the current stall."""
        if stored is None or not self._has_saved_state:
            return True
        if stored.process is None:  # a command that cron runs has written it
            return True
        return stored.stall != stall or abs(now - stored.seen) >= RENEW_AFTER

    def _save(self, index: Index, state: SchedulerState) -> None:
        with self._lock:
            if not self._is_stopped:
                save_state(index, state)
                self._has_saved_state = True

    def _log_omitted_jobs(self, config: Config) -> None:
        """Name the jobs that JOBS leaves out, at the start and after an edit. Nothing else would miss them."""
        if omission := describe_omitted_jobs(config):
            self._omissions.log(f"{omission}; {OMITTED_JOBS_ADVICE}")
        else:
            self._omissions.reset()

    def _log_change(self, stall: Stall | None) -> None:
        """Log a stall once when it is confirmed, and once when it is over."""
        if stall and stall.is_confirmed and self._logged_stall_since != stall.since:
            log.error("since %s UTC, %s", f"{stall.since:%Y-%m-%d %H:%M}", stall.description)
            self._logged_stall_since = stall.since
        elif stall is None and self._logged_stall_since:
            log.warning("scheduled work has resumed")
            self._logged_stall_since = None

    def _sign_off_in_time(self) -> None:
        """Sign off, but wait at most EXIT_WAIT_S for an index that doesn't answer."""
        thread = Thread(target=self._sign_off, name="sign-off", daemon=True)
        thread.start()
        thread.join(EXIT_WAIT_S)

    def _sign_off(self) -> None:
        """Delete the scheduler's state from the index, so that no process expects any more work from it."""
        with self._lock:
            self._is_stopped = True
        with suppress(AggregatorError, OSError):
            config = self._current_plan().config
            with closing(open_configured_index(config)) as index:
                delete_state(index, self._process)


class BystanderMonitor:
    """Tells HEALTH_CHANNEL from a worker or a web server that the work has stopped, in case the scheduler can't."""

    def __init__(self, current_config: Callable[[], Config]) -> None:
        self._current_config = current_config
        self._last_seen: datetime | None = None  # when the scheduler last wrote its state, by the scheduler's clock
        self._unchanged_since = datetime.now(UTC)  # when we first read that state, by our clock
        self._was_stalled = False

    @contextmanager
    def running(self) -> Iterator[None]:
        """Check regularly during a block."""
        with monitor_outages(self._current_config(), self.check):
            yield

    def check(self) -> None:
        """Report a stall or its end. Outages of the index and the disk are left to the processes that write there."""
        config = self._current_config()
        now = datetime.now(UTC)
        if not config.health_channel:
            return
        state = None
        with suppress(AggregatorError, OSError), closing(open_configured_index(config)) as index:
            state = load_state(index)
            if state and self._is_silent(state, config, now):
                record_dead_scheduler(index, config, now)
                state = load_state(index)
        if state is None:
            return
        is_stalled = state.stall is not None
        if is_stalled or self._was_stalled:
            check_outage(config)
        self._was_stalled = is_stalled

    def _is_silent(self, state: SchedulerState, config: Config, now: datetime) -> bool:
        """Return whether the scheduler has stopped renewing its state.

        The time in the state isn't compared with ours, because the clocks of two machines may differ.
        """
        if state.seen != self._last_seen:
            self._last_seen = state.seen
            self._unchanged_since = now
        has_exited = state.process is not None and state.process.has_ended
        return has_exited or now - self._unchanged_since > overdue_limit(config)


def check_cron_work(
    config: Config, part: str, load_plan: Callable[[Config], Plan], began: datetime | None = None
) -> Stall | None:
    """Record that cron has run the command of one part of the work, and judge all the parts that it runs.

    part: "crawl" for `aggregator crawl --due`, or "job" for `aggregator job --due`.
    began: when that command began, if that was not just now. It has not seen the jobs that became due later.

    Returns the stall, if there is one. Raises IndexUnavailable.
    """
    now = datetime.now(UTC)
    with closing(open_configured_index(config)) as index:
        old = load_state(index)
        if old and not _should_cron_check(old, part, config, now):
            return old.stall

        last_runs = dict(old.parts) if old else {}
        last_runs[part] = began or now
        # Loading the plan imports all spiders, which only the crawls need.
        plan = load_plan(config) if "crawl" in last_runs else Plan(config, sites={})
        if "job" not in last_runs:
            plan = replace(plan, config=config.model_copy(update={"jobs": {}}))
        judge = Judge(index, plan, old, now)
        if judge.excuse_pause(LONGEST_CRON_GAP):
            last_runs = dict.fromkeys(last_runs, now)

        stall = judge.find_stall(lambda: CRON_ADVICE, last_runs, part)
        next_due = _find_next_due(judge.workload)
        state = SchedulerState(started=judge.started, seen=now, next_due=next_due, parts=last_runs, stall=stall)
        save_state(index, state)
    return stall


def _find_next_due(workload: Workload) -> datetime | None:
    return min((job.due for job in workload.jobs), default=None)


def _should_cron_check(state: SchedulerState, part: str, config: Config, now: datetime) -> bool:
    """Return whether the command of this part has to judge the work now."""
    if state.process:  # as long as another scheduler is alive, it does the checking
        return state.process.has_ended or now - state.seen > overdue_limit(config)
    if state.stall or part not in state.parts:
        return True
    return abs(now - state.parts[part]) >= CRON_CHECK_INTERVAL
