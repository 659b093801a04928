"""`make test` leaves out the tests that start a process, whatever has run before them."""

import subprocess
import sys

import pytest

from tests.support.forked import ROOT
from tests.support.waiting import WAIT_LIMIT_S

TESTS = """
import os

import pytest

from tests.support import forked


@pytest.mark.main_job
def test_main_job(tmp_path):
    assert forked.run(["--version"], tmp_path, os.environ).returncode == 0


def test_later_command(tmp_path):
    assert forked.run(["--version"], tmp_path, os.environ).returncode == 0
"""


@pytest.mark.slow
def test_a_command_after_the_main_job_is_left_out_and_leaves_no_socket_open(tmp_path):
    file = tmp_path / "test_commands.py"
    file.write_text(TESTS)
    command = [sys.executable, "-m", "pytest", "-p", "tests.quick", "-c", "pyproject.toml", "--color=no"]
    command += [f"--confcutdir={tmp_path}", f"--basetemp={tmp_path / 'temporary'}", file]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=WAIT_LIMIT_S)
    assert result.returncode == 0, result.stdout + result.stderr
    assert "1 passed, 1 left out" in result.stdout
