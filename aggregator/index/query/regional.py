"""Finds the American spelling of a British word, and the reverse."""

from collections import defaultdict
from functools import cache, lru_cache
from itertools import permutations
from pathlib import Path

from aggregator.index.query.analysis import stem
from aggregator.utils.wordlists import read_list

PAIRS_FILE = Path(__file__).parent / "data" / "british_american.txt"
_PREFIX_CHARS = 3  # that all forms of a word share


@lru_cache(maxsize=1024)
def regional_forms(word: str) -> tuple[str, ...]:
    """All forms of a normalised word in the other spelling. Match them exactly: "organize" has the stem "organ"."""
    others = _load_pairs().get(word[:_PREFIX_CHARS], {})
    return tuple(others[form] for form in others if stem(form) == stem(word)) if word in others else ()


@cache
def _load_pairs() -> dict[str, dict[str, str]]:
    pairs: dict[str, dict[str, str]] = defaultdict(dict)
    for line in read_list(PAIRS_FILE):
        for word, other in permutations(line.split()):
            pairs[word[:_PREFIX_CHARS]][word] = other
    return pairs
