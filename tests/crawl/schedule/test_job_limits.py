"""A job has a limited time, whichever command schedules it, and only the start of its output is read."""

from collections.abc import Sequence
from subprocess import TimeoutExpired
from typing import IO
from unittest.mock import MagicMock, Mock

import pytest

from aggregator.cli.services import run
from aggregator.config import Config
from aggregator.crawl.schedule import background, runner
from aggregator.crawl.schedule.runner import JobRunner
from tests.support.memory import allocating_less_than

JOB_DURATION_S = 600


class SlowJob:
    """A process that takes JOB_DURATION_S on a clock of its own, unless it is terminated."""

    returncode = 0

    def __init__(self) -> None:
        self.now_s = 0.0
        self._end_s: float = JOB_DURATION_S

    def wait(self, timeout_s: float) -> None:
        if self.now_s < self._end_s:
            self.now_s += timeout_s
            raise TimeoutExpired("job", timeout_s)

    def terminate(self) -> None:
        self._end_s = self.now_s


@pytest.fixture
def job(monkeypatch: pytest.MonkeyPatch) -> SlowJob:
    """The process of any job that a scheduler starts."""
    job = SlowJob()
    monkeypatch.setattr(runner, "time", Mock(monotonic=lambda: job.now_s))

    def make_daemon(open_index: object, load_plan: object, job_runner: JobRunner, jobs_at_once: int) -> Mock:
        return Mock(run=lambda: job_runner.run("digest"))

    for module in (run, background):
        monkeypatch.setattr(module, "ForkServer", lambda *_: Mock(start=lambda *_: job))
        monkeypatch.setattr(module, "Daemon", make_daemon)
    return job


@pytest.fixture
def config(config: Config) -> Config:
    return config.model_copy(update={"crawl_limit_s": 60})


def test_the_scheduler_stops_a_job_at_the_limit(job: SlowJob, config: Config, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Config, "load", lambda: config)
    for name in ("log", "LivePlan", "SchedulerMonitor", "handle_stop_signals"):
        monkeypatch.setattr(run, name, MagicMock())
    run.run_scheduler()
    assert job.now_s == pytest.approx(60, abs=1)


def test_the_scheduler_of_the_web_server_stops_a_job_at_the_limit(job: SlowJob, config: Config) -> None:
    with background.run_in_background(Mock(), config, Mock()):
        pass
    assert job.now_s == pytest.approx(60, abs=1)


def test_a_huge_output_is_not_read_into_memory() -> None:
    text = b"a" * 100 * runner.MAX_OUTPUT_BYTES

    def start(arguments: Sequence[str], output: IO[bytes]) -> Mock:
        output.write(text)
        return Mock(returncode=0)

    with allocating_less_than(len(text) / 4):
        result = JobRunner(60, fork_server=Mock(start=start)).run("digest")
    assert result.summary.startswith("aaa")
