"""What a long command shows while it works."""

import os
import pty
import subprocess
from pathlib import Path

import pytest

from tests.cli.test_main import COMMAND


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        (["export", "--out", "stories.jsonl"], "reading the stories"),
        (["backup", "kept"], "files copied"),
        (["index", "check"], "comparing the words of"),
        (["clusters", "rebuild"], "putting the stories into clusters anew"),
    ],
)
def test_a_long_command_says_on_a_terminal_what_it_does_and_in_a_pipe_nothing(
    filled: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, arguments: list[str], said: str
) -> None:
    monkeypatch.chdir(tmp_path)
    ours, theirs = pty.openpty()
    ended = subprocess.run([*COMMAND, *arguments], stdout=subprocess.PIPE, stderr=theirs, check=False)
    os.close(theirs)
    shown = os.read(ours, 100_000).decode()
    os.close(ours)
    assert ended.returncode == 0
    assert said in shown
    piped = subprocess.run([*COMMAND, *arguments], capture_output=True, text=True, check=False)
    assert said not in piped.stderr
