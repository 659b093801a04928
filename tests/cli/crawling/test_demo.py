"""`aggregator demo`, as a new user runs it."""

import os
import re
import signal
import socket
import subprocess
import sys
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from aggregator.demo import project
from aggregator.demo.ports import first_port
from aggregator.errors import BadInput
from tests.support import forked
from tests.support.cli import run_in_subprocess
from tests.support.ports import find_free_ports
from tests.support.waiting import WAIT_LIMIT_S

ROOT = Path(__file__).parents[3]


def run_demo(folder: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run the demo as `make demo` does, with a relative path to the program."""
    program = os.path.relpath(Path(sys.executable).with_name("aggregator"), ROOT)
    command = [program, "demo", str(folder), *arguments]
    environment = {name: value for name, value in os.environ.items() if not name.startswith("AGGREGATOR_")}
    return subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=WAIT_LIMIT_S)


def test_the_demo_finds_a_celebrity_and_fetches_nothing_twice(tmp_path: Path) -> None:
    folder, port = tmp_path / "demo", str(find_free_ports(4))
    first = run_demo(folder, "--port", port)
    assert first.returncode == 0, first.stderr
    assert "Odessa Quill" in first.stdout
    assert "# Celebrity digest" in first.stdout
    assert "what to type next" in first.stdout
    discovered, _, fetched, *_ = parse_totals(first.stderr)
    assert fetched == discovered
    assert fetched > 40
    second = run_demo(folder, "--port", port)
    assert second.returncode == 0, second.stderr
    discovered, not_due, fetched, *_ = parse_totals(second.stderr)
    assert not_due == discovered
    assert fetched == 0
    digests = [result.stdout.partition("# Celebrity digest")[2] for result in (first, second)]
    assert digests[0] == digests[1]
    assert "](http://127.0.0.1:" in digests[0]
    assert_suggested_commands_work(first.stdout)
    assert "aggregator threads show" in run_in_subprocess(folder, "threads", "list").stdout


def assert_suggested_commands_work(output: str) -> None:
    """Run the commands that the demo suggests, except those that start a server or create a project."""
    (event, *_) = re.findall(r"aggregator clusters show (\w+)", output)
    cd_command, *lines = output.partition("what to type next")[2].strip("─ \n").splitlines()
    commands = [line for line in lines[: lines.index("")] if " serve " not in line]
    assert len(commands) > 4
    for command in commands:
        shell_line = f"{cd_command} && {command.replace(' ID ', f' {event} ')}"
        result = subprocess.run(shell_line, shell=True, cwd=ROOT, capture_output=True, text=True, timeout=WAIT_LIMIT_S)
        assert result.returncode == 0, shell_line + result.stderr


def test_an_old_demo_says_how_to_get_current_news(tmp_path: Path) -> None:
    folder, port = tmp_path / "demo", find_free_ports(4)
    project.DemoProject.at(folder, port, datetime.now(UTC) - timedelta(days=3))
    result = run_in_subprocess(ROOT, "demo", str(folder), "--port", str(port))
    assert f"demo {folder} --fresh" in result.stderr
    assert "](http://127.0.0.1:" in result.stdout.partition("# Celebrity digest")[2]


def test_port_0_lets_the_demo_choose_free_ports(tmp_path: Path) -> None:
    result = run_in_subprocess(ROOT, "demo", str(tmp_path / "demo"), "--port", "0")
    assert result.returncode == 0, result.stderr
    _, _, fetched, *_ = parse_totals(result.stderr)
    assert fetched > 40


def test_the_demo_finds_free_ports_and_remembers_them(tmp_path: Path) -> None:
    first = first_port(tmp_path)
    with socket.create_server(("127.0.0.1", first + 1)):
        second = first_port(tmp_path)
        assert not set(range(first, first + 4)) & set(range(second, second + 4))
        project.DemoProject.at(tmp_path / "demo", second, datetime.now(UTC))
    assert first_port(tmp_path / "demo") == second


def test_ctrl_c_during_the_crawl_skips_the_rest_of_the_demo(tmp_path: Path) -> None:
    command = ["demo", str(tmp_path / "demo"), "--port", str(find_free_ports(4))]
    with (tmp_path / "stdout").open("wb") as output, open(os.devnull, "wb") as devnull:
        process = forked.ForkedProcess(command, ROOT, os.environ, output, devnull)
    while not any(file.stat().st_size for file in tmp_path.glob("demo/var/archive/incoming/*")):
        assert process.poll() is None
        time.sleep(0.05)
    process.send_signal(signal.SIGINT)
    assert process.wait(WAIT_LIMIT_S) == 130
    assert "Odessa Quill" not in (tmp_path / "stdout").read_text(encoding="utf-8")


def test_the_demo_refuses_a_folder_that_it_did_not_create(tmp_path: Path) -> None:
    (tmp_path / "mine.txt").write_text("precious")
    for arguments in ((), ("--fresh",)):
        result = run_in_subprocess(ROOT, "demo", str(tmp_path), *arguments)
        assert result.returncode == 1
        assert re.search("; (choose|name) (a new|another) ", result.stderr)
        assert "Traceback" not in result.stderr
    assert (tmp_path / "mine.txt").read_text() == "precious"


def test_a_port_range_beyond_65535_is_rejected_before_anything_is_written(tmp_path: Path) -> None:
    result = run_in_subprocess(ROOT, "demo", str(tmp_path / "demo"), "--port", "65533")
    assert result.returncode == 2
    assert "--port" in result.stderr
    assert not (tmp_path / "demo").exists()


def test_remove_ignores_a_missing_folder_and_refuses_an_unrelated_one(tmp_path: Path) -> None:
    project.remove(tmp_path / "nothing")
    with pytest.raises(BadInput, match="was not written by the demo"):
        project.remove(tmp_path)


def parse_totals(output: str) -> list[int]:
    (line,) = (line for line in output.splitlines() if line.strip().startswith("all "))
    return [int(cell) for cell in line.split()[1:]]


def test_the_demo_may_be_served_on_other_ports_the_next_time(tmp_path: Path) -> None:
    folder, now = tmp_path / "demo", datetime(2026, 11, 20, 12, tzinfo=UTC)
    first = project.DemoProject.at(folder, 9301, now)
    second = project.DemoProject.at(folder, 9401, now + timedelta(days=1))
    assert second.now == first.now
    settings = (folder / "settings" / "demo.py").read_text(encoding="utf-8")
    assert '"127.0.0.1:9401"' in settings
    assert "9301" not in settings
    assert (folder / "settings" / "__init__.py").read_text(encoding="utf-8").count("settings.demo") == 1
