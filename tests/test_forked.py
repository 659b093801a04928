"""A forked command behaves like one in a new interpreter."""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support import forked
from tests.support.waiting import WAIT_LIMIT_S


@pytest.mark.parametrize("arguments", [["--version"], ["nosuch"], ["search", "bakery"]])
def test_exit_status_and_output_match_a_new_interpreter(arguments: list[str], tmp_path: Path) -> None:
    variables = os.environ | {"AGGREGATOR_INDEX": f"embedded:{tmp_path}", "PYTHONPATH": str(forked.ROOT)}
    command = [sys.executable, "-m", "aggregator", *arguments]
    expected = subprocess.run(command, cwd=tmp_path, env=variables, capture_output=True, text=True)
    result = forked.run(arguments, tmp_path, variables)
    assert result.returncode == expected.returncode
    assert result.stdout == expected.stdout
    assert result.stderr == expected.stderr


def test_a_forked_process_can_be_killed(tmp_path: Path) -> None:
    with (tmp_path / "log").open("wb") as log:
        process = forked.ForkedProcess(["serve", "--port", "0"], tmp_path, os.environ, log, log)
    assert process.poll() is None
    process.kill()
    assert process.wait(WAIT_LIMIT_S) == -signal.SIGKILL
