"""Regular expressions for the cue words in `data/`. They match lower-case text with straight quotation marks."""

import re
from collections.abc import Iterable
from functools import cache
from pathlib import Path

from aggregator.utils.wordlists import read_sections

_DATA = Path(__file__).with_name("data")


@cache
def read_cues(file: str) -> dict[str, tuple[str, ...]]:
    """Return the lists of cue words in one data file, by heading."""
    return read_sections(_DATA / f"{file}.txt")


def cue_pattern(file: str, *headings: str) -> str:
    """Return a regular expression that matches, as whole words, any entry under these headings of a data file."""
    return _any_of(entry for heading in headings for entry in read_cues(file)[heading])


def compile_cues(file: str, *headings: str) -> re.Pattern[str]:
    """Compile a regular expression that matches, as whole words, any entry under these headings of a data file."""
    return re.compile(cue_pattern(file, *headings))


def _any_of(entries: Iterable[str]) -> str:
    longest_first = sorted(entries, key=len, reverse=True)
    alternatives = "|".join(re.escape(entry).replace(r"\*", r"\w*") for entry in longest_first)
    return rf"\b(?:{alternatives})\b(?!-)"
