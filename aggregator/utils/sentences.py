"""Splits text into sentences."""

import re
from collections.abc import Iterator
from itertools import chain, pairwise
from pathlib import Path

from aggregator.model import Span
from aggregator.utils.wordlists import read_list, read_sections

_ABBREVIATIONS = frozenset(read_list(Path(__file__).parent / "data" / "abbreviations.txt"))
_ABBREVIATION_CHARS = max(map(len, _ABBREVIATIONS)) + 1
_LAST_WORD = re.compile(r"\w+$")
# A German ordinal number has a full stop. It is known by the word before or after it: "am 3. Tag", "bis 3. Mai".
_ORDINAL_WORDS = read_sections(Path(__file__).parent / "data" / "german_ordinals.txt")
_BEFORE_ORDINAL = re.compile(rf"\b(?:{'|'.join(_ORDINAL_WORDS['before'])})\s\d+$")
_AFTER_ORDINAL = re.compile(rf"\.\s(?:{'|'.join(_ORDINAL_WORDS['after'])})\b")
_ORDINAL_CONTEXT_CHARS = 30
_MAX_ORDINAL_DIGITS = 3
_BOUNDARY = re.compile(
    r"""
    [.!?…\n]                                  # starting with one character class keeps the search fast
    (?: (?<=\n) \s*                           # a line break, or
      | ["'”’»)\]]* \s+                       # closing marks and a space
        (?= ["'“‘«(\[¿¡]* [^\W_a-zß-öø-ÿ] )   # before a capital or a digit
    )
    """,
    re.VERBOSE,
)


def sentence_starts(text: str) -> Iterator[int]:
    """Yield the offset at which each sentence starts, beginning with 0. A line break always ends a sentence."""
    yield 0
    for boundary in _BOUNDARY.finditer(text):
        is_abbreviation = "\n" not in boundary[0] and _ends_abbreviation(text, boundary.start())
        if not is_abbreviation and boundary.end() < len(text):
            yield boundary.end()


def sentence_spans(text: str) -> list[Span]:
    """Return the start and end offsets of each sentence, without the whitespace around it."""
    return list(iter_spans(text))


def iter_spans(text: str) -> Iterator[Span]:
    """Yield the spans of `sentence_spans` one by one, for callers that need only the first ones."""
    for start, end in pairwise(chain(sentence_starts(text), [len(text)])):
        sentence = text[start:end]
        if sentence.strip():
            yield Span(end - len(sentence.lstrip()), start + len(sentence.rstrip()))


def split_sentences(text: str) -> list[str]:
    """Return the sentences of a text, without the whitespace around them."""
    return [text[span.start : span.end] for span in sentence_spans(text)]


def _ends_abbreviation(text: str, offset: int) -> bool:
    if text[offset] not in ".!":
        return False
    word = _LAST_WORD.search(text[max(0, offset - _ABBREVIATION_CHARS) : offset])
    if word is None:
        return False
    if text[offset] == "!":
        return f"{word[0]}!" in _ABBREVIATIONS
    if word[0].isdigit():
        return len(word[0]) <= _MAX_ORDINAL_DIGITS and _ends_ordinal(text, offset)
    is_initial = len(word[0]) == 1 and word[0].isalpha()
    return is_initial or word[0] in _ABBREVIATIONS


def _ends_ordinal(text: str, offset: int) -> bool:
    start = max(0, offset - _ORDINAL_CONTEXT_CHARS)
    return bool(_BEFORE_ORDINAL.search(text, start, offset) or _AFTER_ORDINAL.match(text, offset))
