"""Writes the corrections of a search into its words, for a watch or a feed, which corrects nothing itself."""

import re
from collections.abc import Sequence

from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import Node, Words, wanted_leaves
from aggregator.index.query.normalize import QUOTES
from aggregator.search.interpretation.parsing import parse_with_time, parse_words
from aggregator.search.meaning import Interpretation

_BETWEEN_WORDS = r'(?:[^\w()"]|_)+'


def pin_words(query: str, meaning: Interpretation, lookup: Lookup) -> str:
    """Return the query with each correction as an alternative to what was typed, and with names for its hashtags.

    The typed words stay, because they may be right: a new brand has no story yet either.
    """
    names = [(chip.text, chip.meant) for chip in meaning.names if chip.is_used and chip.meant]
    corrections = [*meaning.corrections, *names]
    if not corrections:
        return query
    query = query.translate(QUOTES)
    for typed, meant in names:
        query = _replace_words(query, typed, meant, prefix="[#@]")

    runs = _list_runs(_parse(query, lookup))
    for run in runs:
        corrected = run
        for typed, meant in corrections:
            corrected = _replace_words(corrected, typed, meant)
        if corrected not in runs:
            query = _pin_run(query, run, corrected, corrections, lookup)
    for typed, meant in names:
        if not any(_has_words(run, typed) for run in runs):  # the name is excluded
            query = _replace_words(query, typed, meant)
    return query


def _pin_run(query: str, run: str, corrected: str, corrections: Sequence[tuple[str, str]], lookup: Lookup) -> str:
    """Repeat the whole run if possible, because no question or expression is recognised around parentheses."""
    if _has_words(query, run):
        return _add_alternative(query, run, corrected, lookup)
    for typed, meant in corrections:  # an operator or a parenthesis stands between the words of the run
        if _has_words(run, typed):
            query = _add_alternative(query, typed, meant, lookup)
    return query


def _has_words(text: str, words: str) -> bool:
    return _replace_words(text, words, "") != text


def _parse(query: str, lookup: Lookup) -> Node:
    return parse_with_time(query, lookup, parse_words).node


def _list_runs(query: Node) -> list[str]:
    """Return each run of plain words that a query asks for, once."""
    leaves = wanted_leaves(query)
    return list(dict.fromkeys(leaf.text for leaf in leaves if isinstance(leaf, Words) and leaf.field is None))


def _add_alternative(query: str, typed: str, meant: str, lookup: Lookup) -> str:
    """Return the query with "typed OR meant" in place of the typed words."""
    either = " OR ".join(f"({words})" if " " in words else words for words in (typed, meant))
    if query.split() == typed.split():
        return either
    if _parse(_replace_words(query, typed, f"({typed})"), lookup) != _parse(query, lookup):
        # The words around a lowercase "or" belong together only in a query without parentheses.
        return _replace_words(query, typed, f"{typed} or {meant}")
    return _replace_words(query, typed, f"({either})")


def _replace_words(query: str, typed: str, replacement: str, prefix: str = "") -> str:
    """Replace the typed words, whatever punctuation stands between them. Phrases and fields stay.

    A replacement that is there already stays too, so that a name which contains the typed words doesn't grow.
    """
    words = _BETWEEN_WORDS.join(map(re.escape, typed.split()))
    existing = f"{re.escape(replacement)}|" if replacement else ""
    pattern = rf'"[^"]*"|\w:[#@]?\w+|(?P<typed>(?<!\w){prefix}(?:{existing}{words})(?!\w))'
    return re.sub(pattern, lambda match: replacement if match["typed"] else match[0], query)
