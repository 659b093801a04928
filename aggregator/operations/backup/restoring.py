"""Verifies a backup and restores it into an empty project."""

import json
import os
import shutil
import sqlite3
from contextlib import closing
from itertools import islice
from pathlib import Path

from aggregator.archive import runs
from aggregator.archive.runs import DONE, INCOMING, QUARANTINE
from aggregator.config import Config
from aggregator.digest.storage import FOLDER
from aggregator.errors import BadInput
from aggregator.index import open_configured_index
from aggregator.index.open import without_credentials
from aggregator.operations.backup.creating import DATABASE_PATH, KEY_VALUES_PATH, list_backups
from aggregator.operations.backup.manifest import MANIFEST_NAME, Manifest
from aggregator.people.gazetteer.changes.location import fallback_directory

MAX_REPORTED_PROBLEMS = 5


def find_latest_backup(folder: Path) -> Path:
    """The folder itself if it is a backup, otherwise the latest backup in it. Raises BadInput."""
    if (folder / MANIFEST_NAME).exists():
        return folder
    backups = list_backups(folder)
    if not backups:
        raise BadInput(f"no backup found in {str(folder)!r}; pass a folder that `aggregator backup` wrote to")
    return backups[-1]


def verify_backup(folder: Path) -> Manifest:
    """Check every byte of a backup and return its manifest. Raises BadInput if it is damaged."""
    manifest = Manifest.read(folder)
    problems = list(islice(manifest.find_damage(folder), MAX_REPORTED_PROBLEMS))
    if not problems and DATABASE_PATH in manifest.files:
        problems = _check_database(folder / DATABASE_PATH)
    if problems:
        raise BadInput(f"the backup {str(folder)!r} is damaged: {'; '.join(problems)}; choose another backup")
    return manifest


def restore_project(folder: Path, manifest: Manifest, home: Path) -> None:
    """Restore the settings, pipelines and spiders into the folder `home`. Raises BadInput if it is not empty."""
    if any(home.iterdir()):
        raise BadInput(f"{str(home)!r} is neither a project nor empty; restore into an empty folder")
    for name in manifest.files_under("project"):
        _copy_file(folder / name, home / name.removeprefix("project/"))


def restore(folder: Path, manifest: Manifest, config: Config) -> None:
    """Restore the archive, digests, people and index to the locations in the settings.

    Raises BadInput if one of them exists. Only the user's people files may exist, and they are left as they are. The
    index comes last, so an interrupted restore never looks complete.
    """
    _check_targets_are_empty(manifest, config)
    people_targets = {"people": config.people_file.parent, "journal": fallback_directory(config.people_file)}
    targets = {"archive": config.archive_dir, "digests": config.digest_dir, **people_targets}
    for part, target in targets.items():
        for name in manifest.files_under(part):
            path = target / name.removeprefix(f"{part}/")
            if part not in people_targets or not path.exists():
                _copy_file(folder / name, path)
    if DATABASE_PATH in manifest.files:
        _copy_file(folder / DATABASE_PATH, _database_target(config))
    elif KEY_VALUES_PATH in manifest.files:
        _restore_key_values(json.loads((folder / KEY_VALUES_PATH).read_bytes()), config)


def _check_targets_are_empty(manifest: Manifest, config: Config) -> None:
    if DATABASE_PATH in manifest.files and _database_target(config).exists():
        raise BadInput(f"INDEX: {config.index} already exists; remove it, or set a new folder")
    if runs.list_files(config.archive_dir, INCOMING, DONE, QUARANTINE):
        raise BadInput(f"ARCHIVE_DIR: {str(config.archive_dir)!r} is not empty; remove it, or set a new folder")
    if (config.digest_dir / FOLDER).exists():
        raise BadInput(f"DIGEST_DIR: {str(config.digest_dir)!r} has digests; remove them, or set a new folder")


def _database_target(config: Config) -> Path:
    scheme, _, folder = config.index.partition(":")
    if scheme != "embedded":
        raise BadInput(
            "INDEX: the backup has an embedded index, which can't be restored to "
            f"{without_credentials(config.index)!r}; "
            "set INDEX = embedded:DIR"
        )
    return Path(folder) / Path(DATABASE_PATH).name


def _restore_key_values(values_by_kind: dict[str, dict[str, dict[str, object]]], config: Config) -> None:
    with closing(open_configured_index(config)) as index:
        for kind, values in values_by_kind.items():
            for key, value in values.items():
                index.put_entry(kind, key, value, None)  # does not overwrite an existing entry


def _copy_file(source: Path, target: Path) -> None:
    try:
        target.parent.mkdir(parents=True, exist_ok=True)
        partial = target.with_name(f"{target.name}.part")
        shutil.copy2(source, partial)
        os.replace(partial, target)
    except OSError as error:
        raise BadInput(
            f"{str(target)!r} cannot be written ({error.strerror}); free some disk space and try again"
        ) from error


def _check_database(path: Path) -> list[str]:
    try:
        with closing(sqlite3.connect(f"file:{path}?mode=ro&immutable=1", uri=True)) as db:
            results = [str(row[0]) for row in db.execute("PRAGMA quick_check(3)")]
    except sqlite3.Error as error:
        results = [str(error)]
    return [f"{DATABASE_PATH}: {result}" for result in results if result != "ok"]
