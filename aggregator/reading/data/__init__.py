"""The word and phrase lists of extraction."""

from functools import cache
from pathlib import Path

from aggregator.utils.wordlists import read_sections


@cache
def _read(file: str) -> dict[str, tuple[str, ...]]:
    return read_sections(Path(__file__).with_name(f"{file}.txt"))


def word_set(file: str, section: str) -> frozenset[str]:
    """Return the words of one section of a file in this folder."""
    return frozenset(_read(file)[section])


def any_of(file: str, section: str) -> str:
    """Return a non-capturing regex group that matches any of the patterns in one section of a data file."""
    return f"(?:{'|'.join(_read(file)[section])})"
