"""Matches a keyword whatever its capitals and accents, although the indexes hold it as the outlet wrote it."""

import string
from collections import defaultdict
from collections.abc import Mapping
from functools import cache

from aggregator.index.query.analysis import normalize_name
from aggregator.index.query.keywords import FREE_TEXT_FIELDS
from aggregator.index.query.nodes import Exact
from aggregator.utils.printable import replace_surrogates

MAX_VALUE_CHARS = 80  # tantivy refuses a pattern with too many states
MAX_PATTERN_CHARS = 1000  # Elasticsearch refuses a longer one
_ACCENTED_LETTERS = range(0xC0, 0x180)  # Latin-1 and Latin Extended-A
_SPECIAL_CHARS = frozenset("\\.+*?()|[]{}^$#&-~")  # both dialects allow a backslash before these


def keyword_pattern(node: Exact) -> str | None:
    """Return a regular expression for the whole value, which Lucene and tantivy read alike.

    None if the value is to be matched as it is: its field is no free text, or it is very long.
    """
    if node.field not in FREE_TEXT_FIELDS or not 0 < len(node.value) <= MAX_VALUE_CHARS:
        return None
    pattern = "".join(map(_char_pattern, replace_surrogates(node.value)))
    return pattern if len(pattern) <= MAX_PATTERN_CHARS else None


def _char_pattern(char: str) -> str:
    if char in _SPECIAL_CHARS:
        return f"\\{char}"
    cases = {variant for variant in (char, char.lower(), char.upper(), char.upper().lower()) if len(variant) == 1}
    variants = cases | _latin_variants().get(normalize_name(char), set())
    return f"[{''.join(sorted(variants))}]"


@cache
def _latin_variants() -> Mapping[str, set[str]]:
    """Return the letters that each plain small letter stands for."""
    variants = defaultdict(set)
    for letter in (*string.ascii_letters, *map(chr, _ACCENTED_LETTERS)):
        variants[normalize_name(letter)].add(letter)
    return variants
