"""Each job runs in a child process."""

import os
import signal
import subprocess
import sys
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

import pytest

from aggregator.crawl.schedule import runner
from aggregator.crawl.schedule.job import WAITING_LINE
from aggregator.crawl.schedule.runner import JobExit, JobRunner
from tests.support.forked import make_python_path
from tests.support.project import wait_until

ROOT = Path(__file__).parents[2]


@pytest.fixture
def program(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The path of a script that runs instead of `aggregator`. Its stderr goes to the file "stderr"."""
    python = tmp_path / "python"
    python.write_text(f'#!/bin/sh\nexec {sys.executable} {tmp_path / "program.py"} "$@" 2>{tmp_path / "stderr"}\n')
    python.chmod(0o755)
    monkeypatch.setattr(sys, "executable", str(python))
    return tmp_path / "program.py"


def wait_until_started(folder: Path, future: Future[JobExit]) -> None:
    """Wait until the script has printed "here"."""
    stderr_file = folder / "stderr"
    while not stderr_file.exists() or "here" not in stderr_file.read_text():
        with suppress(TimeoutError):
            raise AssertionError(future.result(timeout=0.02))


def test_the_output_and_exit_status_of_a_job_are_returned(program: Path) -> None:
    program.write_text("import sys; print(sys.argv[1:]); sys.exit(3)")
    result = JobRunner(60).run("crawl quill")
    assert result.status == 3
    assert result.is_normal is True
    arguments = [
        "-m",
        "aggregator.crawl.schedule.child_process",
        str(os.getpid()),
        "crawl",
        "quill",
        "--due",
        "--format",
        "json",
    ]
    assert result.summary == str(arguments)


def test_a_crawl_that_says_so_counts_as_waiting_until_it_ends(program: Path) -> None:
    program.write_text(f"import signal\nprint({WAITING_LINE!r}, 'done', flush=True)\nsignal.pause()")
    job_runner = JobRunner(60)
    with ThreadPoolExecutor() as pool:
        future = pool.submit(job_runner.run, "crawl quill")
        wait_until(lambda: future.done() or job_runner.waiting_jobs)
        assert job_runner.waiting_jobs == {"crawl quill"}
        job_runner.stop()
    assert future.result().summary == "done"
    assert job_runner.waiting_jobs == set()


def test_a_crashed_job_is_reported_without_raising(program: Path) -> None:
    program.write_text("import os; os.kill(os.getpid(), 9)")
    result = JobRunner(60).run("digest")
    assert result.status == -signal.SIGKILL
    assert result.is_normal is False


def test_a_job_that_times_out_and_ignores_sigterm_is_killed(program: Path) -> None:
    program.write_text("import signal\nwhile True: signal.pause()")
    original_handler = signal.signal(signal.SIGTERM, signal.SIG_IGN)  # which the child inherits
    try:
        result = JobRunner(0.1, drain_s=0.1).run("digest")
    finally:
        signal.signal(signal.SIGTERM, original_handler)
    assert result.status == -signal.SIGKILL
    assert result.was_stopped is True
    assert "CRAWL_LIMIT_S" in result.summary


def test_stop_ends_running_jobs_and_prevents_new_ones(program: Path, tmp_path: Path) -> None:
    program.write_text("import signal, sys; print('here', file=sys.stderr, flush=True); signal.pause()")
    job_runner = JobRunner(60)
    with ThreadPoolExecutor(1) as pool:
        future = pool.submit(job_runner.run, "digest")
        wait_until_started(tmp_path, future)
        job_runner.stop()
        assert future.result().was_stopped
    assert job_runner.run("digest").summary == "was not started"


def test_stop_sends_sigterm_only_once(program: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(runner, "POLL_S", 0.01)
    program.write_text(
        "import signal, sys\nsignal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])\n"
        "print('here', file=sys.stderr, flush=True)\nsignal.sigwait([signal.SIGTERM])\n"
        "print('twice' if signal.sigtimedwait([signal.SIGTERM], 0.5) else 'once')"
    )
    job_runner = JobRunner(60)
    with ThreadPoolExecutor(1) as pool:
        future = pool.submit(job_runner.run, "digest")
        wait_until_started(tmp_path, future)
        job_runner.stop()
        assert future.result().summary == "once"


def test_a_child_exits_when_its_parent_is_killed(tmp_path: Path) -> None:
    (tmp_path / "sitecustomize.py").write_text(
        "import sys\nif 'child_process' in ' '.join(sys.orig_argv):\n"
        "    import aggregator.cli, signal, types\n"
        "    def main():\n        print('child_process', flush=True)\n        signal.pause()\n"
        "    aggregator.cli.main = main\n"
    )
    parent = (
        "import os, subprocess, sys\n"
        "subprocess.Popen([sys.executable, '-m', 'aggregator.crawl.schedule.child_process', "
        "str(os.getpid()), 'digest'])\n"
        "import signal; signal.pause()"
    )
    environment = {**os.environ, "PYTHONPATH": make_python_path(tmp_path)}
    with subprocess.Popen(
        [sys.executable, "-c", parent], env=environment, stdout=subprocess.PIPE, cwd=ROOT, text=True
    ) as process:
        assert process.stdout
        assert process.stdout.readline() == "child_process\n"
        process.kill()
        assert process.stdout.read() == ""  # ends when the child has ended, too


def test_a_child_whose_parent_has_ended_does_nothing() -> None:
    result = subprocess.run(
        [sys.executable, "-m", "aggregator.crawl.schedule.child_process", "1", "digest"],
        capture_output=True,
        text=True,
        cwd=ROOT,
        check=False,
    )
    assert result.returncode == 1
    assert "has already exited" in result.stderr
