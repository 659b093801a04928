"""What a long command shows while it works."""

import os
import pty
import subprocess
from pathlib import Path

import pytest

from tests.cli.test_main import COMMAND


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["export", "--out", "stories.jsonl"], "exporting stories"),
        (["backup", "kept"], "files copied"),
        (["index", "check"], "comparing the words of"),
        (["clusters", "rebuild"], "clustering stories"),
    ],
)
def test_a_long_command_says_on_a_terminal_what_it_does_and_in_a_pipe_nothing(
    filled: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, arguments: list[str], message: str
) -> None:
    monkeypatch.chdir(tmp_path)
    ours, theirs = pty.openpty()
    ended = subprocess.run([*COMMAND, *arguments], stdout=subprocess.PIPE, stderr=theirs, check=False)
    os.close(theirs)
    shown = os.read(ours, 100_000).decode()
    os.close(ours)
    assert ended.returncode == 0
    assert message in shown
    piped = subprocess.run([*COMMAND, *arguments], capture_output=True, text=True, check=False)
    assert message not in piped.stderr
