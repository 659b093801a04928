"""The supervisor of the workers. `tests/cli/services/test_serve_workers.py` tests it with whole servers."""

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
