"""Helpers shared by the recorder of releases and the tests that read its data."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

RELEASES_DIR = Path(__file__).parents[1] / "released" / "data"


def walk_commands(command: Any, path: str) -> Iterator[tuple[str, Any]]:
    """Yield the command and all its subcommands, each with the words that invoke it."""
    yield path, command
    for name, inner in getattr(command, "commands", {}).items():
        yield from walk_commands(inner, f"{path} {name}")
