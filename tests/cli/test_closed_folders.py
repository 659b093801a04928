"""A folder that the user may not enter, as after a command with sudo, is not taken for an empty one."""

import os
from pathlib import Path

import pytest

from tests.support import forked
from tests.support.archive_runs import write_past_run
from tests.support.archived_pages import make_archived_page
from tests.support.project import Project

PAGE = make_archived_page("story", "Odessa Quill opens a bookshop")
FORGET = ("forget", PAGE.url, "--reason", "a request", "--yes")


@pytest.fixture
def project(tmp_path):
    project = Project(tmp_path)
    write_past_run(project.archive, PAGE)
    return project


def run_with_closed_folder(project: Project, name: str, *arguments: str, mode: int = 0):
    folder = project.folder / name
    folder.mkdir(parents=True, exist_ok=True)
    people_file = project.folder / "settings" / "people.toml"
    settings = project.environment(DIGEST_DIR=str(project.folder / "digests"), PEOPLE_FILE=str(people_file))
    folder.chmod(mode)
    try:
        return forked.run(arguments, project.folder, os.environ | settings, obeys_permissions=True)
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
        ("settings", ("people", "check")),
        ("var/journal", ("people", "check")),
    ],
)
def test_other_commands_report_the_permission(project, name, arguments):
    result = run_with_closed_folder(project, name, *arguments)
    assert result.returncode == 1
    assert "Permission denied" in result.stderr


def test_a_closed_quarantine_does_not_keep_the_page_in_the_rest_of_the_archive(project):
    result = run_with_closed_folder(project, "archive/quarantine", *FORGET)
    assert "the takedown is in force" in result.stderr
    assert not has_page(project.archive)


@pytest.mark.parametrize(("link", "target"), [("written", "elsewhere"), ("digest.html", "elsewhere/digest.html")])
def test_a_link_into_a_closed_folder_is_named(project, link, target):
    path = project.folder / "digests" / link
    path.parent.mkdir()
    path.symlink_to(project.folder / target)
    result = run_with_closed_folder(project, "elsewhere", *FORGET)
    assert result.returncode == 1
    assert str(path) in result.stderr


@pytest.mark.parametrize("name", ["archive/quarantine", "archive/done"])
def test_a_backup_names_a_closed_folder_and_has_the_rest(project, tmp_path_factory, name):
    backups = tmp_path_factory.mktemp("backups")
    assert project.run("replay").status == 0
    result = run_with_closed_folder(project, name, "backup", str(backups))
    assert result.returncode == 3
    assert name in result.stderr
    assert list(backups.glob("*/manifest.json"))


def test_the_health_of_the_sites_is_still_checked(project):
    result = run_with_closed_folder(project, "archive/done", "job", "health")
    assert "Permission denied" not in result.stderr
    assert result.returncode == 0
