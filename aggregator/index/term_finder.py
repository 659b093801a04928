"""Finds the terms of a query in a long text, without analysing the words that cannot match.

A word of ASCII letters starts like its term, so a plain search for that start finds it. Words with any other character
are always analysed. A *chunk* is a part of the text between two spaces or line breaks, which no word crosses.
"""

import re
from collections.abc import Callable, Iterator
from functools import lru_cache
from itertools import islice

from aggregator.index.query.analysis import TextTerm, match_tokens

_MIN_CHARS_PER_CHUNK = 25  # if more of a text may match, as in another script, it is faster to analyse all of it
_ASCII_START = re.compile("[a-z0-9]*")
_STEMMER_LETTERS = "eily"  # it writes no others, and at most two: "dying" becomes "die", and "skies" becomes "sky"
_PUNCTUATION = "?’‘“”–—…\u00a0"
_UNKNOWN = "?"  # what encoding as ASCII makes of any other character


def find_terms(text: str, wanted: frozenset[str], normalize: Callable[[str], str], max_gap: int) -> Iterator[TextTerm]:
    """Yield the wanted terms of a text, in order. normalize: `stem` or `normalize_word`.

    max_gap: the positions of two terms give their distance only up to this. A greater distance stays greater.
    """
    position, previous_end = 0, 0
    for start, end in _find_chunks(text, wanted):
        tokens = list(match_tokens(text[start:end]))
        terms = [normalize(token[0]) for token in tokens]
        if wanted.isdisjoint(terms):
            continue
        if max_gap:
            skipped = islice(match_tokens(text[previous_end:start]), max_gap)
            position += len(list(skipped))
        for token, term in zip(tokens, terms, strict=True):
            if term in wanted:
                yield TextTerm(term, position, start + token.start(), start + token.end())
            position += 1
        previous_end = end


def _find_chunks(text: str, wanted: frozenset[str]) -> list[tuple[int, int]]:
    """Return the start and end of each chunk that may have a wanted term, in order."""
    if not wanted:
        return []
    plain = _to_plain(text)
    chunks = set()
    for prefix in _list_prefixes(wanted):
        offset = plain.find(prefix)
        while offset >= 0:
            if prefix == _UNKNOWN or not plain[offset - 1].isalnum():
                start = plain.rfind(" ", 0, offset) + 1
                offset = plain.index(" ", offset)
                chunks.add((start, offset))
            if len(chunks) * _MIN_CHARS_PER_CHUNK > len(text):
                return [(0, len(text))]
            offset = plain.find(prefix, offset + 1)
    return sorted(chunks)


def _to_plain(text: str) -> str:
    """Return the text as one line of lower-case ASCII with the same offsets, and with a final space."""
    for mark in _PUNCTUATION:
        text = text.replace(mark, "'")
    text = text.replace("\n", " ").replace("&", _UNKNOWN)  # "&" stands for "and"
    return text.encode("ascii", "replace").decode().lower() + " "


@lru_cache(maxsize=64)  # all hits of a page share one query
def _list_prefixes(wanted: frozenset[str]) -> frozenset[str]:
    starts = filter(None, map(_written_start, wanted))
    return frozenset((_UNKNOWN, *starts))


def _written_start(term: str) -> str:
    """Return what every ASCII word with this term starts with. It is empty if there is no such word."""
    length = max(1, len(term) - 2, len(term.rstrip(_STEMMER_LETTERS)))
    start: str = _ASCII_START.findall(term[:length])[0]
    return start
