"""A forked command does what a new Python does."""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from tests import forked


@pytest.mark.parametrize("arguments", [["--version"], ["nosuch"], ["search", "bakery"]])
def test_it_ends_alike_and_says_the_same(arguments: list[str], tmp_path: Path) -> None:
    variables = os.environ | {"AGGREGATOR_INDEX": f"embedded:{tmp_path}", "PYTHONPATH": str(forked.ROOT)}
    command = [sys.executable, "-m", "aggregator", *arguments]
    new = subprocess.run(command, cwd=tmp_path, env=variables, capture_output=True, text=True)
    ended = forked.run(arguments, tmp_path, variables)
    assert ended.returncode == new.returncode
    assert ended.stdout == new.stdout
    assert ended.stderr == new.stderr


def test_it_can_be_killed(tmp_path: Path) -> None:
    with (tmp_path / "said").open("wb") as said:
        command = forked.Command(["serve", "--port", "0"], tmp_path, os.environ, said, said)
    assert command.poll() is None
    command.kill()
    assert command.wait(60) == -signal.SIGKILL
