"""`aggregator demo`, as a newcomer runs it."""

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
from tests import forked
from tests.cli.conftest import aggregator
from tests.ports import free_ports

ROOT = Path(__file__).parents[3]


def demo(folder: Path, *arguments: str) -> "subprocess.CompletedProcess[str]":
    """As `make demo` calls it: by a path from the checkout."""
    program = os.path.relpath(Path(sys.executable).with_name("aggregator"), ROOT)
    command = [program, "demo", str(folder), *arguments]
    environment = {name: value for name, value in os.environ.items() if not name.startswith("AGGREGATOR_")}
    return subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=280)


def test_the_demo_finds_a_celebrity_and_fetches_nothing_twice(tmp_path: Path) -> None:
    folder, port = tmp_path / "demo", str(free_ports(4))
    first = demo(folder, "--port", port)
    assert first.returncode == 0, first.stderr
    assert "Odessa Quill" in first.stdout
    assert "# Celebrity digest" in first.stdout
    assert "what to type next" in first.stdout
    assert _total(first.stderr)[0] == _total(first.stderr)[2] > 40  # all discovered are fetched
    again = demo(folder, "--port", port)
    assert again.returncode == 0, again.stderr
    discovered, not_due, fetched, *_ = _total(again.stderr)
    assert not_due == discovered
    assert fetched == 0
    shown = [run.stdout.partition("# Celebrity digest")[2] for run in (first, again)]
    assert shown[0] == shown[1]
    assert "](http://127.0.0.1:" in shown[0]
    assert_works_as_printed(first.stdout)
    assert "aggregator threads show" in aggregator(folder, "threads", "list").stdout


def assert_works_as_printed(printed: str) -> None:
    """Type the commands that the demo ends with, except those that serve pages or ask real sites."""
    (event, *_) = re.findall(r"aggregator clusters show (\w+)", printed)
    change, *lines = printed.partition("what to type next")[2].strip("─ \n").splitlines()
    commands = [line for line in lines[: lines.index("")] if " serve " not in line]
    assert len(commands) > 4
    for command in commands:
        typed = f"{change} && {command.replace(' ID ', f' {event} ')}"
        ended = subprocess.run(typed, shell=True, cwd=ROOT, capture_output=True, text=True, timeout=60)
        assert ended.returncode == 0, typed + ended.stderr


def test_ports_are_found_and_kept(tmp_path: Path) -> None:
    first = first_port(tmp_path)
    with socket.create_server(("127.0.0.1", first + 1)):
        other = first_port(tmp_path)
        assert not set(range(first, first + 4)) & set(range(other, other + 4))
        project.DemoProject.at(tmp_path / "demo", other, datetime.now(UTC))
    assert first_port(tmp_path / "demo") == other


def test_ctrl_c_ends_the_demo_without_a_search_of_half_its_stories(tmp_path: Path) -> None:
    command = ["demo", str(tmp_path / "demo"), "--port", str(free_ports(4))]
    with (tmp_path / "printed").open("wb") as printed, open(os.devnull, "wb") as nothing:
        running = forked.Command(command, ROOT, os.environ, printed, nothing)
    while not any(file.stat().st_size for file in tmp_path.glob("demo/var/archive/incoming/*")):
        assert running.poll() is None
        time.sleep(0.05)
    running.send_signal(signal.SIGINT)
    assert running.wait(120) == 130
    assert "Odessa Quill" not in (tmp_path / "printed").read_text(encoding="utf-8")


def test_the_demo_touches_no_folder_that_is_not_its_own(tmp_path: Path) -> None:
    (tmp_path / "mine.txt").write_text("precious")
    for arguments in ((), ("--fresh",)):
        run = aggregator(ROOT, "demo", str(tmp_path), *arguments)
        assert run.returncode == 1
        assert re.search("; (choose|name) (a new|another) ", run.stderr)
        assert "Traceback" not in run.stderr
    assert (tmp_path / "mine.txt").read_text() == "precious"


def test_four_ports_that_do_not_exist_are_rejected_before_anything_is_written(tmp_path: Path) -> None:
    run = aggregator(ROOT, "demo", str(tmp_path / "demo"), "--port", "65533")
    assert run.returncode == 2
    assert "--port" in run.stderr
    assert not (tmp_path / "demo").exists()


def test_removing_the_demo_of_a_folder_that_is_not_there_is_harmless(tmp_path: Path) -> None:
    project.remove(tmp_path / "nothing")
    with pytest.raises(BadInput, match="was not written by the demo"):
        project.remove(tmp_path)


def _total(printed: str) -> list[int]:
    (line,) = (line for line in printed.splitlines() if line.strip().startswith("all "))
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
