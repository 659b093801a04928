"""Synonyms for topics: "split" also finds "breakup" and "divorce"."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from aggregator.query.analysis import stem
from aggregator.query.analysis import words as split_terms

DATA = Path(__file__).parent / "data" / "topics.txt"
MAX_EXPRESSION_WORDS = 4  # words of an expression

Stems = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Topic:
    """A topic in words[start:end) of a query. others: further words for it."""

    start: int
    end: int
    others: tuple[str, ...]


def find_topic(words: Sequence[str], start: int) -> Topic | None:
    """The longest expression for a topic that begins at this word. None if there is none."""
    for end in range(min(start + MAX_EXPRESSION_WORDS, len(words)), start, -1):
        others = _load_synonyms().get(_stems(" ".join(words[start:end])))
        if others is not None:
            return Topic(start, end, others)
    return None


def find_synonyms(expression: str) -> tuple[str, ...]:
    """The other expressions of this one's topics."""
    return _load_synonyms().get(_stems(expression), ())


@cache
def _load_synonyms() -> Mapping[Stems, tuple[str, ...]]:
    """The stems of each expression → the other expressions of its topics. There are none for a mere kind."""
    table: dict[Stems, dict[Stems, str]] = {}
    for line in DATA.read_text(encoding="utf-8").splitlines():
        if line.strip() and not line.startswith("#"):
            synonyms, kinds = map(_read_expressions, line.partition(">")[::2])
            for form in kinds:
                table.setdefault(form, {})
            for form in synonyms:
                table.setdefault(form, {}).update(synonyms | kinds)
    return {form: tuple(text for other, text in synonyms.items() if other != form) for form, synonyms in table.items()}


def _read_expressions(line: str) -> dict[Stems, str]:
    return {_stems(text): text.strip() for text in reversed(line.split(";")) if text.strip()}


def _stems(text: str) -> Stems:
    """With the stop words, so that "love" is not taken for "in love"."""
    return tuple(stem(text[term.start : term.end]) or term.text for term in split_terms(text))
