"""Finds the words that are one or two edits away from another, as `fuzzy_matches` defines them.

tantivy's own fuzzy query cannot keep the first letter fixed. Comparing every word with that letter takes too long in a
large index, so there regular expressions do most of the work. tantivy's are too small for more than one edit.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress

from tantivy import Query

from aggregator.index.embedded.fulltext import TANTIVY_SCHEMA, FulltextSnapshot

MIN_STORIES_FOR_PATTERNS = 200_000  # with fewer, compiling them takes longer than comparing the words
_MAX_SEPARATE_TERMS = 16  # above this a term set query is faster, although it scans the whole vocabulary


def fuzzy_queries(field: str, word: str, edits: int, snapshot: FulltextSnapshot) -> list[Query]:
    """Return queries that together match the words within `edits` edits of a word. Their scores have no meaning."""
    if snapshot.size >= MIN_STORIES_FOR_PATTERNS:
        with suppress(ValueError):  # the word is too long for a regular expression
            first, *rest = (rf"\x{{{ord(letter):x}}}" for letter in word)
            if edits == 1:
                return [Query.regex_query(TANTIVY_SCHEMA, field, first + _within_one_edit(rest))]
            if edits == 2 and rest:  # either the first edit is at the second letter, or that letter is the same
                patterns = [first + start + _within_one_edit(end) for start, end in _edits_at_start(rest)]
                queries = [Query.regex_query(TANTIVY_SCHEMA, field, pattern) for pattern in patterns]
                return queries + _compare_vocabulary(field, word, edits, snapshot, prefix_chars=2)
    return _compare_vocabulary(field, word, edits, snapshot, prefix_chars=1)


def _edits_at_start(letters: Sequence[str]) -> Iterator[tuple[str, Sequence[str]]]:
    """Yield the four possible edits at the first letter, each as a regex pattern and the letters that follow it.

    They are an insertion, a substitution, a deletion and a swap.
    """
    yield ".", letters
    yield ".", letters[1:]
    yield "", letters[1:]
    yield "".join(reversed(letters[:2])), letters[2:]


def _within_one_edit(letters: Sequence[str]) -> str:
    variants = (
        "".join((*letters[:position], start, *end))
        for position in range(len(letters) + 1)
        for start, end in _edits_at_start(letters[position:])
    )
    return f"(?:{'|'.join(variants)})"


def _compare_vocabulary(
    field: str, word: str, edits: int, snapshot: FulltextSnapshot, prefix_chars: int
) -> list[Query]:
    similar = snapshot.expand_fuzzy(field, word, edits, prefix_chars)
    if len(similar) > _MAX_SEPARATE_TERMS:
        return [Query.term_set_query(TANTIVY_SCHEMA, field, list(similar))]
    return [Query.term_query(TANTIVY_SCHEMA, field, term, "basic") for term in similar]
