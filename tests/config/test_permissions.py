"""The other users of the machine can't read a project's secrets and rosters."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from aggregator.config import permissions, project
from tests.support.cli import run_in_subprocess


@pytest.fixture
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    umask = os.umask(0o022)
    project.write(tmp_path / "desk")
    monkeypatch.chdir(tmp_path / "desk")
    yield tmp_path / "desk"
    os.umask(umask)


def run(home: Path, *arguments: str, **settings: str) -> None:
    result = run_in_subprocess(home, *arguments, **settings)
    assert result.returncode == 0, result.stderr


def read_modes(home: Path, *names: str) -> list[int]:
    return [(home / name).stat().st_mode & 0o777 for name in names]


def make_old_data(home: Path) -> None:
    for name in ("var", "settings/people.imports"):
        (home / name).mkdir()
        (home / name).chmod(0o775)
    (home / "settings/people.jsonl").touch()


def test_new_data_is_closed_but_not_the_project_or_its_settings(home: Path) -> None:
    (home / "clients.csv").write_text("name\nTamsin Orrery\n")
    run(home, "people", "import", "clients.csv")
    assert read_modes(home, "var", "settings/people.imports", "settings/people.jsonl") == [0o750, 0o750, 0o640]
    assert read_modes(home, ".", "settings", "settings/index.py") == [0o755, 0o755, 0o644]


def test_an_index_outside_var_is_closed(home: Path) -> None:
    run(home, "watch", "list", INDEX="embedded:../index")
    assert read_modes(home, "../index") == [0o750]


def test_any_command_takes_only_the_rights_of_others_from_an_existing_project(home: Path) -> None:
    make_old_data(home)
    run(home, "people", "log")
    assert read_modes(home, "var", "settings/people.imports", "settings/people.jsonl") == [0o770, 0o770, 0o640]


def test_a_journal_stays_readable_if_another_user_owns_var(home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    make_old_data(home)
    monkeypatch.setattr(permissions, "_find_data_owner", lambda: os.geteuid() + 1)
    permissions.protect_project(home / "settings/people.toml", None)
    assert read_modes(home, "settings/people.jsonl") == [0o644]


def test_a_var_outside_a_project_is_left_alone(home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    make_old_data(home)
    (home / "scrapy.cfg").unlink()
    monkeypatch.setattr(project, "home", lambda: home)
    permissions.protect_project(home / "people.toml", home / "var/index")
    assert read_modes(home, "var") == [0o775]


def test_a_restore_closes_var_and_leaves_the_journal_to_the_user_who_will_own_that(home: Path) -> None:
    (home / "settings/people.jsonl").touch()
    run(home, "backup", "../backups")
    new = home.with_name("new")
    new.mkdir()
    run(new, "restore", "../backups")
    assert read_modes(new, "var", "settings/people.jsonl") == [0o750, 0o644]
