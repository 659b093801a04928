"""Finds the first names that a search ignores because they are also small words, as in "Will and Zora"."""

import re

from aggregator.index.query.analysis import split_words, stems
from aggregator.index.query.nodes import Phrase, all_leaves
from aggregator.index.query.normalize import QUOTES
from aggregator.index.query.parser import MAX_QUERY_CHARS
from aggregator.people import english
from aggregator.people.spelling.fold import key
from aggregator.search.meaning import Interpretation
from aggregator.search.names.name_words import is_given_name

_QUOTED = re.compile(r'"[^"]*"')
_BESIDE_AND = re.compile(r"\b(\w+)(?= (?:and|&) )|(?:(?<= and )|(?<= & ))(\w+)", re.IGNORECASE)


def find_dropped_names(text: str, meaning: Interpretation) -> tuple[str, ...]:
    """Return the capitalised first names beside "and" in a typed query that a match need not have."""
    unquoted = " ".join(_QUOTED.sub("_", text[:MAX_QUERY_CHARS].translate(QUOTES)).split())
    words = (before or after for before, after in _BESIDE_AND.findall(unquoted))
    names = [word for word in words if word[0].isupper() and _is_small_word(word) and is_given_name(key(word))]
    if not names:
        return ()
    phrases = [leaf.text for leaf in all_leaves(meaning.node) if isinstance(leaf, Phrase) and leaf.is_exact]
    people = [chip.text for chip in meaning.names if chip.is_used]
    searched = set(map(key, split_words(" ".join((*phrases, *people, *meaning.unknown_names)))))
    return tuple(dict.fromkeys(name for name in names if key(name) not in searched))


def _is_small_word(word: str) -> bool:
    return key(word) in english.FUNCTION_WORDS or not stems(word)
