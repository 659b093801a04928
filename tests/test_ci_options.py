"""CI runs no test twice, except for property tests."""

import subprocess
import sys

import pytest

from tests.support.forked import ROOT
from tests.support.waiting import WAIT_LIMIT_S

CONFTEST = """
from tests.ci_options import add_options as pytest_addoption, register_plugins as pytest_configure
"""
TESTS = """
import pytest
from hypothesis import given, strategies


def test_passed():
    pass


def test_skipped():
    pytest.skip("left out")


@given(strategies.booleans())
def test_property(value):
    pass
"""


def run_pytest(folder, *options):
    command = [sys.executable, "-m", "pytest", "-v", "--color=no", "-o", f"pythonpath={ROOT}", *options]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=WAIT_LIMIT_S, check=True).stdout


@pytest.mark.slow
def test_the_second_run_has_property_tests_and_what_the_first_has_left_out(tmp_path):
    (tmp_path / "conftest.py").write_text(CONFTEST)
    (tmp_path / "test_kinds.py").write_text(TESTS)
    run_pytest(tmp_path, "--list-passed=passed.txt")
    output = run_pytest(tmp_path, "--leave-out=passed.txt", "--file-times")
    assert "test_passed" not in output
    assert "test_skipped SKIPPED" in output
    assert "test_property PASSED" in output
    assert "seconds of each test file" in output
