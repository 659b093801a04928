"""If work stops, somebody hears of it, whatever the cause. `test_lives.py` has whole lives under each scheduler."""

import json
import logging
import time
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from threading import Event

import pytest
import time_machine

from aggregator.crawl.schedule.scheduler_state import load_state, save_state
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.errors import BadInput
from aggregator.index import open_index
from aggregator.operations.health.heartbeat import Heartbeat
from aggregator.operations.health.job_status import load_delivery_status
from aggregator.operations.health.overdue import find_failing_jobs
from aggregator.operations.health.scheduler_monitor import BystanderMonitor, SchedulerMonitor, check_cron_work
from aggregator.utils.days import Clock
from aggregator.utils.store.holder import LeaseHolder
from aggregator.utils.store.lease import LeaseManager
from tests.support.cli import CliRunner
from tests.support.waiting import WAIT_LIMIT_S
from tests.support.webhooks import run_webhook_server

START = datetime(2026, 11, 23, 6, tzinfo=UTC)
STEP_MINUTES = 5
SITES = {"glimmer": "30m", "tattle": "30m", "quay": "30m"}


class Newsroom:
    """A project whose jobs are only recorded, on a clock that the test moves."""

    def __init__(self, config, index, traveller):
        self.config, self.index = config, index
        self.monitor = SchedulerMonitor(lambda: self.plan)
        self._traveller = traveller
        self._history = JobHistory(index)

    @property
    def plan(self):
        return Plan(self.config, SITES)

    def sleep(self, **duration):
        self._traveller.shift(timedelta(**duration))

    def work(self, hours, outcome=lambda job: "ends", check=None):
        """outcome: what becomes of a due job: it "ends", "fails", "breaks off" or "never starts"."""
        for _ in range(round(hours * 60 / STEP_MINUTES)):
            now = datetime.now(UTC)
            for job in self.plan.due(self.index, now):
                result = outcome(job.name)
                if result != "never starts":
                    self._history.record_start(job.name, now, "test", 1)
                if result in ("ends", "fails"):
                    self._history.record_end(job.name, now, 1, "no luck", failed=result == "fails", rhythm=None)
            (check or self.monitor.check)()
            self.sleep(minutes=STEP_MINUTES)

    def messages(self):
        path = self.config.archive_dir.parent / "sent" / "health.jsonl"
        return [json.loads(line)["outage"] for line in path.read_text().splitlines()] if path.exists() else []

    def kill_scheduler(self):
        state = load_state(self.index)
        save_state(self.index, replace(state, process=replace(state.process, started="of an earlier process")))


@pytest.fixture
def room(config, tmp_path):
    settings = {"index": f"embedded:{tmp_path / 'index'}", "health_channel": f"file:{tmp_path / 'sent'}"}
    config = config.model_copy(update={**settings, "jobs": {"alerts": "5m", "health": "1h", "digest": "1h"}})
    with time_machine.travel(START, tick=False) as traveller, closing(open_index(config.index)) as index:
        yield Newsroom(config, index, traveller)


@pytest.fixture
def command(room, monkeypatch):
    """Runs a command of the project."""
    root = logging.getLogger()
    monkeypatch.setattr(root, "handlers", root.handlers[:])
    monkeypatch.setattr(root, "level", root.level)
    for name in ("index", "health_channel", "archive_dir", "digest_dir"):
        monkeypatch.setenv(f"AGGREGATOR_{name.upper()}", str(getattr(room.config, name)))
    monkeypatch.setenv("AGGREGATOR_SPIDER_MODULES", "aggregator.demo.spiders")
    return CliRunner(monkeypatch)


@pytest.fixture
def hook():
    with run_webhook_server() as receiver:
        yield receiver


def only(prefix, result):
    return lambda job: result if job.startswith(prefix) else "ends"


@pytest.mark.parametrize(
    ("outcome", "description"),
    [
        (only("", "never starts"), "no job has started"),
        (only("alerts", "breaks off"), "its process crashed"),
    ],
)
@pytest.mark.slow
def test_work_that_stops_is_reported_once_and_so_is_its_return(room, outcome, description, caplog):
    room.work(1)
    room.work(2, outcome)
    (message,) = room.messages()
    assert description in message["cause"]
    assert START <= datetime.fromisoformat(message["since"]) <= START + timedelta(hours=1)
    room.work(3)
    assert [message["is_over"] for message in room.messages()] == [False, True]
    room.work(2, outcome)
    assert len(room.messages()) == 3
    assert caplog.text.count(description) == 2


def test_work_that_never_began_is_reported_with_its_cause(room, command):
    room.monitor = SchedulerMonitor(lambda: room.plan, lambda: "No worker answers")
    room.work(1, only("", "never starts"))
    assert room.messages()[0]["cause"] == "no job has started, although 6 jobs are due. No worker answers"
    health = command("health")
    assert health.returncode == 3
    assert "scheduled work has stopped: since 2026-11-23 06:00" in health.stderr


@pytest.mark.parametrize(("job", "result"), [("crawl quay", "breaks off"), ("digest", "fails")])
def test_a_single_job_that_keeps_failing_is_a_finding_until_it_succeeds(room, job, result):
    def list_findings():
        return [finding.site for finding in find_failing_jobs(room.index, room.plan, datetime.now(UTC))]

    room.work(0.5, only(job, result), check=lambda: None)
    assert list_findings() == []  # nothing shows that the work is scheduled
    room.work(0.5, only(job, result))
    assert list_findings() == [job.removeprefix("crawl ")]
    room.work(2)
    assert list_findings() == []


def test_a_schedule_that_cannot_be_computed_is_an_outage(room):
    room.index.put_entry("pace", "alerts", {"began": "damaged"}, None)
    for _ in range(2):
        room.monitor.check()
        room.sleep(minutes=15)
    assert "cannot find out which jobs are due" in room.messages()[0]["cause"]


def test_a_machine_that_has_slept_raises_no_alarm_while_it_works_off_its_backlog(room, command):
    room.work(1)
    room.sleep(hours=9)
    assert command("health").returncode == 0
    room.monitor.check()
    assert command("health").returncode == 0
    LeaseManager(room.index).acquire("crawl quay")
    JobHistory(room.index).record_start("crawl quay", datetime.now(UTC), "test", 1)
    room.monitor.check()
    room.sleep(hours=9)  # the lid is closed again before any job has finished
    room.monitor.check()
    room.work(1)
    assert room.messages() == []


def test_a_scheduler_that_was_stopped_on_purpose_raises_no_alarm(room, command):
    with room.monitor.running():
        room.work(1)
    room.work(2, only("", "never starts"), BystanderMonitor(lambda: room.config).check)
    assert room.messages() == []
    assert command("health").returncode == 0


def test_another_process_reports_a_scheduler_that_has_died(room, command):
    room.work(1)
    room.kill_scheduler()
    bystander = BystanderMonitor(lambda: room.config)
    room.work(1, only("", "never starts"), bystander.check)
    assert "has died" in room.messages()[0]["cause"]
    assert command("health").returncode == 3
    room.monitor = SchedulerMonitor(lambda: room.plan)
    room.work(0.25)
    bystander.check()
    assert [message["is_over"] for message in room.messages()] == [False, True]


def test_health_tells_of_a_scheduler_that_hangs_while_its_machine_is_awake(room, command):
    room.work(1)
    save_state(room.index, replace(load_state(room.index), awake_s=time.monotonic() - 7200))
    room.sleep(hours=2)
    assert command("health", "--tell").returncode == 3
    assert "hangs" in room.messages()[0]["cause"]


def test_a_process_whose_clock_is_ahead_does_not_take_a_scheduler_for_dead(room):
    bystander = BystanderMonitor(lambda: room.config)
    room.work(0.25)

    def check():
        seen = datetime.now(UTC) - timedelta(hours=2)
        elsewhere = LeaseHolder("on another machine")
        save_state(room.index, replace(load_state(room.index), seen=seen, next_due=seen, process=elsewhere))
        bystander.check()

    room.work(1, check=check)
    assert room.messages() == []


def test_one_line_of_a_crontab_notices_that_the_other_has_stopped(room):
    def run_lines(*parts):
        return [check_cron_work(room.config, part, lambda config: room.plan) for part in parts]

    room.work(1, check=lambda: run_lines("crawl", "job"))
    assert run_lines("job") == [None]
    room.work(3, only("crawl", "never starts"), lambda: run_lines("job"))
    assert run_lines("job")[0].is_confirmed
    room.sleep(days=30)
    room.work(0.25, only("crawl", "never starts"), lambda: run_lines("job"))
    assert run_lines("job")[0].is_confirmed


def test_a_project_without_a_site_that_can_be_loaded_has_an_outage(room):
    room.monitor = SchedulerMonitor(lambda: Plan(room.config, {}, has_broken_sites=True))
    room.work(1, only("crawl", "never starts"))
    assert "no site's file can be loaded" in room.messages()[0]["cause"]


def test_a_first_scheduler_that_cannot_start_leaves_no_work_expected(room):
    with pytest.raises(BadInput), room.monitor.running():
        raise BadInput("the port is in use")
    assert load_state(room.index) is None


def test_a_scheduler_in_another_container_of_a_machine_that_has_slept_is_not_dead(room, command):
    room.work(0.25)
    state = load_state(room.index)
    process = replace(state.process, namespace=f"{state.process.namespace} of a container")
    save_state(room.index, replace(state, process=process))
    room.sleep(hours=9)
    assert command("health", "--tell").returncode == 0
    assert room.messages() == []


def test_cron_expects_only_the_work_that_it_has_been_running(room):
    room.work(2, only("crawl", "never starts"), lambda: check_cron_work(room.config, "job", lambda config: room.plan))
    assert load_state(room.index).stall is None


def test_a_crontab_that_has_stopped_is_only_a_note(room, command):
    room.work(1, check=lambda: check_cron_work(room.config, "job", lambda config: room.plan))
    room.sleep(hours=5)
    health = command("health")
    assert health.returncode == 0
    assert "cron has started no job since" in health.stderr


def test_the_heartbeat_is_sent_only_while_work_succeeds(room, monkeypatch):
    times = []
    monkeypatch.setattr(Heartbeat, "send_if_due", lambda self, config, now: times.append(now))
    room.work(0.25, only("", "never starts"))
    assert times == []
    room.work(1)
    assert len(times) == 12
    room.work(2, only("crawl", "breaks off"))
    assert times[-1] < START + timedelta(hours=2)


def test_a_command_from_cron_sends_the_heartbeat_unless_it_fails(command, hook, monkeypatch, tmp_path):
    monkeypatch.setenv("AGGREGATOR_HEARTBEAT_URL", hook.url)
    monkeypatch.setenv("AGGREGATOR_WEBHOOK_PRIVATE_HOSTS", hook.host)
    monkeypatch.setenv("AGGREGATOR_JOBS", "{}")
    monkeypatch.setattr("aggregator.cli.services.monitoring.HEARTBEAT_WAIT_S", WAIT_LIMIT_S)
    result = command("job", "--due")
    assert (result.returncode, result.stdout, result.stderr) == (0, "", "")
    assert hook.targets == ["GET /hook?key=secret"]
    (tmp_path / "file").touch()
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{tmp_path / 'file'}")
    assert command("job", "--due").returncode == 1
    assert len(hook.targets) == 1


def with_heartbeat(config, url, *private_hosts):
    return config.model_copy(update={"heartbeat_url": url, "webhook_private_hosts": private_hosts})


def test_a_heartbeat_that_hangs_delays_nothing_and_is_not_repeated_at_once(config, hook):
    heartbeat, may_answer = Heartbeat(), Event()
    hook.on_request = lambda: may_answer.wait(WAIT_LIMIT_S)
    for seconds in (0, 20):
        heartbeat.send_if_due(with_heartbeat(config, hook.url, hook.host), START + timedelta(seconds=seconds))
    may_answer.set()
    heartbeat.wait(WAIT_LIMIT_S)
    assert len(hook.targets) == 1


@pytest.mark.parametrize(("is_allowed", "status", "requests"), [(False, 200, 0), (True, 302, 1), (True, 500, 1)])
def test_a_heartbeat_is_guarded_like_a_webhook_and_its_url_is_not_logged(
    config,
    hook,
    caplog,
    is_allowed,
    status,
    requests,
):
    hook.statuses = [status]
    config = with_heartbeat(config, hook.url, *[hook.host] * is_allowed)
    heartbeat = Heartbeat()
    heartbeat.send_if_due(config, START)
    heartbeat.wait(WAIT_LIMIT_S)
    assert len(hook.targets) == requests
    assert "HEARTBEAT_URL" in caplog.text
    assert "secret" not in caplog.text + repr(config)


def test_the_log_names_the_jobs_that_are_left_out_once(room, caplog):
    room.work(0.25)
    assert caplog.text.count("JOBS leaves them out: newcomers, retention, compaction;") == 1


def test_a_command_from_cron_says_that_its_heartbeat_is_refused(command, hook, monkeypatch):
    hook.statuses = [404]
    monkeypatch.setenv("AGGREGATOR_HEARTBEAT_URL", hook.url)
    monkeypatch.setenv("AGGREGATOR_WEBHOOK_PRIVATE_HOSTS", hook.host)
    monkeypatch.setenv("AGGREGATOR_JOBS", "{}")
    monkeypatch.setattr("aggregator.cli.services.monitoring.HEARTBEAT_WAIT_S", WAIT_LIMIT_S)
    result = command("job", "--due")
    assert result.returncode == 0
    assert "HEARTBEAT_URL" in result.stderr
    assert "404" in result.stderr
    assert "secret" not in result.stderr


def test_health_has_no_complaint_between_two_runs_of_an_hourly_crontab(room, command):
    room.work(0.1, check=lambda: check_cron_work(room.config, "job", lambda config: room.plan))
    room.sleep(minutes=50)
    assert "cron" not in command("health").stderr
    assert load_delivery_status(room.index, room.config, Clock.of("UTC")).alerts.state == "ok"


def test_time_that_passes_in_leaps_does_not_excuse_jobs_that_never_start(room):
    room.work(0.25)
    for _ in range(3):
        room.sleep(hours=1)
        room.monitor.check()
    assert len(room.messages()) == 1
