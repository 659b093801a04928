"""The word and phrase lists of extraction."""

from functools import cache
from pathlib import Path

from aggregator.utils.wordlists import read_sections


@cache
def _read(file: str) -> dict[str, tuple[str, ...]]:
    return read_sections(Path(__file__).with_name(f"{file}.txt"))


def word_set(file: str, section: str) -> frozenset[str]:
    """The words of one section of a file in this folder."""
    return frozenset(_read(file)[section])


def any_of(file: str, section: str) -> str:
    """A non-capturing group that matches any entry of a section of regular expressions."""
    return f"(?:{'|'.join(_read(file)[section])})"
