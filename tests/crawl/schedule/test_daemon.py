"""The daemon, with a fake plan and a fake job runner."""

from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import count
from threading import Event, Thread

import pytest

from aggregator.crawl.schedule.daemon import Daemon
from aggregator.crawl.schedule.job import Job
from aggregator.crawl.schedule.runner import JobExit
from aggregator.errors import BadSetting, IndexUnavailable
from aggregator.index import Index
from tests.support.clock import NOON
from tests.support.waiting import WAIT_LIMIT_S


@dataclass
class FakePlan:
    """A plan whose jobs are always due."""

    names: list[str]

    def due(self, index: Index, now: datetime) -> tuple[Job, ...]:
        return tuple(Job(name, NOON) for name in self.names)


@dataclass
class FakeRunner:
    """Records jobs instead of running them. blocks: jobs don't finish until the runner is stopped."""

    expected_jobs: int
    status: int = 0
    blocks: bool = False
    started_jobs: list[str] = field(default_factory=list)
    waiting_jobs: set[str] = field(default_factory=set)
    running: int = 0
    max_running: int = 0
    all_started: Event = field(default_factory=Event)
    stop_requested: Event = field(default_factory=Event)

    def run(self, job: str) -> JobExit:
        self.running += 1
        self.max_running = max(self.max_running, self.running)
        self.started_jobs.append(job)
        if len(self.started_jobs) >= self.expected_jobs:
            self.all_started.set()
        if self.blocks:
            self.stop_requested.wait(WAIT_LIMIT_S)
        self.running -= 1
        return JobExit(job, self.status, "finished", 0.0)

    def stop(self) -> None:
        self.stop_requested.set()


@pytest.fixture(autouse=True)
def _short_poll_interval(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.crawl.schedule.daemon.POLL_S", 0.01)


def run_daemon(
    runner: FakeRunner,
    *names: str,
    concurrency: int = 2,
    open_index: Callable[[], AbstractContextManager[Index]] | None = None,
) -> None:
    """Run a daemon until the runner has started the expected number of jobs."""
    daemon = Daemon(open_index or (lambda: nullcontext(None)), lambda: FakePlan(list(names)), runner, concurrency)  # type: ignore
    thread = Thread(target=daemon.run)
    thread.start()
    assert runner.all_started.wait(WAIT_LIMIT_S)
    daemon.stop()
    thread.join(WAIT_LIMIT_S)
    assert not thread.is_alive()


def test_concurrency_is_limited_and_a_running_job_is_not_started_again() -> None:
    runner = FakeRunner(2, blocks=True)
    run_daemon(runner, "a", "b", "c")
    assert runner.max_running == 2
    assert sorted(runner.started_jobs) == ["a", "b"]


def test_a_crawl_that_waits_for_a_long_delay_takes_no_slot() -> None:
    runner = FakeRunner(4, blocks=True, waiting_jobs={"a", "b"})
    run_daemon(runner, "a", "b", "c", "d", "e")
    assert sorted(runner.started_jobs) == ["a", "b", "c", "d"]


def test_a_finished_job_frees_its_slot() -> None:
    runner = FakeRunner(6)
    run_daemon(runner, "a", "b", "c", concurrency=1)
    assert runner.max_running == 1
    assert runner.started_jobs[:4] == ["a", "b", "a", "b"]  # a job that is always first doesn't block the others


def test_a_failed_job_is_delayed_and_the_others_run() -> None:
    runner = FakeRunner(3, status=1)
    run_daemon(runner, "a", "b", "c", concurrency=1)
    assert runner.started_jobs == ["a", "b", "c"]


def test_a_job_that_cannot_start_on_a_full_disk_does_not_end_the_daemon() -> None:
    class FailingRunner(FakeRunner):
        def run(self, job: str) -> JobExit:
            super().run(job)
            raise OSError("No space left on device")

    runner = FailingRunner(2)
    run_daemon(runner, "a", "b", concurrency=1)
    assert runner.started_jobs == ["a", "b"]


def test_the_index_stays_open_until_a_job_is_due(monkeypatch):
    openings, polled = count(1), []

    def due_at_every_third_poll(plan, index, now):
        polled.append(index)
        return () if len(polled) % 3 else (Job(f"job {len(polled)}", NOON),)

    monkeypatch.setattr(FakePlan, "due", due_at_every_third_poll)
    run_daemon(FakeRunner(2), open_index=lambda: nullcontext(next(openings)))
    assert polled[:6] == [1, 1, 1, 2, 2, 2]


def test_an_unavailable_index_is_retried() -> None:
    attempts = count()

    def open_index() -> AbstractContextManager[Index]:
        if next(attempts) < 3:
            raise IndexUnavailable("away")
        return nullcontext(None)  # type: ignore[arg-type]

    runner = FakeRunner(1)
    run_daemon(runner, "a", open_index=open_index)
    assert runner.started_jobs


def test_a_repeated_error_is_logged_once(caplog: pytest.LogCaptureFixture) -> None:
    attempts = count()

    def open_index() -> AbstractContextManager[Index]:
        if next(attempts) < 5:
            raise BadSetting("a spec is broken")
        return nullcontext(None)  # type: ignore[arg-type]

    run_daemon(FakeRunner(1), "a", open_index=open_index)
    assert [message for message in caplog.messages if "broken" in message] == ["cannot start jobs: a spec is broken"]


def test_each_finished_job_is_logged(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level("INFO")
    run_daemon(FakeRunner(1), "a")
    assert "a: finished, in 0 s" in caplog.messages


def test_no_unexpected_error_ends_the_daemon(monkeypatch, caplog):
    errors = [KeyError("in the plan"), RecursionError("in the plan")]

    def due(plan, index, now):
        if errors:
            raise errors.pop()
        return Job("a", NOON), Job("b", NOON)

    class FailingRunner(FakeRunner):
        def run(self, job):
            super().run(job)
            raise RuntimeError("can't start new thread")

    monkeypatch.setattr(FakePlan, "due", due)
    runner = FailingRunner(2)
    run_daemon(runner, concurrency=1)
    assert runner.started_jobs == ["a", "b"]
    assert "KeyError" in caplog.text


def test_a_job_that_finds_itself_not_due_is_not_started_again_at_once():
    class SkippingRunner(FakeRunner):
        def run(self, job):
            return replace(super().run(job), summary="was not due")

    runner = SkippingRunner(3)
    run_daemon(runner, "a", "b", "c", concurrency=1)
    assert runner.started_jobs == ["a", "b", "c"]
