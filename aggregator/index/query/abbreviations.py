"""Finds the other way to write a name that has an abbreviation: "St Orlane" is "Saint Orlane", and the reverse."""

from collections.abc import Iterable, Sequence
from itertools import permutations
from pathlib import Path

from aggregator.index.query.analysis import normalize_word
from aggregator.utils.wordlists import read_sections

_SECTIONS = read_sections(Path(__file__).parent / "data" / "abbreviations.txt")
_BEFORE_NAME = dict(pair for line in _SECTIONS["before a name"] for pair in permutations(line.split(), 2))
_AFTER_NAME = dict(pair for line in _SECTIONS["after a name"] for pair in permutations(line.split(), 2))


def respell_with_neighbour(typed: Sequence[str], position: int) -> list[str]:
    """Return the word at this position in its abbreviated or full form, with the neighbour that gives it meaning.

    Examples are "saint orlane" for "St Orlane", and "quay street" for "Quay St".
    """
    word = normalize_word(typed[position])
    spellings = []
    if word in _BEFORE_NAME and position + 1 < len(typed):
        spellings.append(f"{_BEFORE_NAME[word]} {typed[position + 1]}")
    if word in _AFTER_NAME and position > 0:
        spellings.append(f"{typed[position - 1]} {_AFTER_NAME[word]}")
    return spellings


def respell_phrase(terms: Sequence[str]) -> list[str]:
    """Return a variant of the phrase for each normalised word that can be abbreviated or written out instead."""
    spellings = []
    for position, word in enumerate(terms):
        before, after = terms[:position], terms[position + 1 :]
        if after and word in _BEFORE_NAME:
            spellings.append(" ".join((*before, _BEFORE_NAME[word], *after)))
        if before and word in _AFTER_NAME:
            spellings.append(" ".join((*before, _AFTER_NAME[word], *after)))
    return spellings


def list_words_with_other_form(terms: Iterable[str]) -> set[str]:
    """Return those of the normalised words that are an abbreviation, or have one."""
    return {word for word in terms if word in _BEFORE_NAME or word in _AFTER_NAME}
