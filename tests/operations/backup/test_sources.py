"""A backup has the whole project, and a restore keeps the modes of its files."""

import errno
import json
import os
import shutil
from contextlib import closing
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from aggregator.config import Config, project
from aggregator.errors import BadInput
from aggregator.index import open_index
from aggregator.operations.backup import BackupResult, create_backup, restore, restore_project, verify_backup
from aggregator.pipeline.archive.runs import QUARANTINE, ArchiveWriter, list_files
from tests.support.archive_runs import make_numbered_page
from tests.support.backups import NOW, make_config_in


class Desk:
    """A small project in the current directory."""

    def __init__(self, home: Path, config: Config) -> None:
        self.home = home
        self.config = config
        self._now = NOW
        for name in ("scrapy.cfg", "settings/crawl.py", "pipelines/read.py"):
            self.write(name)

    def write(self, name: str, mode: int = 0o644) -> Path:
        path = self.home / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("text")
        path.chmod(mode)
        return path

    def back_up(self, folder: str = "../backups") -> BackupResult:
        self._now += timedelta(days=1)
        with closing(open_index(self.config.index)) as index:
            return create_backup(index, self.config, self.home / folder, self._now)

    def restore(self, backup: BackupResult) -> Path:
        home = self.home.with_name("new")
        manifest = verify_backup(backup.path)
        restore_project(backup.path, manifest, home)
        restore(backup.path, manifest, make_config_in(home / "var"))
        return home


@pytest.fixture
def desk(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Desk:
    desk = Desk(tmp_path / "desk", make_config_in(tmp_path / "desk" / "var"))
    monkeypatch.chdir(desk.home)
    return desk


def list_added(backup: BackupResult) -> set[str]:
    names = {name.removeprefix("project/") for name in backup.manifest.files_under("project")}
    return names - {"scrapy.cfg", "settings/crawl.py", "pipelines/read.py"}


def deny(monkeypatch: pytest.MonkeyPatch, method: str, denied: Path) -> None:
    """Root may read everything, so a mode would not do."""
    original = getattr(Path, method)

    def call(path: Path, *arguments: Any, **options: Any) -> Any:
        if path == denied:
            raise PermissionError(errno.EACCES, "Permission denied")
        return original(path, *arguments, **options)

    monkeypatch.setattr(Path, method, call)


def test_every_file_of_the_user_is_restored(desk: Desk) -> None:
    names = {"site_headers.py", ".env", "tests/test_a.py", "docs/a", "lib/var/a", "web/manifest.json", "x" * 255}
    for name in names:
        desk.write(name)
    (desk.home / "logs").mkdir()
    backup = desk.back_up()
    assert list_added(backup) == names
    home = desk.restore(backup)
    assert [name for name in (*names, "logs") if not (home / name).exists()] == []


@pytest.mark.parametrize(
    "name",
    [
        ".git/HEAD",
        "lib/__pycache__/a.pyc",
        "py313/pyvenv.cfg",
        "conda/conda-meta/history",
        "target/CACHEDIR.TAG",
        ".scrapy/httpcache/page",
        "var/cache/a",
        "aggregator/config/project.py",
        "old/20261101T020000Z.part/a",
    ],
)
def test_caches_environments_and_the_program_are_left_out(desk: Desk, name: str) -> None:
    desk.write(name)
    assert list_added(desk.back_up()) == set()


def test_data_folders_outside_var_keep_their_own_parts(desk: Desk) -> None:
    desk.config = make_config_in(desk.home / "data")
    desk.write("data/digests/written/a.json")
    desk.write("data/pictures/a")
    desk.write("data/notes.txt")
    backup = desk.back_up()
    assert list_added(backup) == {"data/notes.txt"}
    assert "digests/written/a.json" in backup.manifest.files


@pytest.mark.parametrize("folder", ["backups", "."])
def test_no_backup_contains_another(desk: Desk, folder: str) -> None:
    desk.back_up(folder)
    desk.back_up(folder).path.rename(desk.home / "before-the-upgrade")
    assert list_added(desk.back_up(folder)) == set()


def test_only_links_that_stay_in_the_project_are_followed(desk: Desk) -> None:
    desk.write("lib/a.py")
    desk.write("../private/diary")
    desk.write("../environment/pyvenv.cfg")
    links = {"a.py": "lib/a.py", "lib/up": "..", "broken": "nothing", "data": "var/index", "env": "../environment"}
    for name, target in (links | {"diary": "../private/diary", "private": "../private"}).items():
        (desk.home / name).symlink_to(target)
    os.mkfifo(desk.home / "pipe")
    backup = desk.back_up()
    assert list_added(backup) == {"a.py", "lib/a.py"}
    assert [link.name for link in backup.outside_links] == ["diary", "private"]
    assert backup.manifest.omissions == ()


def test_settings_behind_a_link_out_of_the_project_are_missed_by_both_commands(desk: Desk) -> None:
    (desk.home / "settings").symlink_to(shutil.move(desk.home / "settings", desk.home.parent))
    backup = desk.back_up()
    assert "settings' is not in the backup: it is a link" in backup.manifest.omissions[0]
    with pytest.raises(BadInput, match="the backup has no settings"):
        desk.restore(backup)


@pytest.mark.parametrize("name", ["settings/secrets.toml", "spiders/mine.py", "middlewares.py", "templates"])
def test_code_behind_a_link_out_of_the_project_makes_the_backup_incomplete(desk: Desk, name: str) -> None:
    link = desk.home / name
    link.parent.mkdir(exist_ok=True)
    link.symlink_to(desk.write("../elsewhere/file"))
    (omission,) = desk.back_up().manifest.omissions
    assert f"{name}' is not in the backup: it is a link" in omission


def test_a_linked_people_file_is_saved_and_not_missed(desk: Desk) -> None:
    people_file = desk.home / "settings" / "people.toml"
    desk.config = desk.config.model_copy(update={"people_file": people_file})
    people_file.unlink(missing_ok=True)
    people_file.symlink_to(desk.write("../elsewhere/people.toml"))
    manifest = desk.back_up().manifest
    assert "people/people.toml" in manifest.files
    assert manifest.omissions == ()

    people_file.resolve().unlink()
    (omission,) = desk.back_up().manifest.omissions
    assert "people.toml' is not in the backup" in omission


def test_what_cannot_be_read_is_named_and_the_rest_is_backed_up(desk: Desk, monkeypatch: pytest.MonkeyPatch) -> None:
    writer = ArchiveWriter(desk.config.archive_dir, QUARANTINE)
    writer.write(make_numbered_page(1), "failed")
    writer.close(is_done=False)
    files = [desk.write("a.py"), *list_files(desk.config.archive_dir, QUARANTINE)]
    folder = desk.write("b/c.py").parent
    desk.write(os.fsdecode(b"caf\xe9"))
    desk.write("d.py")
    for file in files:
        deny(monkeypatch, "open", file)
    deny(monkeypatch, "iterdir", folder)
    backup = desk.back_up()
    assert list_added(backup) == {"d.py"}
    omissions = "\n".join(verify_backup(backup.path).omissions)
    for path in (*files, folder):
        assert f"{str(path)!r} is not in the backup: it cannot be read (Permission denied)" in omissions
    assert "its name is not in UTF-8" in omissions


def test_modes_are_kept_even_if_only_they_have_changed_since_the_last_backup(desk: Desk) -> None:
    modes = {"settings/crawl.py": 0o600, "run.sh": 0o755, "settings/people.jsonl": 0o644, "keys": 0o700}
    for name in ("run.sh", "settings/people.jsonl", "keys/mail"):
        desk.write(name)
    desk.back_up()
    for name, mode in modes.items():
        (desk.home / name).chmod(mode)
    home = desk.restore(desk.back_up())
    assert {name: (home / name).stat().st_mode & 0o777 for name in modes} == modes


def test_a_backup_without_modes_is_restored(desk: Desk) -> None:
    backup = desk.back_up()
    manifest = json.loads((backup.path / "manifest.json").read_text())
    del manifest["folder_modes"], manifest["omissions"]
    for file in manifest["files"].values():
        del file["mode"]
    (backup.path / "manifest.json").write_text(json.dumps(manifest))
    assert project.is_project(desk.restore(backup))


def test_only_its_owner_may_enter_the_folder_of_a_restored_index(desk: Desk) -> None:
    home = desk.restore(desk.back_up())
    assert (home / "var" / "index").stat().st_mode & 0o007 == 0


def test_the_owner_may_write_to_a_restored_folder_that_was_read_only(desk: Desk) -> None:
    desk.write("notes/a.txt").parent.chmod(0o550)
    home = desk.restore(desk.back_up())
    assert (home / "notes").stat().st_mode & 0o777 == 0o750


def test_stored_digests_are_saved_once_and_restored_if_the_project_is_their_folder(desk: Desk) -> None:
    desk.config = desk.config.model_copy(update={"digest_dir": desk.home})
    desk.write("written/a.json")
    backup = desk.back_up()
    assert [name for name in backup.manifest.files if name.endswith("a.json")] == ["digests/written/a.json"]
    home = desk.home.with_name("new")
    restore_project(backup.path, backup.manifest, home)
    restore(backup.path, backup.manifest, make_config_in(home / "var").model_copy(update={"digest_dir": home}))
    assert (home / "written" / "a.json").read_text() == "text"
