"""A backup is restored only into an empty project, and only if it is intact."""

import json
import shutil
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from pathlib import Path

import pytest

from aggregator.config import Config, project
from aggregator.errors import BadInput
from aggregator.index import Index, Search, open_index
from aggregator.index.query.nodes import Everything, Words
from aggregator.model import Story
from aggregator.operations.backup import BackupResult, create_backup, restore, restore_project, verify_backup
from aggregator.pipeline.archive.compaction import compact
from aggregator.pipeline.archive.runs import DONE, QUARANTINE, ArchiveWriter, list_files, read_pages
from aggregator.utils.file_locks import try_lock
from tests.support.archive_runs import make_numbered_page
from tests.support.backends import temporary_server_index
from tests.support.backups import NOW, make_config_in
from tests.support.power_cuts import FlushedDisk
from tests.support.stories import make_story


@pytest.fixture
def backup(data_dir: Path, config: Config, index: Index, tmp_path: Path) -> BackupResult:
    return create_backup(index, config, tmp_path / "backups", NOW)


def get_stories_by_id(index: Index) -> dict[str, Story]:
    return {story.id: story for story in index.scan(Everything())}


def test_the_restored_data_equals_the_original(backup: BackupResult, index: Index, tmp_path: Path) -> None:
    target_config = make_config_in(tmp_path / "other")
    restore(backup.path, verify_backup(backup.path), target_config)
    restored = open_index(target_config.index)
    restored.refresh()
    index.refresh()
    assert get_stories_by_id(restored) == get_stories_by_id(index)
    assert restored.search(Search(Words("bakery"))).total == index.search(Search(Words("bakery"))).total == 1
    assert restored.get_pages(["u"]) == index.get_pages(["u"])
    assert restored.list_entries("watch")[0].value == {"query": "mara quill"}
    restored.close()
    assert len(list_files(target_config.archive_dir, DONE)) == 3
    assert len(list_files(target_config.archive_dir, QUARANTINE)) == 1
    assert (target_config.digest_dir / "written" / "a" / "2026-11-20.json").exists()
    assert target_config.people_file.with_suffix(".jsonl").exists()


@pytest.mark.usefixtures("data_dir")
def test_a_packed_day_is_restored_even_if_it_was_being_replayed(config: Config, index: Index, tmp_path: Path) -> None:
    compact(config.archive_dir, datetime.now(UTC) + timedelta(days=9), pack=True)
    packed_file = list_files(config.archive_dir, DONE)[0]
    with try_lock(packed_file):
        backup = create_backup(index, config, tmp_path / "backups", NOW)
    target_config = make_config_in(tmp_path / "other")
    restore(backup.path, verify_backup(backup.path), target_config)
    assert list(read_pages(target_config.archive_dir / DONE / packed_file.name)) == list(read_pages(packed_file))


def flip_a_bit(path: Path) -> None:
    body = bytearray(path.read_bytes())
    body[len(body) // 2] ^= 1
    path.write_bytes(bytes(body))


def truncate(path: Path) -> None:
    path.write_bytes(path.read_bytes()[:-1])


@pytest.mark.parametrize(
    ("damage", "message"),
    [
        (flip_a_bit, "has the wrong checksum"),
        (truncate, "bytes instead of"),
        (Path.unlink, "cannot be read (No such file"),
    ],
)
@pytest.mark.parametrize("part", ["index/", "archive/done/", "project/settings/crawl.py"])
def test_verification_names_the_damaged_file_and_the_problem(
    backup: BackupResult, part: str, damage: Callable[[Path], None], message: str
) -> None:
    name = next(name for name in backup.manifest.files if name.startswith(part))
    damage(backup.path / name)
    with pytest.raises(BadInput) as error:
        verify_backup(backup.path)
    assert f"is damaged: {name}" in str(error.value)
    assert message in str(error.value)


def test_a_corrupt_index_with_a_valid_checksum_is_detected(backup: BackupResult) -> None:
    name = "index/record.sqlite"
    flip_a_bit(backup.path / name)
    body = (backup.path / name).read_bytes()
    (backup.path / name).write_bytes(b"no database".ljust(len(body)))
    manifest = json.loads((backup.path / "manifest.json").read_text())
    manifest["files"][name]["sha256"] = sha256((backup.path / name).read_bytes()).hexdigest()
    (backup.path / "manifest.json").write_text(json.dumps(manifest))
    with pytest.raises(BadInput, match=r"index/record.sqlite: file is not a database"):
        verify_backup(backup.path)


@pytest.mark.parametrize("name", ["../outside", "/etc/outside"])
def test_a_manifest_path_outside_the_backup_is_rejected(backup: BackupResult, name: str) -> None:
    manifest = json.loads((backup.path / "manifest.json").read_text())
    manifest["files"][name] = manifest["files"]["project/scrapy.cfg"]
    (backup.path / "manifest.json").write_text(json.dumps(manifest))
    with pytest.raises(BadInput, match="which is outside the backup"):
        verify_backup(backup.path)


def test_a_manifest_of_another_version_is_refused(backup: BackupResult) -> None:
    manifest = json.loads((backup.path / "manifest.json").read_text())
    (backup.path / "manifest.json").write_text(json.dumps({**manifest, "version": 99}))
    with pytest.raises(BadInput, match="has version 99, but only version 1"):
        verify_backup(backup.path)


def test_existing_data_is_never_overwritten(backup: BackupResult, config: Config, tmp_path: Path) -> None:
    with pytest.raises(BadInput, match=r"INDEX: .* already exists"):
        restore(backup.path, backup.manifest, config)
    target_config = make_config_in(tmp_path / "other")
    with pytest.raises(BadInput, match=r"ARCHIVE_DIR: .* is not empty"):
        restore(backup.path, backup.manifest, target_config.model_copy(update={"archive_dir": config.archive_dir}))
    with pytest.raises(BadInput, match=r"DIGEST_DIR: .* has digests"):
        restore(backup.path, backup.manifest, target_config.model_copy(update={"digest_dir": config.digest_dir}))
    assert not (tmp_path / "other").exists()


def test_an_embedded_index_is_not_restored_to_a_server(backup: BackupResult, tmp_path: Path) -> None:
    target_config = make_config_in(tmp_path / "other").model_copy(
        update={"index": "https://search.example:9200/stories"}
    )
    with pytest.raises(BadInput, match="set INDEX = embedded:DIR"):
        restore(backup.path, backup.manifest, target_config)


def test_a_project_is_restored_into_an_empty_folder_only(backup: BackupResult, tmp_path: Path) -> None:
    home = tmp_path / "home"
    home.mkdir()
    restore_project(backup.path, backup.manifest, home)
    assert (home / "settings" / "crawl.py").read_bytes() == (backup.path / "project/settings/crawl.py").read_bytes()
    with pytest.raises(BadInput, match="is neither a project nor empty"):
        restore_project(backup.path, backup.manifest, home)


@pytest.mark.elasticsearch
@pytest.mark.parametrize("with_stories", [True, False])
def test_the_key_value_store_of_elasticsearch_is_backed_up_without_leases(
    elasticsearch: str, data_dir: Path, config: Config, tmp_path: Path, with_stories: bool
) -> None:
    with temporary_server_index(elasticsearch) as address:
        server_index = open_index(address)
        server_index.put_entry("key", "reader", {"hash": "x"}, None)
        server_index.put_entry("lease", "tattle", {}, None)
        backup = create_backup(server_index, config, tmp_path / "far", NOW, with_stories=with_stories)
        server_index.close()
    assert backup.manifest.index == "elasticsearch"
    assert backup.manifest.has_stories == with_stories
    target_config = make_config_in(tmp_path / "other")
    restore(backup.path, verify_backup(backup.path), target_config)
    restored = open_index(target_config.index)
    assert [entry.key for entry in restored.list_entries("key")] == ["reader"]
    assert restored.list_entries("lease") == ()
    restored.close()


@contextmanager
def disk_that_fills_up(file_count: int) -> Iterator[None]:
    """Let this many files be copied, and expect the restore to fail in the middle of the next one."""
    copy, targets = shutil.copyfile, []

    def copy_until_full(source: Path, target: Path) -> None:
        targets.append(target)
        if len(targets) > file_count:
            target.write_bytes(b"half")
            raise OSError(28, "No space left on device")
        copy(source, target)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(shutil, "copyfile", copy_until_full)
        with pytest.raises(BadInput, match="free some disk space and try again"):
            yield
    targets[-1].write_bytes(b"half")  # as a killed process leaves it


def read_files(folder: Path) -> dict[Path, bytes]:
    return {path.relative_to(folder): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def test_a_project_that_is_interrupted_at_any_file_is_completed(backup: BackupResult, tmp_path: Path) -> None:
    expected = read_files(backup.path / "project")
    for file_count in range(len(expected)):
        home = tmp_path / f"home-{file_count}"
        home.mkdir()
        with disk_that_fills_up(file_count):
            restore_project(backup.path, backup.manifest, home)
        assert not project.is_project(home)
        restore_project(backup.path, backup.manifest, home)
        assert read_files(home) == expected


def test_data_that_is_interrupted_at_any_file_is_completed(backup: BackupResult, tmp_path: Path) -> None:
    restore(backup.path, backup.manifest, make_config_in(tmp_path / "whole"))
    expected = read_files(tmp_path / "whole")
    for file_count in range(len(expected)):
        folder = tmp_path / f"data-{file_count}"
        with disk_that_fills_up(file_count):
            restore(backup.path, backup.manifest, make_config_in(folder))
        restore(backup.path, backup.manifest, make_config_in(folder))
        assert read_files(folder) == expected


@pytest.mark.parametrize("name", ["notes.txt", "settings/crawl.py"])
def test_a_folder_with_a_file_of_the_user_is_not_completed(backup: BackupResult, tmp_path: Path, name: str) -> None:
    home = tmp_path / "home"
    (home / "settings").mkdir(parents=True)
    (home / name).write_text("mine")
    with pytest.raises(BadInput, match="is neither a project nor empty"):
        restore_project(backup.path, backup.manifest, home)
    assert read_files(home) == {Path(name): b"mine"}


def test_a_project_that_has_crawled_since_the_interruption_is_left_alone(backup: BackupResult, tmp_path: Path) -> None:
    target_config = make_config_in(tmp_path / "other")
    with disk_that_fills_up(2):
        restore(backup.path, backup.manifest, target_config)
    with ArchiveWriter(target_config.archive_dir) as writer:
        writer.write(make_numbered_page(20))
    before = read_files(tmp_path / "other")
    with pytest.raises(BadInput, match=r"ARCHIVE_DIR: .* is not empty"):
        restore(backup.path, backup.manifest, target_config)
    assert read_files(tmp_path / "other") == before


def test_a_finished_restore_is_not_repeated(backup: BackupResult, tmp_path: Path) -> None:
    target_config = make_config_in(tmp_path / "other")
    restore(backup.path, backup.manifest, target_config)
    with pytest.raises(BadInput, match=r"INDEX: .* already exists"):
        restore(backup.path, backup.manifest, target_config)


def test_a_restored_index_knows_nothing_of_the_processes_that_ran_during_the_backup(
    config: Config, index: Index, tmp_path: Path
) -> None:
    for kind in ("scheduler", "lease", "queue"):
        index.put_entry(kind, "main", {}, None)
    backup = create_backup(index, config, tmp_path / "backups", NOW)
    target_config = make_config_in(tmp_path / "other")
    restore(backup.path, backup.manifest, target_config)
    with closing(open_index(target_config.index)) as restored:
        assert {"scheduler", "lease", "queue", "watch"}.intersection(restored.entry_kinds()) == {"watch"}
    assert verify_backup(backup.path)


def test_the_index_of_a_write_protected_backup_is_restored_writable(
    config: Config, index: Index, tmp_path: Path
) -> None:
    backup = create_backup(index, config, tmp_path / "backups", NOW)
    (backup.path / "index/record.sqlite").chmod(0o400)
    restore(backup.path, backup.manifest, make_config_in(tmp_path / "other"))
    (database,) = (tmp_path / "other").rglob("record.sqlite")
    assert database.stat().st_mode & 0o600 == 0o600


@pytest.mark.usefixtures("data_dir")
def test_a_backup_survives_a_power_cut(
    config: Config, index: Index, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    disk = FlushedDisk(tmp_path, monkeypatch)
    for days in (0, 1):  # the second has links
        backup = create_backup(index, config, tmp_path / "new" / "backups", NOW + timedelta(days=days))
        assert disk.find_losses(backup.path) == []


def test_a_restore_survives_a_power_cut(backup: BackupResult, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    disk = FlushedDisk(tmp_path, monkeypatch)
    restore_project(backup.path, backup.manifest, tmp_path / "other")
    restore(backup.path, backup.manifest, make_config_in(tmp_path / "other"))
    assert disk.find_losses(tmp_path / "other") == []


@pytest.mark.parametrize("name", ["record.sqlite-wal", "record.sqlite-shm", "record.sqlite-journal"])
def test_a_leftover_of_another_database_is_refused_and_kept(backup: BackupResult, tmp_path: Path, name: str) -> None:
    config = make_config_in(tmp_path / "other")
    leftover = Path(config.index.removeprefix("embedded:"), name)
    leftover.parent.mkdir(parents=True)
    leftover.write_bytes(b"later changes")
    with pytest.raises(BadInput, match=f"INDEX: .*{name}.* move the whole folder"):
        restore(backup.path, backup.manifest, config)
    assert [path for path in (tmp_path / "other").rglob("*") if path.is_file()] == [leftover]


def test_a_leftover_fulltext_index_is_not_used(tmp_path: Path) -> None:
    config = make_config_in(tmp_path / "other")
    with closing(open_index(config.index)) as index:
        index.put([make_story("a", "Zora opens a bakery")])
        index.refresh()
        backup = create_backup(index, config, tmp_path / "backups", NOW)
        index.delete(["a"])
        index.put([make_story("b", "Zora buys a ferry")])
    Path(config.index.removeprefix("embedded:"), "record.sqlite").unlink()
    restore(backup.path, backup.manifest, config)
    with closing(open_index(config.index)) as index:
        assert index.search(Search(Words("bakery"))).total == 1


@pytest.mark.usefixtures("data_dir")
def test_a_backup_of_a_damaged_database_is_refused(
    config: Config, index: Index, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def copy_pages(file: Path) -> None:  # as earlier releases did; a backup now rebuilds the SQL indexes
        with closing(sqlite3.connect(database)) as db, closing(sqlite3.connect(file)) as copy:
            db.backup(copy)

    database = Path(config.index.removeprefix("embedded:"), "record.sqlite")
    monkeypatch.setattr(index, "copy_to", copy_pages)
    with closing(sqlite3.connect(database)) as db, db:
        db.execute("PRAGMA writable_schema = ON")
        db.execute("UPDATE sqlite_master SET sql = replace(sql, '(site)', '(id)') WHERE name = 'stories_by_site'")
    backup = create_backup(index, config, tmp_path / "desk #2", NOW)
    with pytest.raises(BadInput, match="missing from index stories_by_site"):
        verify_backup(backup.path)
