import errno
import os
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest

from aggregator import __version__
from aggregator.cli import main
from aggregator.errors import BadInput
from aggregator.search import Searcher
from tests.support.cli import MODULE_COMMAND, CliRunner, run_in_subprocess
from tests.support.waiting import WAIT_LIMIT_S


def test_the_version_is_reported(run: CliRunner) -> None:
    assert run("--version").stdout == f"aggregator {__version__}\n"


def test_a_usage_error_exits_with_status_2(run: CliRunner) -> None:
    for arguments in (["nosuch"], ["search", "--limit", "0"], ["search", "--format", "xml"], ["story"], []):
        assert run(*arguments).returncode == 2


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("TIMEZONE", "Mars/Olympus", "TIMEZONE: unknown time zone 'Mars/Olympus'"),
        ("DIGEST_STORIES", "many", "DIGEST_STORIES"),
        ("LOG_LEVEL", "FOO", "LOG_LEVEL: Input should be 'DEBUG', 'INFO', 'WARNING', 'ERROR' or 'CRITICAL'"),
        ("INDEX", "nonsense", "INDEX: 'nonsense' is not a valid index"),
        ("INDEX", "sqlite:x", "INDEX: 'sqlite:x' is not a valid index"),
        ("ALLOWED_PRIVATE_HOSTS", "localhost", "ALLOWED_PRIVATE_HOSTS: 'localhost' is not host:port"),
    ],
)
def test_the_error_names_a_malformed_setting(
    run: CliRunner, monkeypatch: pytest.MonkeyPatch, name: str, value: str, message: str
) -> None:
    monkeypatch.setenv(f"AGGREGATOR_{name}", value)
    result = run("search", "x")
    assert result.returncode == 1
    assert result.stdout == ""
    assert message in result.stderr
    assert "Traceback" not in result.stderr


def test_an_index_path_that_is_a_file_is_an_error(
    run: CliRunner, data_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (data_dir / "file").write_text("x", encoding="utf-8")
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{data_dir / 'file'}")
    result = run("stats")
    assert result.returncode == 1
    assert result.stdout == ""
    assert str(data_dir / "file") in result.stderr


def test_an_index_with_an_unknown_schema_version_is_an_error(run: CliRunner, data_dir: Path) -> None:
    run("stats")
    with closing(sqlite3.connect(data_dir / "index" / "record.sqlite")) as database:
        database.execute("PRAGMA user_version = 999")
    result = run("search", "bakery")
    assert result.returncode == 1
    assert result.stdout == ""
    assert "999" in result.stderr
    assert "Traceback" not in result.stderr


def test_the_error_names_a_missing_setting(project: Path) -> None:
    settings = project / "settings" / "crawl.py"
    text = settings.read_text(encoding="utf-8")
    settings.write_text(text.replace("MAX_FAILURES =", "FORGOTTEN ="), encoding="utf-8")
    result = run_in_subprocess(project, "search", "x")
    assert result.returncode == 1
    assert result.stdout == ""
    assert "MAX_FAILURES is not set" in result.stderr


def test_a_syntax_error_in_the_settings_prints_no_traceback(project: Path) -> None:
    (project / "settings" / "crawl.py").write_text("CONTACT = (\n", encoding="utf-8")
    result = run_in_subprocess(project, "doctor")
    assert result.returncode == 1
    assert "cannot be imported" in result.stdout
    assert "Traceback" not in result.stdout + result.stderr


def test_an_unexpected_error_prints_a_traceback_only_in_debug_mode(
    run: CliRunner, monkeypatch: pytest.MonkeyPatch
) -> None:
    def raise_unexpected_error(*_: object, **__: object) -> None:
        raise ZeroDivisionError("\x1b[31mno")

    monkeypatch.setattr(Searcher, "find", raise_unexpected_error)
    result = run("search", "x")
    assert result.returncode == 1
    assert result.stderr == (
        "aggregator: unexpected error (ZeroDivisionError: no); "
        "run with AGGREGATOR_DEBUG=1 for a traceback, and please report it\n"
    )
    monkeypatch.setenv("AGGREGATOR_DEBUG", "1")
    with pytest.raises(ZeroDivisionError):
        run("search", "x")


def test_a_permission_error_names_the_file(run: CliRunner, monkeypatch: pytest.MonkeyPatch) -> None:
    def raise_permission_error(*_: object, **__: object) -> None:
        raise PermissionError(errno.EACCES, "Permission denied", "/var/gossip/index")

    monkeypatch.setattr(Searcher, "find", raise_permission_error)
    result = run("search", "x")
    message = "aggregator: '/var/gossip/index': Permission denied; check the path and its permissions\n"
    assert result.returncode == 1
    assert result.stderr == message


def test_a_very_long_name_is_truncated_in_the_error(run: CliRunner) -> None:
    assert len(run("search", "--celebrity", "x" * 5000).stderr) < 300


@pytest.mark.usefixtures("small_gazetteer_in_commands")
def test_a_broken_pipe_prints_no_error(populated_dir: Path) -> None:
    for arguments in (["export"], ["search"], ["search", "--format", "jsonl"], ["people", "find", "Tavi B"]):
        read_fd, write_fd = os.pipe()
        os.close(read_fd)
        result = subprocess.run(
            [*MODULE_COMMAND, *arguments], stdout=write_fd, stderr=subprocess.PIPE, timeout=WAIT_LIMIT_S, check=False
        )
        os.close(write_fd)
        assert result.stderr == b"", arguments


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="needs /dev/full")
@pytest.mark.parametrize("unbuffered", ["", "1"])
@pytest.mark.parametrize("arguments", [["export"], ["search"], ["--version"]])
def test_a_full_disk_is_reported(populated_dir: Path, arguments: list[str], unbuffered: str) -> None:
    environment = os.environ | {"PYTHONUNBUFFERED": unbuffered}
    with open("/dev/full", "w") as full_disk:
        result = subprocess.run(
            [*MODULE_COMMAND, *arguments],
            env=environment,
            stdout=full_disk,
            stderr=subprocess.PIPE,
            text=True,
            check=False,
        )
    message = "aggregator: the output cannot be written (No space left on device); free some disk space\n"
    assert result.returncode == 1
    assert result.stderr == message


def test_python_m_aggregator_runs_a_command(populated_dir: Path) -> None:
    result = subprocess.run(
        [*MODULE_COMMAND, "search", "bakery"], capture_output=True, text=True, timeout=WAIT_LIMIT_S, check=False
    )
    assert result.returncode == 0
    assert result.stdout.startswith("Odalys Merrowick opens a bakery\n")
    assert callable(main)


def test_output_has_no_colour_without_a_terminal(run: CliRunner, populated_dir: Path) -> None:
    for arguments in (["search"], ["story", "x"], ["stats"], ["digest", "--out", "-"], ["sites", "list"]):
        assert "\x1b" not in run(*arguments).stdout


def test_the_help_names_every_command(run: CliRunner) -> None:
    output = run("--help").stdout
    for name in ("crawl", "replay", "search", "read", "story", "digest", "export", "people", "sites", "init", "doctor"):
        assert f" {name} " in output


def test_help_is_a_command_too(run: CliRunner) -> None:
    assert run("help", "search").stdout == run("search", "--help").stdout


def test_debug_mode_raises_expected_errors_too(run: CliRunner, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_DEBUG", "1")
    with pytest.raises(BadInput, match="not in the index"):
        run("story", "nothing")


def test_windows_gets_a_clear_message_instead_of_an_import_error() -> None:
    code = (
        "import os, sys, typer, rich.console\n"
        "sys.modules['fcntl'] = sys.modules['resource'] = None\n"
        "from aggregator.cli import main\n"
        "os.name = 'nt'\n"
        "main()"
    )
    result = subprocess.run([sys.executable, "-c", code, "stats"], capture_output=True, text=True, check=False)
    assert result.returncode == 1
    assert result.stderr == "aggregator: Windows is not supported; use Linux, for example in WSL or a container\n"
