"""Synonyms for topics: "split" also finds "breakup" and "divorce"."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from aggregator.index.query.analysis import stem
from aggregator.index.query.analysis import words as split_terms
from aggregator.index.query.senses import has_other_sense
from aggregator.utils.wordlists import read_list

DATA = Path(__file__).parent / "data" / "topics.txt"
MAX_EXPRESSION_WORDS = 4  # words of an expression
LOOSE, AMBIGUOUS = "~", "?"

Stems = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Topic:
    """A topic in words[start:end) of a query. others: further words for it."""

    start: int
    end: int
    others: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Synonym:
    """mark: LOOSE, AMBIGUOUS or empty; see the data file. happening: that of its topic, or empty."""

    text: str
    mark: str = ""
    happening: str = ""


def find_topic(words: Sequence[str], start: int) -> Topic | None:
    """Return the longest expression for a topic that begins at this word, or None if there is none."""
    for end in range(min(start + MAX_EXPRESSION_WORDS, len(words)), start, -1):
        expression = " ".join(words[start:end])
        if _stems(expression) in _load_synonyms():
            with_previous_word = " ".join(words[max(0, start - 1) : end])  # "tour dates"
            return Topic(start, end, () if has_other_sense(with_previous_word) else find_synonyms(expression))
    return None


def find_synonyms(expression: str) -> tuple[str, ...]:
    """Return the other expressions for the same topics as this one."""
    return tuple(look_up_synonyms(expression))


def look_up_synonyms(expression: str) -> Mapping[str, Synonym]:
    """Map each synonym of an expression to its `Synonym`, which says where it counts.

    A word that only shares its stem with a topic has no synonyms.
    """
    return {} if has_other_sense(expression) else _load_synonyms().get(_stems(expression), {})


@cache
def _load_synonyms() -> Mapping[Stems, Mapping[str, Synonym]]:
    """Load the table that maps the stems of each expression to the other expressions of its topics.

    An expression that is only a narrower kind of a topic has no synonyms of its own.
    """
    table: dict[Stems, dict[Stems, Synonym]] = {}
    for line in read_list(DATA):
        happening, _, expressions = line.rpartition(":")
        synonyms, kinds = (_read_expressions(part, happening) for part in expressions.partition(">")[::2])
        for form in kinds:
            table.setdefault(form, {})
        for form in synonyms:
            table.setdefault(form, {}).update(synonyms | kinds)
            del table[form][form]
    return {form: {other.text: other for other in others.values()} for form, others in table.items()}


def _read_expressions(line: str, happening: str) -> dict[Stems, Synonym]:
    expressions = re.findall(rf"([{LOOSE}{AMBIGUOUS}]?)(\w[^;]*)", line.strip())
    return {_stems(text): Synonym(text, mark, happening) for mark, text in reversed(expressions)}


def _stems(text: str) -> Stems:
    """Return the stems of a text, keeping its stop words so that "love" is not taken for "in love"."""
    return tuple(stem(text[term.start : term.end]) or term.text for term in split_terms(text))
