"""Progress messages of long-running commands."""

import os
import pty
from pathlib import Path

import pytest

from tests.support import forked
from tests.support.waiting import WAIT_LIMIT_S


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["export", "--out", "stories.jsonl"], "exporting stories"),
        (["backup", "backups"], "files copied"),
        (["index", "check"], "comparing the words of"),
        (["clusters", "rebuild"], "clustering stories"),
    ],
)
def test_progress_is_shown_on_a_terminal_but_not_in_a_pipe(
    populated_dir: Path, tmp_path: Path, arguments: list[str], message: str
) -> None:
    primary, secondary = pty.openpty()
    with open(os.devnull, "wb") as stdout, open(secondary, "wb") as stderr:
        returncode = forked.ForkedProcess(arguments, tmp_path, os.environ, stdout, stderr).wait(WAIT_LIMIT_S)
    terminal_output = os.read(primary, 100_000).decode()
    os.close(primary)
    assert returncode == 0
    assert message in terminal_output
    piped_result = forked.run(arguments, tmp_path, os.environ)
    assert message not in piped_result.stderr
