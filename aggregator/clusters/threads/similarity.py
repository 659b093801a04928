"""Decides whether two groups of stories, each an event or a thread, are about the same matter.

The score starts as the cosine similarity of their words, without the names of their people. Sharing a person is not
enough, because one star may have a divorce and a lawsuit at the same time, but it lowers the similarity that is needed.
"""

import math
import sys
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import chain
from typing import Self

from aggregator.happenings.kinds import HAPPENINGS
from aggregator.model import Profile

MAX_TERMS = 20  # of a story
STEM_CHARS = 6  # "pregnant" and "pregnancy" are one term
VECTOR_LENGTH = 255  # so that a weight fits into a byte
MAX_PEOPLE = 4  # of a story
MAX_SUMMED_STORIES = 60  # the latest of a group
SECONDS_PER_DAY = 86_400

MAIN_PERSON_SHARE = 0.6  # of a group's stories
MAIN_MATTER_SHARE = 0.25
THRESHOLD = 0.6
PERSON_BONUS = 0.25  # for a main person in common
COUPLE_BONUS = 0.1  # for a second one
MATTER_BONUS = 0.15  # both are about a death, a split, ...
OTHER_PEOPLE_PENALTY = 0.45  # at most; two singers at rallies of one politician are two matters
# At most. After a death, nearly everything that is written about the person belongs to one thread.
DOMINANCE_BONUS = 0.3
EVERYDAY_DOMINANCE_BONUS = 0.15  # for a group without a main matter
MIN_EVERYDAY_COSINE = 0.2  # otherwise such a group would collect everything about a famous couple
DOMINANCE_PRIOR = 15  # stories; being most of a person's few stories means little
SILENCE_PENALTY = 0.005  # for each day between the groups


@dataclass(frozen=True, slots=True)
class ThreadStory:
    """What threading needs to know about a story.

    day: its publication time, in days since 1970. terms, weights: its vector, heaviest term first, without the names
    of tagged people. people: the ids of those whom it is about. matters: see `Happening.matter`.
    """

    day: float
    id: str
    terms: tuple[str, ...] = ()
    weights: bytes = b""
    people: tuple[str, ...] = ()
    matters: tuple[str, ...] = ()

    def __lt__(self, other: ThreadStory) -> bool:
        return (self.day, self.id) < (other.day, other.id)

    @classmethod
    def build(
        cls, story_id: str, at: datetime, profile: Profile, people: Sequence[str], happenings: Collection[str]
    ) -> Self:
        """Build the compact form of a stored story, with only its heaviest terms, its first people and its matters."""
        ranked = sorted((-weight, term) for term, weight in profile.terms.items() if term not in profile.people)
        heaviest = ranked[:MAX_TERMS]
        scale = VECTOR_LENGTH / (math.hypot(*(weight for weight, _ in heaviest)) or 1)
        matters = {HAPPENINGS[kind].matter for kind in happenings if kind in HAPPENINGS} - {""}
        return cls(
            day=at.timestamp() / SECONDS_PER_DAY,
            id=story_id,
            terms=tuple([sys.intern(term[:STEM_CHARS]) for _, term in heaviest]),
            weights=bytes([round(scale * abs(weight)) for weight, _ in heaviest]),
            people=tuple(map(sys.intern, people[:MAX_PEOPLE])),
            matters=tuple(sorted(matters)),
        )


@dataclass(frozen=True, slots=True)
class GroupSummary:
    """What the stories of a group have in common.

    size: their number. vector, length: the sum of their vectors. people, matters: the share of stories with each.
    """

    size: int
    vector: Mapping[str, int]
    length: float
    people: Mapping[str, float]
    matters: Mapping[str, float]
    first_day: float
    last_day: float

    @classmethod
    def from_stories(cls, stories: Sequence[ThreadStory]) -> Self:
        """Summarise the terms, people, matters and time span of a group of stories.

        stories: at least one, sorted by time.
        """
        latest = stories[-MAX_SUMMED_STORIES:]
        vector: defaultdict[str, int] = defaultdict(int)
        for story in latest:
            for term, weight in zip(story.terms, story.weights, strict=True):
                vector[term] += weight
        return cls(
            size=len(stories),
            vector=vector,
            length=math.hypot(*vector.values()) or 1.0,
            people=_shares([story.people for story in latest]),
            matters=_shares([story.matters for story in latest]),
            first_day=stories[0].day,
            last_day=stories[-1].day,
        )


def link_margin(first: GroupSummary, second: GroupSummary, count_stories: Callable[[str], int]) -> float:
    """Return by how much two groups are more similar than they must be to join. It is negative if they stay apart.

    count_stories: gives the number of all stories about a person in the same period.
    """
    small, large = (first, second) if first.size <= second.size else (second, first)
    silence_days = max(0.0, small.first_day - large.last_day, large.first_day - small.last_day)
    cosine = dot_product(small.vector, large.vector) / (small.length * large.length)
    margin = cosine - THRESHOLD - SILENCE_PENALTY * silence_days
    matters = _main(large.matters, MAIN_MATTER_SHARE)
    shared_people = _main(small.people, MAIN_PERSON_SHARE) & _main(large.people, MAIN_PERSON_SHARE)
    if not shared_people or (not matters and cosine < MIN_EVERYDAY_COSINE):
        return margin
    margin += PERSON_BONUS
    if len(shared_people) > 1:
        margin += COUPLE_BONUS
    if _main(small.matters, MAIN_MATTER_SHARE) & matters:
        margin += MATTER_BONUS
    dominance = max(
        large.size * large.people[person] / (count_stories(person) + DOMINANCE_PRIOR) for person in shared_people
    )
    margin += dominance * (DOMINANCE_BONUS if matters else EVERYDAY_DOMINANCE_BONUS)
    people_difference = 1 - _people_similarity(small, large, count_stories)
    return margin - OTHER_PEOPLE_PENALTY * people_difference * (1 - dominance)


def _people_similarity(first: GroupSummary, second: GroupSummary, count_stories: Callable[[str], int]) -> float:
    """Return the cosine similarity of two groups' people. Somebody who is always in the news counts less."""
    one, other = (
        {person: share / math.log(3 + count_stories(person)) for person, share in group.people.items()}
        for group in (first, second)
    )
    return dot_product(one, other) / (math.hypot(*one.values()) * math.hypot(*other.values()))


def _shares(values_of_stories: Sequence[Iterable[str]]) -> dict[str, float]:
    counts = Counter(chain.from_iterable(values_of_stories))
    return {value: count / len(values_of_stories) for value, count in counts.items()}


def _main(shares: Mapping[str, float], min_share: float) -> set[str]:
    return {value for value, share in shares.items() if share >= min_share}


def dot_product(shorter: Mapping[str, float], longer: Mapping[str, float]) -> float:
    """Return the dot product of two sparse vectors. It is faster if the shorter one comes first."""
    return sum([weight * longer[key] for key, weight in shorter.items() if key in longer])
