"""Recognises how a headline or a sentence is worded, by the English patterns in `data/wording.txt`."""

import re
from collections.abc import Iterator
from functools import cache, lru_cache
from pathlib import Path
from typing import Literal

from aggregator.clusters.words import CACHE_SIZE, MAX_HEADLINE_CHARS
from aggregator.utils.wordlists import read_sections

Wording = Literal[
    "teaser", "reaction", "reversal", "confirmation", "filler", "personal", "dependent", "report", "entertainer",
    "announcement", "note", "cancellation", "ending", "settlement", "win", "accusation",
    "survival", "no charge", "clearing", "belief", "other case", "confirmed death", "charge",
    "denied death", "spokesperson", "after a death",
    "has died", "doubted death", "no confirmation", "presuming question", "case ending",
    "denial", "negation", "rescue", "unreal", "negative", "future", "guess", "separate", "as well", "one family",
]  # fmt: skip

MAX_CHARS = MAX_HEADLINE_CHARS  # no summary is longer either
_PATTERNS_FILE = Path(__file__).parent / "data" / "wording.txt"


@lru_cache(maxsize=CACHE_SIZE)
def has_wording(text: str, wording: Wording) -> bool:
    return _pattern(wording).search(normalise(text[:MAX_CHARS])) is not None


def normalise(text: str) -> str:
    """Return a text as the patterns expect it: in lower case, with straight apostrophes."""
    return text.replace("’", "'").lower()


def find_wording(text: str, wording: Wording) -> Iterator[re.Match[str]]:
    """Yield each place where a text has a wording. The text must have been through `normalise`."""
    return _pattern(wording).finditer(text[:MAX_CHARS])


@cache
def _pattern(wording: Wording) -> re.Pattern[str]:
    return re.compile(rf"\b(?:{'|'.join(read_sections(_PATTERNS_FILE)[wording])})\b")
