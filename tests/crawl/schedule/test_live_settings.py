"""A scheduler and its jobs agree on the settings while they are edited."""

import sys

import pytest

from aggregator.config import Config, project
from aggregator.config.snapshot import use_snapshot
from aggregator.crawl.schedule.live_settings import LiveSettings
from aggregator.operations.jobs.live_plan import check_edited_settings

BROKEN_EDITS = (
    "PACE_MIN = (",
    "PACE_MIN = 5",
    "PACE_MIN = '9h'",
    "TIMEZONE = 'Mars/Olympus'",
    "JOBS = {'digset': '1h'}",
    "HEALTH_CHANNEL = 'pigeon'",
    "DIGEST_DIR = '~nobody-at-all/digests'",
    "import nowhere_at_all",
    "raise SystemExit(0)",
    "del MAX_FAILURES",
    "SPIDER_MODULES = ['spidres']",
    "DOWNLOADER_MIDDLEWARES = {'typo.Missing': 500}",
    "READ_STAGES = ['aggregator.stage.Missing']",
)


def forget_settings():
    return {name: sys.modules.pop(name) for name in list(sys.modules) if name.partition(".")[0] == "settings"}


@pytest.fixture
def edit(tmp_path, monkeypatch):
    """A function that replaces the last lines of the settings of a new project."""
    project.write(tmp_path / "project", ())
    path = tmp_path / "project" / "settings" / "__init__.py"
    original = path.read_text()
    monkeypatch.chdir(tmp_path / "project")
    monkeypatch.setattr(sys, "path", list(sys.path))
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    imported = forget_settings()
    yield lambda *lines: path.write_text(original + "".join(f"{line}\n" for line in lines))
    forget_settings()
    sys.modules.update(imported)


@pytest.fixture
def settings(edit):
    return LiveSettings(Config.load(), check_edited_settings)


def load_as_a_job(settings):
    snapshot = settings.snapshot_for_job()
    forget_settings()
    if snapshot:
        use_snapshot(snapshot)
    return Config.load()


def test_an_edit_applies_to_the_scheduler_and_its_jobs(edit, settings):
    edit("PACE_MIN = '7m'")
    assert settings.reload().pace_min == "7m"
    assert settings.snapshot_for_job() is None


@pytest.mark.parametrize("line", BROKEN_EDITS)
def test_broken_settings_leave_the_last_good_ones_in_force(line, edit, settings, caplog):
    edit("PACE_MAX = '3h'", "OWN_SETTING = {'a': 1}", "OWN_FUNCTION = lambda: 1")
    good = settings.reload()
    edit(line)
    assert settings.reload() == good
    assert load_as_a_job(settings) == good
    assert sys.modules["settings"].OWN_SETTING == {"a": 1}
    assert caplog.text.count("the last good ones stay") == 1


def test_a_setting_that_needs_a_restart_keeps_its_value_everywhere_and_the_others_change(edit, settings, caplog):
    index = settings.config.index
    edit("INDEX = 'embedded:elsewhere'", "PACE_MIN = '7m'")
    config = settings.reload()
    assert (config.index, config.pace_min) == (index, "7m")
    assert load_as_a_job(settings) == config
    assert "restart this process to apply the edit of INDEX" in caplog.text


def test_a_second_broken_edit_is_logged_like_the_first(edit, settings, caplog):
    for line in ("PACE_MIN = (", "", "PACE_MIN = ("):
        edit(line)
        settings.reload()
    assert caplog.text.count("the last good ones stay") == 2


def test_reading_the_files_again_leaves_the_imported_settings_alone(edit, settings):
    imported = sys.modules["settings"]
    edit("PACE_MIN = '7m'")
    settings.reload()
    assert sys.modules["settings"] is imported
