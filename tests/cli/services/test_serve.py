import re
import signal
import socket
import subprocess
import sys
import urllib.request
from datetime import date
from pathlib import Path

import pytest

from aggregator.cli.services.serve import describe_access
from aggregator.config import Config
from aggregator.web.requests import api_keys
from tests.support.cli import CliRunner
from tests.support.ports import find_free_ports
from tests.support.waiting import WAIT_LIMIT_S


@pytest.mark.usefixtures("small_gazetteer_in_commands")
def test_serve_runs_until_it_is_interrupted(populated_dir: Path) -> None:
    command = [sys.executable, "-m", "aggregator", "serve", "--port", f"{find_free_ports(1)}"]
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as process:
        try:
            assert process.stderr
            first_line = process.stderr.readline()
            address = re.search(r"http://127\.0\.0\.1:\d+/", first_line)
            assert address, first_line
            with urllib.request.urlopen(f"{address[0]}search?q=bakery", timeout=WAIT_LIMIT_S) as response:
                assert "Odalys Merrowick opens a" in response.read().decode()
        finally:
            process.send_signal(signal.SIGINT)
        assert process.wait(WAIT_LIMIT_S) == 0


@pytest.mark.parametrize(
    ("is_private", "address", "start"),
    [
        (False, "127.0.0.1", ""),
        (False, "::1", ""),
        (False, "0.0.0.0", "anybody who can reach this server can read"),
        (False, "::", "anybody who can reach this server can read"),
        (True, "127.0.0.1", ""),
        (True, "192.0.2.1", "this server is private"),
    ],
)
def test_a_server_that_others_can_reach_says_who_can_read(index, is_private, address, start):
    api_keys.add(index, "rita", (), date(2026, 11, 20))
    messages = describe_access(Config.load().model_copy(update={"web_private": is_private}), index, address)
    assert [message[: len(start)] for message in messages] == ([start] if start else [])


def test_a_port_in_use_is_an_error(run: CliRunner) -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        result = run("serve", "--port", f"{listener.getsockname()[1]}")
    assert result.returncode == 1
    assert result.stdout == ""
    assert "cannot listen on" in result.stderr


def test_a_port_out_of_range_is_rejected(run: CliRunner) -> None:
    assert run("serve", "--port", "70000").returncode == 2


@pytest.mark.parametrize("command", ["search", "stats", "--version"])
def test_other_commands_do_not_import_the_web_framework(populated_dir: Path, command: str) -> None:
    code = (
        f"import sys; sys.argv = ['aggregator', {command!r}]\n"
        "from aggregator.cli import main\n"
        "try: main()\nexcept SystemExit: pass\n"
        "assert not {'fastapi', 'starlette', 'uvicorn'} & set(sys.modules), sorted(sys.modules)"
    )
    result = subprocess.run(
        [sys.executable, "-c", code], capture_output=True, text=True, timeout=WAIT_LIMIT_S, check=False
    )
    assert result.returncode == 0, result.stderr
