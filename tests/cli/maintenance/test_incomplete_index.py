"""Each command that could take an index for whole knows of each way in which it can lack stories."""

import json
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest

import aggregator
from aggregator.cli.maintenance import health
from aggregator.config import Config
from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index import open_index
from aggregator.index.completeness import RESTORE_MARK, UNFINISHED_COPY, find_incompleteness
from aggregator.index.copying import CopySteps
from aggregator.index.lost_stories import record_loss
from aggregator.index.takedowns import Takedown, save_takedown
from aggregator.index.unfinished_takedowns import save_unfinished
from aggregator.operations.backup import create_backup, restoring
from aggregator.operations.health.notifications import check_and_notify
from tests.support.backends import fill_index
from tests.support.backups import NOW
from tests.support.stories import make_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")
ADVICE = {
    "loss": "`aggregator replay --all`",
    "copy": "`aggregator index copy` again",
    "restore to a server": "`aggregator restore` again",
    "restore": "`aggregator restore` again",
}


@pytest.fixture
def index(data_dir):
    fill_index(data_dir / "index", [make_story("boat", "A boat is sold")])
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        yield index


@pytest.fixture(params=ADVICE)
def advice(request, index, data_dir):
    """Leave one of the marks, and return the advice that belongs to it."""
    match request.param:
        case "loss":
            record_loss(index, NOW)
        case "copy":
            index.put_entry(UNFINISHED_COPY, "embedded:old", {}, None)
        case "restore to a server":
            index.put_entry(UNFINISHED_COPY, f"backup {NOW.isoformat()}", {}, None)
        case "restore":
            (data_dir / "archive").mkdir(exist_ok=True)
            (data_dir / "archive" / RESTORE_MARK).touch()
    return ADVICE[request.param]


def fail(*_):
    raise IndexUnavailable("the power is cut")


def test_doctor_reports_it(run, advice):
    result = run("doctor")
    assert (result.returncode, advice in " ".join(result.stdout.split())) == (1, True)


def test_health_opens_an_incident(run, advice):
    result = run("health", "--format", "json")
    assert "index" in [incident["cause"] for incident in result.records]
    assert (result.returncode, advice in result.stderr) == (3, True)


def test_the_job_tells_the_operator(index, advice, data_dir):
    config = Config.load().model_copy(update={"health_channel": f"file:{data_dir / 'told'}"})
    check_and_notify(index, config, NOW)
    (message,) = (data_dir / "told").rglob("*.jsonl")
    assert (advice if "replay" in advice else "`aggregator doctor`") in message.read_text(encoding="utf-8")


def test_no_day_is_complete(run, advice, monkeypatch):
    monkeypatch.setattr(health, "find_open_sites", lambda *_: frozenset({"quay"}))
    result = run("health", "--day", "2024-03-05", "--format", "json")
    assert [(row["complete"], row["problems"]) for row in result.records] == [(False, ["index"])]
    assert (result.returncode, advice in result.stderr) == (3, True)


def test_no_changes_are_exported(run, advice, data_dir):
    result = run("export", "--changes", str(data_dir / "changes"), "--yes")
    assert (result.returncode, advice in result.stderr) == (1, True)
    with aggregator.open() as news, pytest.raises(BadInput, match=advice):
        list(news.changes({}))


def test_a_backup_and_its_check_say_that_it_lacks_stories(run, advice, data_dir):
    backup = run("backup", str(data_dir / "backups"))
    assert (backup.returncode, advice in backup.stderr) == (3, True)
    check = run("restore", str(data_dir / "backups"), "--check")
    assert (check.returncode, "this backup lacks stories" in check.stderr) == (3, True)


@pytest.mark.parametrize("is_from_earlier_release", [False, True])
def test_a_restore_of_the_latest_backup_names_the_last_whole_one(
    run, index, data_dir, monkeypatch, is_from_earlier_release
):
    folder = data_dir / "backups"
    whole = create_backup(index, Config.load(), folder, NOW)
    record_loss(index, NOW)
    for days in (1, 2):
        manifest = create_backup(index, Config.load(), folder, NOW + timedelta(days=days)).path / "manifest.json"
        if is_from_earlier_release:
            manifest.write_text(json.dumps(json.loads(manifest.read_bytes()) | {"omissions": []}), encoding="utf-8")
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{data_dir / 'new'}")
    result = run("restore", str(folder))
    assert result.returncode == 3
    assert f"restore {whole.path} instead" in result.stderr.splitlines()[-1]
    assert run("restore", str(whole.path), "--check").returncode == 0


def test_a_look_at_a_cut_off_restore_does_not_keep_it_from_being_finished(run, index, data_dir, monkeypatch):
    backup = create_backup(index, Config.load(), data_dir / "backups", NOW)
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{data_dir / 'new'}")
    with monkeypatch.context() as patch:
        patch.setattr(restoring, "_detach_database", fail)
        assert run("restore", str(backup.path)).returncode == 1
    for command in ("doctor", "health", "stats"):
        result = run(command)
        assert (result.returncode, "a restore has not finished" in result.stdout + result.stderr) == (1, True)
    assert run("restore", str(backup.path)).returncode == 0
    assert [story["id"] for story in run("export").records] == ["boat"]


@pytest.mark.parametrize("options", [(), ("--into-existing",)])
def test_a_cut_off_copy_is_whole_when_it_has_been_repeated(run, index, data_dir, monkeypatch, options):
    source, target = (f"embedded:{data_dir / name}" for name in ("index", "new"))

    def is_whole():
        with closing(open_index(target)) as copy:
            return find_incompleteness(copy, Path("no archive")) is None

    with monkeypatch.context() as patch:
        patch.setattr(CopySteps, "copy_pages", fail)
        run("index", "copy", source, target)
    assert not is_whole()
    run("index", "copy", source, target, *options)
    assert is_whole()


def test_a_backup_during_an_unfinished_takedown_is_no_success(run, index, data_dir):
    save_takedown(index, Takedown("https://news.example/boat", False, NOW, "ada", is_unfinished=True))
    result = run("backup", str(data_dir / "backups"))
    assert (result.returncode, "`aggregator forget https://news.example/boat --yes`" in result.stderr) == (3, True)


def test_a_backup_knows_of_a_site_whose_takedown_an_earlier_release_left_unfinished(run, index, data_dir):
    save_takedown(index, Takedown("quay", True, NOW, "ada"))
    save_unfinished(index, "quay", ["boat"])
    result = run("backup", str(data_dir / "backups"))
    assert (result.returncode, "`aggregator forget quay --yes`" in result.stderr) == (3, True)
