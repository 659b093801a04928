"""Compiles the sections of a data file of regular expressions, on first use."""

import re
from functools import cache, lru_cache
from pathlib import Path

from aggregator.utils.wordlists import read_sections

_DATA_FOLDER = Path(__file__).parent / "data"
_REFERENCE = re.compile(r"\{([a-z][a-z ]*)\}")
_read_sections = cache(read_sections)


@cache
def section_pattern(file_name: str, section: str) -> re.Pattern[str]:
    """Compile a pattern that matches any line of a data file's section, as whole words.

    It matches nothing if there is no such section.
    """
    alternatives = "|".join(_read_sections(_DATA_FOLDER / file_name).get(section, ("(?!)",)))
    return re.compile(rf"(?<!\w)(?:{alternatives})(?!\w)")


@cache
def list_languages() -> tuple[str, ...]:
    """Return the codes of the languages besides English that have a file of patterns."""
    return tuple(sorted(path.stem for path in (_DATA_FOLDER / "languages").glob("*.txt")))


@lru_cache(maxsize=1024)
def language_pattern(language: str, section: str) -> re.Pattern[str]:
    """Compile a pattern that matches a section's entries for a language other than English, as whole words.

    It is the counterpart of `section_pattern`. `data/any_language.txt` describes the sections.
    """
    return re.compile(rf"(?<!\w){_expand_section(language, section)}(?!\w)")


def _expand_section(language: str, section: str) -> str:
    lines = _read_sections(_DATA_FOLDER / "any_language.txt").get(section, ())
    if language in list_languages():
        lines += _read_sections(_DATA_FOLDER / "languages" / f"{language}.txt").get(section, ())
    alternatives = "|".join(lines) or "(?!)"
    return _REFERENCE.sub(lambda reference: _expand_section(language, reference[1]), f"(?:{alternatives})")
