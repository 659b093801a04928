"""Runs the `aggregator` command, in this process or in a separate one."""

import io
import json
import os
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from aggregator.cli import main
from tests.support import forked

MODULE_COMMAND = [sys.executable, "-m", "aggregator"]


@dataclass(frozen=True, slots=True)
class CliResult:
    """The exit status and the output of a command."""

    returncode: int
    stdout: str
    stderr: str

    @property
    def json(self) -> Any:
        """stdout, parsed as one JSON value."""
        return json.loads(self.stdout)

    @property
    def records(self) -> list[Any]:
        """stdout, parsed as JSON Lines."""
        return [json.loads(line) for line in self.stdout.splitlines()]


class CliRunner:
    """Calls the console script in this process and captures its output. No stream is a terminal."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self._monkeypatch = monkeypatch

    def __call__(self, *arguments: str, stdin: bytes = b"") -> CliResult:
        stdout, stderr = io.BytesIO(), io.BytesIO()
        self._monkeypatch.setattr(sys, "argv", ["aggregator", *arguments])
        self._monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(stdin), encoding="utf-8"))
        self._monkeypatch.setattr(sys, "stdout", io.TextIOWrapper(stdout, encoding="utf-8"))
        self._monkeypatch.setattr(sys, "stderr", io.TextIOWrapper(stderr, encoding="utf-8"))
        returncode = 0
        try:
            main()
        except SystemExit as error:
            returncode = int(error.code or 0)
        sys.stdout.flush()
        sys.stderr.flush()
        return CliResult(returncode, stdout.getvalue().decode(), stderr.getvalue().decode())


def run_in_subprocess(folder: Path, *arguments: str, **settings: str) -> subprocess.CompletedProcess[str]:
    """Run a command in a separate process, in *folder*. It inherits no settings from the environment."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("AGGREGATOR_", "SCRAPY_"))}
    environment["PYTHONPATH"] = forked.make_python_path()
    environment.update({f"AGGREGATOR_{name}": value for name, value in settings.items()})
    return forked.run(arguments, folder, environment)


def parse_slugs(output: str) -> list[str]:
    """Return the last path segment of each URL that `aggregator search` printed."""
    return [line.strip().rpartition("/")[2] for line in output.splitlines() if line.strip().startswith("https://")]
