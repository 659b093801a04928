"""Helpers shared by the recorder of releases and the tests that read its data."""

import tarfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

RELEASES_DIR = Path(__file__).parents[1] / "released" / "data"
BEFORE_0_7 = ("9409b2a", "cdef249", "fc63f2db", "23949fe2", "e062c98d", "9e8f6c81")


def walk_commands(command: Any, path: str) -> Iterator[tuple[str, Any]]:
    """Yield the command and all its subcommands, each with the words that invoke it."""
    yield path, command
    for name, inner in getattr(command, "commands", {}).items():
        yield from walk_commands(inner, f"{path} {name}")


def read_last_release(file_name: str) -> bytes:
    """Return a file that only the folder of the last release has."""
    (path,) = RELEASES_DIR.glob(f"*/{file_name}")
    return path.read_bytes()


def unpack_project(release: Path, folder: Path) -> Path:
    """Write the project of a release into the folder, just as that release has left it."""
    with tarfile.open(release / "project.tar.xz") as archive:
        archive.extractall(folder)
    return folder
