"""Splits a cluster that holds two similar events, such as two fights of one boxer or two fires in one town.

Their stories share most of their distinctive words, and differ in names and numbers. So the names are weighted again,
by how rare they are within the cluster. The stories are bisected along the first principal component, and the halves
are separate events if they have little in common.
"""

import math
from collections import Counter
from collections.abc import Mapping, Sequence
from operator import mul

from aggregator.clusters.threads.similarity import dot_product
from aggregator.model import Profile

MIN_STORIES = 10  # with fewer, chance splits a single event
MIN_STORIES_PER_EVENT = 3  # fewer are outliers
MAX_SIMILARITY_RATIO = 0.36  # similarity between the halves, as a share of that within them
DUPLICATE_JACCARD = 0.7  # of the lookup terms of two stories
MAX_NAMES = 25  # per story
SMOOTHING_STORIES = 2  # added to the count of stories, so that a name in all of them keeps some weight
POWER_ITERATIONS = 15

Matrix = Sequence[Sequence[float]]
Halves = tuple[tuple[int, ...], tuple[int, ...]]


def split_in_two(profiles: Sequence[Profile]) -> Halves | None:
    """Split stories into two events and return the indexes of each, or None if all are about one event."""
    original_of = _find_originals(profiles)
    originals = sorted(set(original_of))
    if len(originals) < MIN_STORIES:
        return None
    similarities = _similarity_matrix([profiles[index] for index in originals])
    sides = _bisect(similarities)
    left = [row for row, is_left in enumerate(sides) if is_left]
    right = [row for row, is_left in enumerate(sides) if not is_left]
    if min(len(left), len(right)) < MIN_STORIES_PER_EVENT:
        return None
    within = min(_mean_within(similarities, left), _mean_within(similarities, right))
    if _mean_between(similarities, left, right) >= MAX_SIMILARITY_RATIO * within:
        return None
    left_originals = {originals[row] for row in left}
    return (
        tuple(index for index, original in enumerate(original_of) if original in left_originals),
        tuple(index for index, original in enumerate(original_of) if original not in left_originals),
    )


def _find_originals(profiles: Sequence[Profile]) -> list[int]:
    """Return, for each story, the index of the first story that it duplicates, or else its own index.

    This is needed because a duplicate is no new evidence.
    """
    term_sets = [frozenset(profile.lookup) for profile in profiles]
    original_of: list[int] = []
    for index, terms in enumerate(term_sets):
        matches = (
            other
            for other in sorted(set(original_of))
            if len(terms & term_sets[other]) >= DUPLICATE_JACCARD * len(terms | term_sets[other])
        )
        original_of.append(next(matches, index))
    return original_of


def _similarity_matrix(profiles: Sequence[Profile]) -> Matrix:
    """Return the cosine similarity of each pair of stories, computed from their names.

    Each name is weighted by its rarity among these stories.
    """
    counts = Counter(name for profile in profiles for name in profile.names)
    total = len(profiles) + SMOOTHING_STORIES
    rarity = {name: math.log(total / count) for name, count in counts.items() if count > 1}
    vectors = [_name_vector(profile, rarity) for profile in profiles]
    return [[dot_product(vector, other) for other in vectors] for vector in vectors]


def _name_vector(profile: Profile, rarity: Mapping[str, float]) -> Mapping[str, float]:
    weights = {name: profile.terms[name] * rarity[name] for name in profile.names if name in rarity}
    heaviest = sorted(weights, key=lambda name: (-weights[name], name))[:MAX_NAMES]
    length = math.sqrt(sum(weights[name] ** 2 for name in heaviest)) or 1.0
    return {name: weights[name] / length for name in heaviest}


def _bisect(similarities: Matrix) -> list[bool]:
    """Split the stories into two groups, and return True or False for each story to say which it is in.

    The group is the story's sign on the first principal component, which is found by power iteration.
    """
    size = len(similarities)
    means = [sum(row) / size for row in similarities]
    grand_mean = sum(means) / size
    centred = [
        [value - row_mean - column_mean + grand_mean for value, column_mean in zip(row, means, strict=True)]
        for row, row_mean in zip(similarities, means, strict=True)
    ]
    component: Sequence[float] = max(centred, key=lambda row: sum(map(mul, row, row, strict=True)))
    for _ in range(POWER_ITERATIONS):
        component = [sum(map(mul, row, component, strict=True)) for row in centred]
        length = math.sqrt(sum(map(mul, component, component, strict=True))) or 1.0
        component = [value / length for value in component]
    return [value > 0 for value in component]


def _mean_between(similarities: Matrix, left: Sequence[int], right: Sequence[int]) -> float:
    return sum(sum([similarities[i][j] for j in right]) for i in left) / (len(left) * len(right))


def _mean_within(similarities: Matrix, rows: Sequence[int]) -> float:
    total = sum(similarities[i][j] for i in rows for j in rows if i != j)
    return total / (len(rows) * (len(rows) - 1))
