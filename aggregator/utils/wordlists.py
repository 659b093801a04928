"""Reads the word and phrase lists that ship as data files."""

from functools import cache
from pathlib import Path


def read_list(path: Path) -> tuple[str, ...]:
    """Return the entries of a UTF-8 file, one a line. Blank lines and lines that start with "# " are skipped."""
    lines = (line.strip() for line in path.read_text(encoding="utf-8").splitlines())
    return tuple(line for line in lines if line and not line.startswith("# "))


def read_sections(path: Path) -> dict[str, tuple[str, ...]]:
    """Read a file with several lists, each under a heading such as "== titles", and return them by heading."""
    sections: dict[str, list[str]] = {}
    entries: list[str] = []
    for line in read_list(path):
        if line.startswith("== "):
            entries = sections.setdefault(line.removeprefix("== "), [])
        else:
            entries.append(line)
    return {name: tuple(entries) for name, entries in sections.items()}


@cache
def load_dictionary() -> frozenset[str]:
    """Return the English dictionary: words in lower case, with their inflections."""
    return frozenset(" ".join(read_list(Path(__file__).parent / "data" / "dictionary.txt")).split())
