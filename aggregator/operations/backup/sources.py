"""Finds the files that belong in a backup."""

import os
import stat
from collections.abc import Collection, Iterator
from contextlib import suppress
from fnmatch import fnmatch
from pathlib import Path

from aggregator.config import Config, project
from aggregator.digest.storage import FOLDER
from aggregator.errors import BadInput
from aggregator.operations.backup.manifest import LOCK_NAME, NAME_PATTERN, Manifest
from aggregator.people.gazetteer.changes import imported, record
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.runs import DONE, INCOMING, QUARANTINE
from aggregator.utils.part_files import is_own_part_file

NamedFiles = Iterator[tuple[str, Path]]  # pairs of the path within the backup and the source file

SKIPPED_NAMES = (".git", ".venv", "node_modules", "__pycache__", ".cache", ".hypothesis", "httpcache",
                 ".mypy_cache", ".pytest_cache", ".ruff_cache")  # fmt: skip
SKIPPED_FOLDER_MARKS = ("pyvenv.cfg", "conda-meta", "CACHEDIR.TAG")  # of environments and caches, whatever their names
PROGRAM_MARK = "aggregator/config/project.py"  # of a checkout of this program
PROGRAM_PARTS = ("aggregator", "benchmarks", "build", "deploy", "dist", "docs", "tests", ".ci", ".github")


class BackupSources:
    """Walks the project and its data. backups: the folder that the backup goes into.

    folder_modes: the permissions of each folder that was walked, by its path within the backup.
    missing: for each file or folder that belongs in the backup but is not in it, the reason.
    outside_links: the symbolic links that were not followed.
    """

    def __init__(self, config: Config, backups: Path) -> None:
        self._config = config
        self._home = project.find(Path.cwd()).resolve()
        self._own_parts = {_resolve(path) for path in (*_list_data_paths(self._home, config), backups / LOCK_NAME)}
        self.folder_modes: dict[str, int] = {}
        self.missing: dict[Path, str] = {}
        self.outside_links: set[Path] = set()

    def walk(self) -> NamedFiles:
        """Yield the files of the project, the people, the digests and the archive."""
        yield from self._walk_tree("project", self._home)
        for path in _list_people_paths(self._config):
            part = "people" if path.parent == self._config.people_file.parent else "journal"
            yield from self._walk_tree(f"{part}/{path.name}", path)
        yield from self._walk_tree("digests", self._config.digest_dir)
        stored_digests = self._config.digest_dir / FOLDER
        if _resolve(stored_digests) in self._own_parts:  # DIGEST_DIR is the project, so both walks have skipped them
            yield from self._walk_tree(f"digests/{FOLDER}", stored_digests)
        yield from self._walk_archive()

    def add_unreadable(self, path: Path, error: OSError) -> None:
        """Record that a file or a folder can't be read."""
        self.missing[path] = f"it cannot be read ({error.strerror})"

    def _walk_tree(self, name: str, path: Path) -> NamedFiles:
        """Walk a place that the settings name. That place itself may be a link to anywhere."""
        root = _resolve(path)
        return self._walk(name, root, root, ())

    def _walk(self, name: str, path: Path, root: Path, ancestors: Collection[Path]) -> NamedFiles:
        """Yield a file, or the files in a folder. ancestors: the folders that have led here, without links."""
        try:
            real_path = _resolve(path)
            if real_path in ancestors or not self._belongs_in_backup(path, real_path, root):
                return
            mode = path.stat().st_mode
            children = sorted(path.iterdir()) if stat.S_ISDIR(mode) else []
        except FileNotFoundError:  # it was deleted just now, or is a broken link
            return
        except OSError as error:
            self.add_unreadable(path, error)
            return
        if stat.S_ISREG(mode):
            yield name, path
        elif stat.S_ISDIR(mode):
            self.folder_modes[name] = mode & 0o777
        for child in children:
            yield from self._walk(f"{name}/{child.name}", child, root, {*ancestors, real_path})

    def _belongs_in_backup(self, path: Path, real_path: Path, root: Path) -> bool:
        """Decide on one file or folder, and record why it is left out if the user must know that."""
        if path == root:
            return True
        if self._is_skipped(path) or real_path in self._own_parts:
            return False
        if not _is_utf8(path.name):
            self.missing[path] = "its name is not in UTF-8"
            return False
        if not path.is_symlink():
            return True
        if real_path.is_relative_to(root):
            steps = (step for step in (real_path, *real_path.parents) if root in step.parents)
            return not any(map(self._is_skipped, steps))
        if path in map(Path.absolute, _list_people_paths(self._config)) and os.path.exists(path):
            return False  # it is saved in its own part, wherever it is
        if root == self._home and self._is_needed_to_run(path):
            self.missing[path] = "it is a link that leads out of the project"
        else:
            self.outside_links.add(path)
        return False

    def _is_needed_to_run(self, path: Path) -> bool:
        """Return whether a file or a folder is part of the project's code, which crawls or digests need."""
        parts = (self._home / name for name in (*project.PARTS, "spiders", "templates"))
        return path.suffix == ".py" or any(map(path.is_relative_to, parts))

    def _is_skipped(self, path: Path) -> bool:
        if path in self._own_parts or path.name in SKIPPED_NAMES or is_own_part_file(path):
            return True
        if path.name in PROGRAM_PARTS and os.path.exists(path.parent / PROGRAM_MARK):
            return True
        if not os.path.isdir(path):
            return False
        return any(os.path.exists(path / mark) for mark in SKIPPED_FOLDER_MARKS) or _is_backup(path)

    def _walk_archive(self) -> NamedFiles:
        for path in runs.walk_files(self._config.archive_dir, self.add_unreadable):
            yield f"archive/{path.parent.name}/{path.name}", path


def _list_people_paths(config: Config) -> tuple[Path, ...]:
    """Return the people file, its journal and the folder of its imports."""
    people_file = config.people_file
    return people_file, record.journal_path(people_file), imported.imports_directory(people_file)


def _list_data_paths(home: Path, config: Config) -> Iterator[Path]:
    """Yield the places that have their own parts in a backup, or are caches."""
    yield from (home / "var", config.archive_dir, config.digest_dir, config.pictures_dir)
    if config.embedded_dir:
        yield config.embedded_dir
    # A data folder may be the project itself.
    yield from (config.archive_dir / part for part in (INCOMING, QUARANTINE, DONE))
    if _resolve(config.digest_dir) == home:
        yield config.digest_dir / FOLDER


def _is_backup(folder: Path) -> bool:
    """Return whether a folder is a backup, even an unfinished or a renamed one."""
    if fnmatch(folder.name, f"{NAME_PATTERN}*"):
        return True
    with suppress(BadInput):
        return bool(Manifest.read(folder))
    return False


def _resolve(path: Path) -> Path:
    """Resolve the symbolic links in a path. Unlike `Path.resolve`, this never raises an error for a loop of links."""
    return Path(os.path.realpath(path))


def _is_utf8(name: str) -> bool:
    return name == name.encode(errors="replace").decode()
