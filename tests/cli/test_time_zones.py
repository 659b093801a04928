"""Commands say which zone their times are in, if it is not the machine's."""

import time
from datetime import datetime, timedelta
from types import SimpleNamespace

import pytest
import tzlocal

from aggregator.utils import machine_zone

SETTING = 'TIMEZONE = "America/Los_Angeles"'


@pytest.fixture(autouse=True)
def _machine_in_los_angeles():
    with pytest.MonkeyPatch.context() as monkeypatch:
        monkeypatch.setenv("TZ", "America/Los_Angeles")
        time.tzset()
        tzlocal.reload_localzone()
        yield
    time.tzset()
    tzlocal.reload_localzone()


@pytest.fixture
def terminal(monkeypatch):
    stdout = SimpleNamespace(isatty=lambda: True)
    monkeypatch.setattr("aggregator.cli.terminal.zones.sys", SimpleNamespace(stdout=stdout))


def test_init_writes_the_zone(run, tmp_path):
    result = run("init", str(tmp_path / "new"), "--timezone", "los angeles")
    assert SETTING in (tmp_path / "new/settings/digest.py").read_text()
    assert "TIMEZONE" not in result.stderr


def test_init_keeps_utc_and_gives_the_setting_for_the_machine(run, tmp_path):
    result = run("init", str(tmp_path / "new"))
    assert 'TIMEZONE = "UTC"' in (tmp_path / "new/settings/digest.py").read_text()
    assert (result.returncode, result.stderr.count(SETTING)) == (0, 1)


@pytest.mark.parametrize(
    ("name", "hint"),
    [("Australia/Sidney", "did you mean Australia/Sydney?"), ("CEST", "for example"), ("GMT+2", "for example")],
)
def test_a_wrong_zone_creates_nothing(run, tmp_path, name, hint):
    result = run("init", str(tmp_path / "new"), "--timezone", name)
    assert result.returncode == 1
    assert hint in result.stderr
    assert not (tmp_path / "new").exists()


def test_another_zone_is_no_failure_for_doctor(run):
    result = run("doctor")
    assert (result.returncode, result.stdout.count(SETTING)) == (0, 1)


@pytest.mark.parametrize(("zone", "differs"), [("US/Pacific", False), ("America/Phoenix", True), ("Etc/GMT+8", True)])
def test_zones_must_agree_all_year(zone, differs):
    assert bool(machine_zone.describe_zone_mismatch(zone)) == differs


def test_a_name_that_contradicts_the_clock_is_not_suggested(monkeypatch):
    monkeypatch.setattr(machine_zone, "get_localzone_name", lambda: "Etc/UTC")
    assert '"Region/City"' in machine_zone.describe_zone_mismatch("UTC")


@pytest.mark.usefixtures("populated_dir", "terminal")
@pytest.mark.parametrize("command", ["search", "stats", "schedule", "search --over hour"])
def test_a_terminal_names_another_zone_once(run, monkeypatch, command):
    assert run("job", "retention").returncode == 0
    assert run(*command.split()).stderr.count("times are in UTC") == 1
    monkeypatch.setenv("AGGREGATOR_TIMEZONE", "America/Los_Angeles")
    assert "times are in" not in run(*command.split()).stderr


@pytest.mark.usefixtures("populated_dir")
def test_a_pipe_gets_no_note(run):
    result = run("search")
    assert "UTC" not in result.stdout + result.stderr


def test_the_log_of_people_is_printed_in_the_zone_of_the_project(run, monkeypatch):
    run("people", "add", "Mara Quill")
    (change,) = run("people", "log", "--format", "json").records
    monkeypatch.setenv("AGGREGATOR_TIMEZONE", "Asia/Tokyo")
    in_tokyo = datetime.fromisoformat(change["at"]) + timedelta(hours=9)
    assert f"{in_tokyo:%Y-%m-%d %H:%M}" in run("people", "log").stdout


def test_quiet_hours_name_the_zone_of_their_watch(run):
    result = run("watch", "add", "boats", "boat", "--to", "feed", "--quiet", "10pm-7am", "--timezone", "Sydney")
    assert "22:00-07:00, are in Australia/Sydney" in result.stderr
