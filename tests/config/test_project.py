"""Creating a project from the shipped files."""

import runpy
import stat
from pathlib import Path

import pytest

from aggregator.config import Config, project


def test_a_project_from_a_read_only_installation_is_writable(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    installed = tmp_path / "installed"
    project.write(installed)
    paths = list(installed.rglob("*"))
    for path in paths:
        path.chmod(0o555 if path.is_dir() else 0o444)
    monkeypatch.setattr(project, "SHIPPED", installed)
    try:
        files = project.write(tmp_path / "new")
    finally:
        for path in paths:
            path.chmod(0o755)
    assert tmp_path / "new" / "pipelines" / "read.py" in files
    assert all(path.stat().st_mode & stat.S_IWUSR for path in (tmp_path / "new").rglob("*"))


def test_only_new_projects_pack_their_archive(tmp_path: Path) -> None:
    project.write(tmp_path)
    assert runpy.run_path(str(tmp_path / "settings" / "operations.py"))["ARCHIVE_PACKING"] is True
    assert not Config.load().archive_packing
