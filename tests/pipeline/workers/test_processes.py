"""A pool of processes outlives those that end."""

import multiprocessing
import operator
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import CancelledError

import psutil
import pytest

from aggregator.pipeline.workers.processes import ProcessExpired, ProcessPool

CONTEXT = multiprocessing.get_context("forkserver")


@pytest.fixture
def processes() -> Iterator[ProcessPool]:
    """One process at a time."""
    processes = ProcessPool(1, CONTEXT)
    yield processes
    processes.close()


def test_one_that_is_killed_while_it_waits_costs_nothing(processes: ProcessPool) -> None:
    for _ in range(3):
        waiting = psutil.Process(processes.submit(os.getpid).result(timeout=30))
        waiting.kill()
        waiting.wait(timeout=30)
    sums = [processes.submit(operator.add, number, 1) for number in range(5)]
    assert [future.result(timeout=30) for future in sums] == [1, 2, 3, 4, 5]


def test_one_that_has_done_its_tasks_is_replaced_by_a_fresh_one(
    processes: ProcessPool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("aggregator.pipeline.workers.processes.MAX_TASKS_PER_WORKER", 3)
    done = [processes.submit(os.getpid) for _ in range(7)]
    first, second, third = dict.fromkeys(future.result(timeout=30) for future in done)
    assert [future.result() for future in done] == [first] * 3 + [second] * 3 + [third]
    assert not psutil.pid_exists(first)


def test_one_that_crashes_costs_its_own_task_only(processes: ProcessPool) -> None:
    crash = processes.submit(os._exit, 7)
    after = processes.submit(operator.add, 1, 1)
    with pytest.raises(ProcessExpired) as ended:
        crash.result(timeout=30)
    assert ended.value.exitcode == 7
    assert after.result(timeout=30) == 2


def test_where_none_can_begin_a_task_is_given_up() -> None:
    processes = ProcessPool(1, CONTEXT, os._exit, (3,))
    with pytest.raises(ProcessExpired, match="exit code 3"):
        processes.submit(os.getpid).result(timeout=60)
    processes.close()


def test_a_task_that_fails_gives_its_error(processes: ProcessPool) -> None:
    with pytest.raises(ZeroDivisionError):
        processes.submit(operator.floordiv, 1, 0).result(timeout=30)


def test_what_is_under_way_when_all_is_closed_is_cancelled(processes: ProcessPool) -> None:
    slow = processes.submit(time.sleep, 3600)
    processes.submit(os.getpid)
    processes.close()
    with pytest.raises(CancelledError):
        slow.result(timeout=30)


def test_what_is_asked_for_after_that_is_cancelled_too(processes: ProcessPool) -> None:
    processes.close()
    with pytest.raises(CancelledError):
        processes.submit(os.getpid).result(timeout=30)


def test_one_that_takes_too_long_is_ended_and_the_next_task_is_done(processes: ProcessPool) -> None:
    slow = processes.submit(time.sleep, 3600, timeout_s=0.05)
    after = processes.submit(operator.add, 1, 1)
    with pytest.raises(TimeoutError):
        slow.result(timeout=30)
    assert after.result(timeout=30) == 2


def fails_with_what_cannot_be_sent() -> None:
    raise Unsendable("a", "b")


class Unsendable(Exception):
    """Can be made with two arguments only, which it does not keep."""

    def __init__(self, first: str, second: str) -> None:
        super().__init__(first + second)


def test_an_error_that_cannot_be_sent_is_told_in_words(processes: ProcessPool) -> None:
    with pytest.raises(RuntimeError, match="Unsendable: ab"):
        processes.submit(fails_with_what_cannot_be_sent).result(timeout=30)


def test_ctrl_c_is_blocked_in_the_fork_server_and_not_in_the_caller() -> None:
    """In a new Python, because the fork server is started only once. Workers inherit its signal mask."""
    code = (
        "import multiprocessing, signal\n"
        "from aggregator.pipeline.workers.processes import ProcessPool\n"
        "pool = ProcessPool(1, multiprocessing.get_context('forkserver'))\n"
        "worker_mask = pool.submit(signal.pthread_sigmask, signal.SIG_BLOCK, []).result(timeout=60)\n"
        "print(signal.SIGINT in worker_mask, signal.SIGINT in signal.pthread_sigmask(signal.SIG_BLOCK, []))\n"
        "pool.close()\n"
    )
    result = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=120)
    assert result.stdout == "True False\n"
    assert result.stderr == ""
