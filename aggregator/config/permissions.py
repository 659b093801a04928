"""Keeps the other users of the machine from reading a project's secrets and rosters.

Only the rights of "others" are removed, so a group can still share a project. And they are removed only from files of
the user who owns var/. On a server, root owns settings/, and the service reads the files there as one of the others.
"""

import os
import stat
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from aggregator.config import project

PRIVATE_FOLDER_MODE = 0o770  # the umask applies too
_JOURNAL_SUFFIXES = (".jsonl", ".imports", ".sync")


def protect_project(people_file: Path, index_dir: Path | None) -> None:
    """Close var/, the journal of people and the embedded database to other users, if they exist.

    It never fails, because a project may be read-only or belong to somebody else.
    """
    var = find_var()
    paths = []
    if var and os.path.exists(var):  # until then, as during root's restore, it is not known whose data this will be
        paths += [var, *_list_journal_files(people_file)]
    if index_dir and not (var and index_dir.is_relative_to(var)):
        with suppress(OSError):
            paths += index_dir.glob("record.sqlite*")
    close_to_others(paths)


@contextmanager
def protect_journal(journal: Path) -> Iterator[None]:
    """Close the journal and its imports after a change. What root has created goes to the owner of var/ first."""
    existing = _list_journal_files(journal)
    try:
        yield
    finally:
        paths = _list_journal_files(journal)
        for path in set(paths).difference(existing):
            with suppress(OSError):
                os.chown(path, _find_data_owner(), -1, follow_symlinks=False)
        close_to_others(paths)


def close_to_others(paths: Iterable[Path]) -> None:
    """Remove the rights of others from those files and folders that the owner of var/ owns, as far as we may."""
    owner = _find_data_owner()
    for path in paths:
        with suppress(OSError):
            status = path.stat()
            if status.st_uid == owner and status.st_mode & stat.S_IRWXO:
                path.chmod(stat.S_IMODE(status.st_mode) & ~stat.S_IRWXO)


def find_var() -> Path | None:
    """Return the project's var/. Outside a project, and in the root folder, that name may be the system's."""
    home = project.home()
    if project.is_project(home) and home != home.parent:
        return home / "var"
    return None


def _find_data_owner() -> int:
    """Return the id of the user who owns var/, or our own if there is no var/."""
    with suppress(OSError):
        if var := find_var():
            return var.stat().st_uid
    return os.geteuid()


def _list_journal_files(people_file: Path) -> list[Path]:
    """Return those files and folders of the journal that exist beside a file of the same stem."""
    with suppress(OSError, ValueError):
        paths = [people_file.with_suffix(suffix) for suffix in _JOURNAL_SUFFIXES]
        return [*filter(os.path.exists, paths), *people_file.with_suffix(".imports").glob("*")]
    return []
