"""The supervisor of the workers. `tests/cli/services/test_serve_workers.py` tests it with whole servers."""

import re
import subprocess
import sys

import pytest

from tests.support.waiting import WAIT_LIMIT_S

# The worker exits while it unpickles its arguments, which is before it answers its first ping.
SERVER = f"""
import os

from aggregator.web import server, workers


class ExitsTheWorker:
    def __reduce__(self):
        return os._exit, (workers.STARTUP_FAILURE,)


workers.WORKER_TIMEOUT_S = {2 * WAIT_LIMIT_S}
workers.run_workers(ExitsTheWorker(), 1, server.listen("127.0.0.1", 0))
"""


@pytest.mark.slow
def test_a_worker_that_ends_during_a_ping_is_noticed_without_waiting_for_its_answer():
    result = subprocess.run([sys.executable, "-c", SERVER], capture_output=True, text=True, timeout=WAIT_LIMIT_S)
    assert "WorkerFailed: a worker could not start" in result.stderr


# The worker is held while it unpickles its arguments, until the supervisor has logged that its time is over.
SLOW_SERVER = """
import logging
import os
import sys

from aggregator.web import server, workers


class HoldsTheWorker:
    def __reduce__(self):
        return exec, (f"import os; open({sys.argv[1]!r}).read(); os._exit({workers.STARTUP_FAILURE})",)


class ReleasesTheWorker(logging.Handler):
    def emit(self, record):
        print(record.getMessage())
        open(sys.argv[1], "w").close()


os.mkfifo(sys.argv[1])
workers.log.addHandler(ReleasesTheWorker())
workers.WORKER_TIMEOUT_S = 0
workers.run_workers(HoldsTheWorker(), 1, server.listen("127.0.0.1", 0))
"""


@pytest.mark.slow
def test_a_worker_that_starts_slowly_is_logged_and_not_replaced(tmp_path):
    command = [sys.executable, "-c", SLOW_SERVER, str(tmp_path / "gate")]
    result = subprocess.run(command, capture_output=True, text=True, timeout=WAIT_LIMIT_S)
    assert re.fullmatch(r"the worker \d+ is still starting after 0 s\n", result.stdout)
    assert "WorkerFailed" in result.stderr  # the first worker has lived to give its own exit status
