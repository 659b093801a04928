"""Compares groups of stories in different languages, by what translation leaves alone.

That is names and numbers, and to a lesser degree words that begin alike, such as "festival" or "divorce".
"""

import math
from collections import defaultdict
from collections.abc import Iterable, Mapping
from functools import lru_cache
from heapq import nlargest

from aggregator.clusters.window import StoryWindow, WindowStory
from aggregator.people.spelling.fold import key

SAME_EVENT_ACROSS_LANGUAGES = 0.47
ORDINARY_WORD_FACTOR = 0.4  # on the weight of a term that is not a name
ROOT_CHARS = 5
MIN_SHARED_ROOTS = 2
MAX_GAP_HOURS = 36  # names alone don't tell one day's news about a person from another's
LOOKUP_NAMES = 6  # the heaviest of a story
MAX_CANDIDATES = 8  # stories
ROOT_CACHE_SIZE = 20_000


def find_translations(window: StoryWindow, story: WindowStory) -> list[WindowStory]:
    """Return the stories in other languages from about the same time that share the most names with this one."""
    names = story.names
    shared: dict[WindowStory, int] = defaultdict(int)
    for name in nlargest(LOOKUP_NAMES, names, key=names.__getitem__):
        for other in window.with_term(name, near=story, max_gap_hours=MAX_GAP_HOURS):
            if other.language != story.language:
                shared[other] += names[name] * other.terms[name]
    return nlargest(MAX_CANDIDATES, shared, key=lambda other: (shared[other], other.order))


def root_vector(stories: Iterable[WindowStory]) -> Mapping[str, float]:
    """Return the sum of the stories' terms, without accents and endings, as a vector of length 1."""
    weights: dict[str, float] = defaultdict(float)
    names: set[str] = set()
    for story in stories:
        for term, weight in story.terms.items():
            weights[_root(term)] += weight
        names.update(map(_root, story.names))
    vector = {root: weight if root in names else weight * ORDINARY_WORD_FACTOR for root, weight in weights.items()}
    length = math.hypot(*vector.values()) or 1.0
    return {root: weight / length for root, weight in vector.items()}


def root_similarity(first: Mapping[str, float], second: Mapping[str, float]) -> float:
    """Return the cosine of two root vectors, from 0 to 1. It is 0 if they share fewer than MIN_SHARED_ROOTS roots."""
    shared = first.keys() & second.keys()
    return math.fsum([first[root] * second[root] for root in shared]) if len(shared) >= MIN_SHARED_ROOTS else 0.0


@lru_cache(maxsize=ROOT_CACHE_SIZE)
def _root(term: str) -> str:
    return key(term)[:ROOT_CHARS] or term
