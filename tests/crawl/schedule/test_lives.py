"""Whole lives of a project under `run`, cron and workers. No healthy one raises an alarm, and every broken one does.

The plan, the beat, the records and the monitors are real. The jobs are only recorded, on a clock that the test moves.
"""

import json
from collections import Counter
from collections.abc import Callable, Mapping
from contextlib import closing
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta

import pytest
import time_machine

from aggregator.cli.services import monitoring
from aggregator.crawl.schedule import queue
from aggregator.crawl.schedule.beat import Beat
from aggregator.crawl.schedule.scheduler_state import load_state, save_state
from aggregator.crawl.schedule.tasks import choose_priority
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.index import open_index
from aggregator.operations.health import outages, scheduler_monitor
from aggregator.operations.health.heartbeat import Heartbeat
from aggregator.operations.health.scheduler_monitor import BystanderMonitor, SchedulerMonitor
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.history import record_crawl
from aggregator.utils.store.lease import LeaseManager

START = datetime(2026, 11, 23, 0, tzinfo=UTC)
STEP = timedelta(minutes=5)
TROUBLE_BEGINS = START + timedelta(minutes=40)
DAEMONS, CRON = ("run", "workers"), ("cron", "hourly cron")
THREE_SITES = dict.fromkeys(("glimmer", "quay", "tattle"), "30m")
MANY_SITES = {f"paper{number}": "3h" for number in range(12)}

# What can become of a job. A crawl that ends has counts instead of SUCCEEDS or FAILS.
SUCCEEDS, FAILS, CRASHES, NEVER_STARTS = "succeeds", "fails", "crashes", "never starts"
NEWS = CrawlCounts(sources=1, discovered=1, fetched=1, new=1)
NOTHING_NEW = CrawlCounts(sources=1, discovered=1, not_due=1)
ONE_DEAD_LINK = CrawlCounts(sources=1, discovered=1, failed=Counter({"http 500": 1}))
HEADLINES = CrawlCounts(sources=1, discovered=1, fetched=1, headlines=Counter({"http 403": 1}))
NO_ANSWER = CrawlCounts(discovery_failed=Counter(reset=1))
BAD_GATEWAY = CrawlCounts(discovery_failed=Counter({"http 502": 1}))
ONLY_RECHECKS = CrawlCounts(discovery_failed=Counter({"http 404": 1}), discovered=1, fetched=1, unchanged=1)
NO_PAGES = CrawlCounts(sources=1, discovered=3, failed=Counter({"http 502": 3}))
QUARANTINED = CrawlCounts(sources=1, discovered=1, fetched=1, quarantined=1, failed_pipelines=Counter(Tagger=1))


@dataclass(frozen=True)
class Life:
    """trouble: what becomes of the jobs whose names begin with each key, from TROUBLE_BEGINS until `trouble_lasts`.

    event: what happens at TROUBLE_BEGINS. alarm: a part of the message, or nothing if the life is healthy.
    """

    name: str
    trouble: Mapping[str, object] = field(default_factory=dict)
    trouble_lasts: timedelta = timedelta.max
    event: Callable[[Project], None] = lambda project: None
    sites: Mapping[str, str] = field(default_factory=lambda: THREE_SITES)
    settings: Mapping[str, object] = field(default_factory=dict)
    crawl_takes: timedelta = timedelta()
    hours: float = 3
    alarm: str = ""
    schedulers: tuple[str, ...] = (*DAEMONS, "hourly cron")


class Project:
    """Lives a life under one of DAEMONS or CRON. A scheduler or a worker runs one job at a time."""

    def __init__(self, life, scheduler, config, index, traveller):
        self.life, self.scheduler, self.config, self.index = life, scheduler, config, index
        self.sites = dict(life.sites)
        self.traveller = traveller
        self.history, self.leases = JobHistory(index), LeaseManager(index)
        self.running, self.queue = {}, []
        self.is_alive, self.keeps_restarting = True, False
        self.cron_lines = ["crawl", "job"]
        self.heartbeats, self.missed_heartbeats = 0, []
        self.monitor = SchedulerMonitor(self.plan)
        self.bystander = BystanderMonitor(lambda: config)

    def plan(self):
        return Plan(self.config, self.sites)

    def live(self, duration):
        for _ in range(duration // STEP):
            self._renew_or_finish_jobs()
            if "cron" in self.scheduler:
                self._run_cron()
            else:
                self._run_scheduler()
            self.traveller.shift(STEP)

    def messages(self):
        path = self.config.archive_dir.parent / "sent" / "health.jsonl"
        return [json.loads(line)["outage"] for line in path.read_text().splitlines()] if path.exists() else []

    def _run_scheduler(self):
        if self.keeps_restarting:
            self.monitor = SchedulerMonitor(self.plan)
        if self.is_alive and not self.keeps_restarting:
            self._start_jobs()
        if self.is_alive:
            self._expect_heartbeat(self.monitor.check)
        else:
            self.bystander.check()

    def _start_jobs(self):
        now = datetime.now(UTC)
        if self.scheduler == "workers":
            Beat(None, self.plan, self.queue.append).queue_due_jobs(self.index, now)
            self.queue.sort(key=choose_priority)
        else:
            self.queue = list(self.plan().due(self.index, now))
        while self.queue and not self.running:
            job = self.queue.pop(0)
            queue.mark_dequeued(self.index, job.name)
            if job.name in {due.name for due in self.plan().due(self.index, now)}:  # it may have been queued twice
                self._start(job)

    def _run_cron(self):
        now = datetime.now(UTC)
        for line in self.cron_lines:
            minute = 0 if line == "crawl" else 30
            is_frequent = self.scheduler == "cron" or (self.scheduler, line) == ("hourly cron for crawls", "job")
            if is_frequent or now.minute == minute:
                self._expect_heartbeat(self._run_cron_line, line)

    def _run_cron_line(self, line):
        with monitoring.monitor_due_command(self.config, line):
            for job in self.plan().due(self.index, datetime.now(UTC)):
                if bool(job.site) == (line == "crawl"):
                    self._start(job)

    def _expect_heartbeat(self, action, *arguments):
        before = self.heartbeats
        action(*arguments)
        if self.heartbeats == before:
            self.missed_heartbeats.append(datetime.now(UTC))

    def _outcome(self, job):
        if timedelta() <= datetime.now(UTC) - TROUBLE_BEGINS < self.life.trouble_lasts:
            for prefix, outcome in self.life.trouble.items():
                if job.name.startswith(prefix):
                    return outcome
        return NEWS if job.site else SUCCEEDS

    def _start(self, job):
        now, outcome = datetime.now(UTC), self._outcome(job)
        if outcome == NEVER_STARTS:
            return
        self.history.record_start(job.name, now, "test", 1)
        if job.site and self.life.crawl_takes:
            self.running[job] = now + self.life.crawl_takes, outcome
            self.leases.acquire(job.name)
        else:
            self._finish(job, outcome)

    def _renew_or_finish_jobs(self):
        for job, (end, outcome) in list(self.running.items()):
            lease = self.leases.acquire(job.name)
            if end <= datetime.now(UTC):
                self._finish(job, outcome)
                self.leases.release(lease)
                del self.running[job]

    def _finish(self, job, outcome):
        now = datetime.now(UTC)
        if outcome == CRASHES:
            return
        failed = outcome.is_failed if job.site else outcome == FAILS
        self.history.record_end(
            job.name, now, 1, "no luck", failed=failed, rhythm=None, was_unreachable=outcome == NO_ANSWER
        )
        if job.site:
            record_crawl(self.index, job.site, outcome, now)


def sleep(project):
    """The machine is suspended for a night. The monitor may be the first to wake."""
    project.running.clear()
    project.traveller.shift(timedelta(hours=9))
    if "cron" not in project.scheduler:
        project.monitor.check()


def sleep_twice(project):
    sleep(project)
    project.live(STEP if project.scheduler != "hourly cron" else 12 * STEP)
    sleep(project)


def stop_for_a_night(project):
    with project.monitor.running():
        project.running.clear()
    project.is_alive = False
    project.live(timedelta(hours=1))
    project.traveller.shift(timedelta(hours=8))
    project.is_alive, project.monitor = True, SchedulerMonitor(project.plan)


def lose_power_for_a_night(project):
    project.running.clear()
    project.traveller.shift(timedelta(hours=9))
    project.monitor = SchedulerMonitor(project.plan)


def add_many_sites(project):
    project.sites.update(MANY_SITES)


def add_sites_after_a_crawl(project):
    project.live(timedelta(minutes=25))
    add_many_sites(project)


def kill_scheduler(project):
    state = load_state(project.index)
    save_state(project.index, replace(state, process=replace(state.process, started="of an earlier process")))
    project.is_alive = False


def keep_restarting(project):
    project.keeps_restarting = True


def remove_line(line):
    return lambda project: project.cron_lines.remove(line)


SLOW = timedelta(minutes=10)
NO_SITE_DELIVERS, PIPELINE_FAILS = "no site has delivered news", "a pipeline fails"
HEALTHY_LIVES = [
    Life("long first crawls", sites=MANY_SITES, crawl_takes=SLOW),
    Life("many sites are added", event=add_many_sites, sites={"quay": "3h"}, crawl_takes=SLOW),
    Life("sites are added after a crawl", event=add_sites_after_a_crawl, schedulers=("hourly cron for crawls",)),
    Life("asleep", event=sleep, sites=MANY_SITES, crawl_takes=SLOW, hours=2, schedulers=DAEMONS + CRON),
    Life("asleep again while catching up", event=sleep_twice, crawl_takes=SLOW, hours=2),
    Life("stopped on purpose", event=stop_for_a_night, sites=MANY_SITES, crawl_takes=SLOW, schedulers=DAEMONS),
    Life("power failure", event=lose_power_for_a_night, crawl_takes=SLOW, hours=2, schedulers=DAEMONS),
    Life(
        "quiet hours", settings={"quiet_hours": "00:45-03"}, sites=MANY_SITES | THREE_SITES, crawl_takes=SLOW, hours=4
    ),
    Life("crawls are overdue in quiet hours", settings={"quiet_hours": "01-04"}, hours=5, schedulers=CRON),
    Life(
        "offline until the quiet hours",
        {"crawl": NO_ANSWER},
        trouble_lasts=timedelta(minutes=55),
        settings={"quiet_hours": "01:35-03"},
        schedulers=("run",),
    ),
    Life("no site", sites={}),
    Life("nothing new", {"crawl": NOTHING_NEW}),
    Life("only headlines", {"crawl": HEADLINES}),
    Life("the only site has a dead link", {"crawl": ONE_DEAD_LINK}, sites={"quay": "30m"}),
    Life("one failed round", {"crawl": BAD_GATEWAY}, trouble_lasts=timedelta(minutes=30)),
    Life("one round in quarantine", {"crawl": QUARANTINED}, trouble_lasts=timedelta(minutes=30)),
    Life("offline for a moment", {"crawl": NO_ANSWER}, trouble_lasts=timedelta(minutes=35)),
    Life(
        "only one site answers, seldom",
        {"crawl quay": NOTHING_NEW, "crawl": NO_ANSWER},
        sites=THREE_SITES | {"quay": "2h"},
    ),
    Life("a pipeline fails on one site", {"crawl quay": QUARANTINED, "crawl": NOTHING_NEW}),
    Life("one site and the digest crash", {"crawl quay": CRASHES, "digest": CRASHES}),
]
BROKEN_LIVES = [
    Life(
        "the proxy is down",
        {"crawl": NO_ANSWER},
        alarm="3 sites keep failing (reset)",
        schedulers=DAEMONS + CRON,
    ),
    Life("the proxy refuses", {"crawl": BAD_GATEWAY}, sites=dict.fromkeys(THREE_SITES, ""), hours=4, alarm="http 502"),
    Life("no page can be fetched", {"crawl": NO_PAGES}, alarm=NO_SITE_DELIVERS),
    Life("the only feed is gone", {"crawl": ONLY_RECHECKS}, sites={"quay": "30m"}, alarm=NO_SITE_DELIVERS),
    Life("a pipeline fails", {"crawl": QUARANTINED}, alarm=PIPELINE_FAILS),
    Life(
        "a pipeline fails on all that is new", {"crawl quay": NOTHING_NEW, "crawl": QUARANTINED}, alarm=PIPELINE_FAILS
    ),
    Life(
        "a pipeline fails, and half of the feeds are gone",
        {"crawl gone": ONLY_RECHECKS, "crawl quay": QUARANTINED, "crawl tattle": NOTHING_NEW, "crawl": QUARANTINED},
        sites=THREE_SITES | dict.fromkeys(("gone1", "gone2", "gone3"), "30m"),
        alarm=PIPELINE_FAILS,
        schedulers=("run",),
    ),
    Life("crawls crash", {"crawl": CRASHES}, hours=4, alarm="no crawl has finished"),
    Life(
        "crawls hang in turn",
        {"crawl": CRASHES},
        sites=MANY_SITES,
        crawl_takes=SLOW,
        alarm="no crawl has finished",
        schedulers=DAEMONS,
    ),
    Life("crawls never start", {"crawl": NEVER_STARTS}, alarm="no crawl has finished"),
    Life(
        "crawls never start, and then come quiet hours",
        {"crawl": NEVER_STARTS},
        settings={"quiet_hours": "03-05"},
        alarm="no crawl has finished",
    ),
    Life("cron starts no job", {"": NEVER_STARTS}, alarm="Check that cron runs", schedulers=("cron",)),
    Life("no job starts", {"": NEVER_STARTS}, alarm="The scheduler's log", schedulers=DAEMONS),
    Life("alerts fail", {"alerts": FAILS}, hours=4, alarm="the job alerts has failed every time (no luck)"),
    Life("alerts never start", {"alerts": NEVER_STARTS}, alarm="the job alerts is due"),
    Life("health checks crash", {"health": CRASHES}, hours=4, alarm="the job health has failed every time"),
    Life("the scheduler dies", event=kill_scheduler, alarm="has died", schedulers=DAEMONS),
    Life("the scheduler keeps restarting", event=keep_restarting, alarm="The scheduler's log", schedulers=DAEMONS),
    Life("cron no longer crawls", event=remove_line("crawl"), hours=4, alarm="Check that cron runs", schedulers=CRON),
    Life("cron no longer runs jobs", event=remove_line("job"), hours=4, alarm="Check that cron runs", schedulers=CRON),
]


class _OpenIndex:
    """Stands for an index that the monitors open and close at each check, which would take most of the time."""

    def __init__(self, index):
        self._index = index

    def __getattr__(self, name):
        return getattr(self._index, name)

    def close(self):
        pass


@pytest.fixture
def project(life, scheduler, config, tmp_path, monkeypatch):
    """A project that has lived its life."""
    settings = {"index": f"embedded:{tmp_path / 'index'}", "health_channel": f"file:{tmp_path / 'sent'}"}
    settings["jobs"] = {"alerts": "5m", "health": "1h", "digest": "1h"}
    config = config.model_copy(update=settings | life.settings)
    with time_machine.travel(START, tick=False) as traveller, closing(open_index(config.index)) as index:
        project = Project(life, scheduler, config, index, traveller)

        def count_heartbeat(*_):
            project.heartbeats += 1

        monkeypatch.setattr(outages, "PROBE_BYTES", 1)
        monkeypatch.setattr(Heartbeat, "send_if_due", count_heartbeat)
        monkeypatch.setattr(monitoring, "_load_crawl_plan", lambda config: project.plan())
        for module in (scheduler_monitor, outages):
            monkeypatch.setattr(module, "open_configured_index", lambda config: _OpenIndex(index))
        project.live(TROUBLE_BEGINS - START)
        life.event(project)
        project.live(timedelta(hours=life.hours))
        yield project


def under_each_scheduler(lives):
    cases = [pytest.param(life, name, id=f"{life.name}, {name}") for life in lives for name in life.schedulers]
    return pytest.mark.parametrize(("life", "scheduler"), cases)


@under_each_scheduler(HEALTHY_LIVES)
@pytest.mark.slow
def test_a_healthy_life_raises_no_alarm_and_keeps_its_heartbeat(project):
    assert project.messages() == []
    assert project.missed_heartbeats == []


@under_each_scheduler(BROKEN_LIVES)
@pytest.mark.slow
def test_a_broken_life_is_reported_once_and_so_is_its_repair(project, life):
    assert [life.alarm in message["cause"] for message in project.messages()] == [True], project.messages()
    heartbeats = project.heartbeats
    project.live(timedelta(hours=1))
    assert project.heartbeats == heartbeats
    assert len(project.messages()) == 1

    project.life, project.cron_lines = Life("repaired"), ["crawl", "job"]
    project.is_alive, project.keeps_restarting = True, False
    for _ in range(8):  # the pauses between failed crawls have grown
        if project.heartbeats == heartbeats:
            project.live(timedelta(hours=1))
    assert [message["is_over"] for message in project.messages()] == [False, True]
