"""Signals to a command with workers. Each test runs in a new Python, with a process group of its own."""

import subprocess
import sys
from pathlib import Path
from textwrap import dedent

import pytest

from tests.support.waiting import WAIT_LIMIT_S

SOURCES = ("fork server", "spare workers", "template")
WITH_POOL = """
import multiprocessing, os, signal, sys
from aggregator.pipeline.workers.processes import ProcessPool, fork_spare_workers
from aggregator.pipeline.workers.template import TemplateProcess

source, code = sys.argv[1:]
if source == "spare workers":
    fork_spare_workers(2)
template = TemplateProcess([]) if source == "template" else None
signal.signal(signal.SIGTERM, lambda *_: print("stopping"))
pool = ProcessPool(2, multiprocessing.get_context("forkserver"), template=template)
try:
    exec(code)
finally:
    pool.close()
    if template:
        template.close()
"""
STOP_ONCE = """
import os, signal
if not os.path.exists("stopped"):
    os.mkdir("stopped")
    os.killpg(0, signal.SIGTERM)
"""


def run_with_pool(source: str, code: str, folder: Path) -> list[str]:
    """Return the words that the code prints. This waits until all workers have ended too."""
    (folder / "stop_once.py").write_text(STOP_ONCE, encoding="utf-8")
    command = [sys.executable, "-c", WITH_POOL, source, dedent(code)]
    result = subprocess.run(command, cwd=folder, process_group=0, capture_output=True, text=True, timeout=WAIT_LIMIT_S)
    assert result.stderr == ""
    return result.stdout.split()


@pytest.mark.parametrize("source", SOURCES)
def test_sigterm_to_the_process_group_fails_no_task(source: str, tmp_path: Path) -> None:
    code = "print(pool.submit(exec, 'import stop_once').exception())"
    assert run_with_pool(source, code, tmp_path) == ["stopping", "None"]


def test_sigterm_while_the_fork_server_starts_fails_no_task(tmp_path: Path) -> None:
    code = """
        multiprocessing.set_forkserver_preload(["stop_once"])
        print(pool.submit(abs, -1).result())
    """
    assert run_with_pool("fork server", code, tmp_path) == ["stopping", "1"]


def test_a_task_that_always_terminates_its_worker_fails(tmp_path: Path) -> None:
    code = "print(pool.submit(signal.raise_signal, signal.SIGTERM).exception().exitcode)"
    assert run_with_pool("template", code, tmp_path) == ["-15"]


@pytest.mark.parametrize("source", SOURCES)
def test_a_worker_that_hangs_ends_with_a_killed_command(source: str, tmp_path: Path) -> None:
    code = """
        print("started", flush=True)
        pool.submit(exec, f"import os, signal; os.kill({os.getpid()}, signal.SIGKILL); signal.pause()").result()
    """
    assert run_with_pool(source, code, tmp_path) == ["started"]
