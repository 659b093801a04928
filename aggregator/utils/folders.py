"""Looks into folders without mistaking a closed one for an empty one.

`Path.exists`, `Path.is_file`, `Path.glob` and `os.walk` ignore a PermissionError. Use these functions instead wherever
a file that goes unseen would be lost, or would keep what has to be deleted.
"""

import os
import stat
from pathlib import Path

_RECOVERY_FOLDER = "lost+found"  # at the top of a mounted volume, and only root may enter it


def exists(path: Path) -> bool:
    """Return whether there is a file or a folder. Raises OSError if that cannot be found out."""
    return _read_mode(path) != 0


def is_file(path: Path) -> bool:
    """Return whether there is a regular file. Raises OSError if that cannot be found out."""
    return stat.S_ISREG(_read_mode(path))


def list_folder(folder: Path) -> list[Path]:
    """Return what is in a folder, or nothing if there is no such folder. Raises OSError."""
    try:
        return list(folder.iterdir())
    except FileNotFoundError, NotADirectoryError:
        return []


def find_closed_folders(top: Path) -> list[Path]:
    """Return the folders in a tree that this user may not list or enter, and the links that lead into such a folder."""
    paths = [top]
    for folder, subfolders, names in top.walk():
        paths += [folder / name for name in subfolders]
        paths += filter(Path.is_symlink, (folder / name for name in names))
    return sorted(path for path in paths if path.name != _RECOVERY_FOLDER and _is_closed(path))


def _is_closed(path: Path) -> bool:
    try:
        return stat.S_ISDIR(_read_mode(path)) and not os.access(path, os.R_OK | os.X_OK)
    except OSError as error:
        return isinstance(error, PermissionError)


def _read_mode(path: Path) -> int:
    try:
        return path.stat().st_mode
    except FileNotFoundError, NotADirectoryError:
        return 0
