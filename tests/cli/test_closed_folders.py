"""A folder that the user may not enter, as after a command with sudo, is not taken for an empty one."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.archive_runs import write_past_run
from tests.support.archived_pages import make_archived_page
from tests.support.project import Project
from tests.support.waiting import WAIT_LIMIT_S

PAGE = make_archived_page("story", "Odessa Quill opens a bookshop")
FORGET = ("forget", PAGE.url, "--reason", "a request", "--yes")
WITHOUT_PRIVILEGES = ["setpriv", "--bounding-set=-all", "--inh-caps=-all"] if os.geteuid() == 0 else []


@pytest.fixture
def project(tmp_path):
    project = Project(tmp_path)
    write_past_run(project.archive, PAGE)
    return project


def run_with_closed_folder(project: Project, name: str, *arguments: str, mode: int = 0):
    folder = project.folder / name
    folder.mkdir(parents=True, exist_ok=True)
    people_file = project.folder / "people" / "people.toml"
    settings = project.environment(DIGEST_DIR=str(project.folder / "digests"), PEOPLE_FILE=str(people_file))
    folder.chmod(mode)
    try:
        return subprocess.run(
            [*WITHOUT_PRIVILEGES, sys.executable, "-m", "aggregator", *arguments],
            cwd=project.folder,
            env=os.environ | settings,
            capture_output=True,
            text=True,
            timeout=WAIT_LIMIT_S,
        )
    finally:
        folder.chmod(0o700)


def has_page(archive: Path) -> bool:
    return any(path.stat().st_size for path in archive.glob("done/*.warc.gz"))


@pytest.mark.parametrize(
    ("name", "mode"),
    [("archive", 0), ("archive/done", 0), ("archive/incoming", 0), ("digests", 0), ("digests/proofs", 0o600)],
)
def test_a_takedown_fails_and_stays_unfinished(project, name, mode):
    result = run_with_closed_folder(project, name, *FORGET, mode=mode)
    assert result.returncode == 1
    assert str(project.folder / name) in result.stderr
    assert "unfinished" in project.run("forget", "--list").out


def test_a_closed_folder_of_digests_does_not_keep_the_page_in_the_archive(project):
    assert has_page(project.archive)
    run_with_closed_folder(project, "digests", *FORGET)
    assert not has_page(project.archive)


def test_the_recovery_folder_of_a_volume_does_not_stop_a_takedown(project):
    result = run_with_closed_folder(project, "digests/lost+found", *FORGET)
    assert result.returncode == 0, result.stderr


@pytest.mark.parametrize(
    ("name", "arguments"),
    [
        ("archive", ("replay", "--all")),
        ("index", ("index", "check")),
        ("people", ("people", "check")),
    ],
)
def test_other_commands_report_the_permission(project, name, arguments):
    result = run_with_closed_folder(project, name, *arguments)
    assert result.returncode == 1
    assert "Permission denied" in result.stderr
