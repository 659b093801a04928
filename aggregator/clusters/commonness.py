"""The inverse document frequency of words in entertainment news.

The table is static, so that a story has the same profile on every machine and at any time.
"""

from functools import cache
from pathlib import Path

# Each line has a weight, followed by all words with that weight. Written by `python -m benchmarks.commonness`.
DATA = Path(__file__).parent / "data" / "commonness.txt"

MAX_WEIGHT = 8.0  # of a word that is not in the table: -ln of one story in 3,000


def weight(word: str) -> float:
    """Return how rare a word's base form is in the news, as a weight from 0 (in every story) to MAX_WEIGHT."""
    return table().get(word, MAX_WEIGHT)


@cache
def table() -> dict[str, float]:
    """Load the weights of words, by base form. The table covers most words of an English text, apart from names."""
    weights: dict[str, float] = {}
    for line in DATA.read_text("utf-8").splitlines():
        value, *words = line.split()
        weights |= dict.fromkeys(words, float(value))
    return weights
