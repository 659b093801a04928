"""Workers that a template forks. Each test runs in a new Python, because a template needs a process without threads."""

import subprocess
import sys
from textwrap import dedent

from tests.support.waiting import WAIT_LIMIT_S

WITH_POOL = """
import multiprocessing, os, signal, sys, psutil
from aggregator.pipeline.workers.processes import ProcessPool
from aggregator.pipeline.workers.template import TemplateProcess

def has_module(name):
    return name in sys.modules

template = TemplateProcess(["colorsys"])
(template_process,) = psutil.Process().children()
pool = ProcessPool(1, multiprocessing.get_context("forkserver"), os.chdir, ("/",), template)
try:
    exec(sys.argv[1])
finally:
    pool.close()
    template.close()
"""


def run_python(*arguments: str) -> list[str]:
    """Return the words that a program prints. This waits until its descendants have ended too."""
    command = [sys.executable, "-c", *map(dedent, arguments)]
    result = subprocess.run(command, capture_output=True, text=True, timeout=WAIT_LIMIT_S)
    assert result.stderr == ""
    return result.stdout.split()


def test_a_worker_needs_no_new_interpreter() -> None:
    code = """
        print(pool.submit(os.getppid).result() == template_process.pid)
        print(len(psutil.Process().children(recursive=True)))
    """
    assert run_python(WITH_POOL, code) == ["True", "2"]


def test_a_worker_has_the_modules_and_has_called_start() -> None:
    code = """
        print(has_module("colorsys"), pool.submit(has_module, "colorsys").result())
        print(pool.submit(os.getcwd).result())
    """
    assert run_python(WITH_POOL, code) == ["False", "True", "/"]


def test_a_worker_that_crashes_or_hangs_is_replaced() -> None:
    code = """
        print(pool.submit(os._exit, 7).exception().exitcode)
        print(pool.submit(sys.exit, 3).exception().exitcode)
        print(type(pool.submit(signal.pause, timeout_s=0.01).exception()).__name__)
        print(pool.submit(os.getppid).result() == template_process.pid, len(template_process.children()))
    """
    assert run_python(WITH_POOL, code) == ["7", "3", "TimeoutError", "True", "1"]


def test_the_pool_outlives_its_template() -> None:
    code = """
        pool.submit(os.getpid).result()
        task = pool.submit(exec, "import os, signal; os.kill(os.getppid(), signal.SIGKILL); signal.pause()")
        print(task.exception().exitcode, pool.submit(os.getcwd).result())
    """
    assert run_python(WITH_POOL, code) == ["-9", "/"]


def test_ctrl_c_reaches_only_the_command() -> None:
    code = """
        template_process.send_signal(signal.SIGINT)
        pool.submit(signal.raise_signal, signal.SIGINT).result()
        print(pool.submit(os.getppid).result() == template_process.pid)
        print(signal.SIGINT in signal.pthread_sigmask(signal.SIG_BLOCK, []))
    """
    assert run_python(WITH_POOL, code) == ["True", "False"]


def test_a_process_with_threads_is_not_forked() -> None:
    code = """
        import psutil, threading
        from aggregator.pipeline.workers.pool import worker_template
        with worker_template():
            print(len(psutil.Process().children()))
        threading.Thread(target=threading.Event().wait, daemon=True).start()
        with worker_template():
            print(len(psutil.Process().children()))
    """
    assert run_python(code) == ["1", "0"]
