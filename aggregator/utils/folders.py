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
    """Return the folders in a tree that this user may not list or enter."""
    errors: list[OSError] = []
    listed = [folder for folder, _, _ in top.walk(on_error=errors.append)]
    closed = {folder for folder in listed if not os.access(folder, os.X_OK)}
    closed.update(Path(error.filename) for error in errors if isinstance(error, PermissionError))
    return sorted(folder for folder in closed if folder.name != _RECOVERY_FOLDER)


def _read_mode(path: Path) -> int:
    try:
        return path.stat().st_mode
    except FileNotFoundError, NotADirectoryError:
        return 0
