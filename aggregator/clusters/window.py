"""Keeps recent stories in memory, finds those that share terms, and measures their similarity.

Terms are weighted by how rare they were in their language on the days before, so the name of a show that everybody
writes about counts for little. The static table in `commonness` acts as a prior, and is all there is on the first day.
"""

import math
import sys
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence, Set
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from itertools import chain

from aggregator.clusters import commonness
from aggregator.clusters.profile import NAME_FACTOR
from aggregator.model import Profile

MAX_SPAN = timedelta(days=10)  # between two stories of one event; even equal texts score only 0.21 by then
MAX_SPAN_HOURS = MAX_SPAN / timedelta(hours=1)
GRACE_HOURS = 6  # a smaller gap doesn't lower similarity: most outlets cover an event within hours
HALF_LIFE_HOURS = 96  # of similarity after that: a trial or a divorce has its next episode within weeks
OLD_NEWS_HOURS = 72  # a story this much older is about another event, or another episode
LOOKUP_TERMS = 12  # the heaviest terms of a story, under which it is indexed
MIN_SHARED_TERMS = 2  # of these; a single one is often just a famous name
MAX_STORIES_PER_TERM = 100  # the latest; a famous name is in thousands
MAX_NEIGHBOURS = 30
PRIOR_STORIES = 600  # the static table counts as this many stories
MIN_STORIES_PER_PERSON = 12  # assumed for the name of a known person, because they are often in the news
OTHER_PEOPLE_FACTOR = 0.0  # on the similarity of stories about different people: the same news of two is two events
VECTOR_LENGTH = 255  # weights are integers up to this, because Python shares the objects of integers up to 256
_LEGACY_PERSON_PREFIX = "@"  # marks person ids among the terms of old stored profiles


@dataclass(frozen=True, slots=True)
class ClusterInput:
    """What clustering needs to know about a story.

    at: when it was published; None if unknown. seen: its first fetch. event: the id of its event; empty if it has
    none yet. is_decided: a reviewer put it into that event, and it must stay there.
    """

    id: str
    profile: Profile
    at: datetime | None = None
    seen: datetime | None = None
    event: str = ""
    is_decided: bool = False


@dataclass(slots=True, eq=False)
class WindowStory:
    """A story in the window, in a compact form.

    order: the sort key; stories that a reviewer placed come first, then the earliest.
    hours: its publication time in hours since 1970; None if unknown.
    named: a bit mask; bit n is set if the nth term is a name.
    event: the event that it had when it was added.
    subjects: the terms that are parts of the names of the people in its title.
    language: that of its profile.
    """

    id: str
    order: tuple[bool, float, str]
    hours: float | None
    seen: datetime | None
    terms: Mapping[str, int]
    named: int = 0
    event: str = ""
    subjects: Sequence[str] = ()
    language: str = ""

    def __lt__(self, other: "WindowStory") -> bool:
        return self.order < other.order

    @property
    def is_pinned(self) -> bool:
        """Whether a reviewer chose its event."""
        return not self.order[0]

    @property
    def lookup(self) -> Sequence[str]:
        """The terms under which it is indexed."""
        return sorted(self.terms, key=self.terms.__getitem__, reverse=True)[:LOOKUP_TERMS]

    @property
    def names(self) -> dict[str, int]:
        """The terms that are names, with their weights."""
        return {term: weight for bit, (term, weight) in enumerate(self.terms.items()) if self.named >> bit & 1}


def _heaviest_first(weighted_term: tuple[str, float]) -> tuple[float, str]:
    """The order of terms breaks ties, and a server may return the keys of stored JSON in any order."""
    term, weight = weighted_term
    return -weight, term


class _TermFactors(dict[str, float]):
    """For each term, its weight among the earlier stories divided by its static weight. Computed on first use."""

    def __init__(self, earlier: Iterable[WindowStory], person_terms: Set[str]) -> None:
        vectors = [story.terms for story in earlier]
        self._story_counts = Counter(chain.from_iterable(vectors))
        self._total = len(vectors)
        self._person_terms = person_terms

    def __missing__(self, term: str) -> float:
        static_weight = commonness.weight(term)
        count = PRIOR_STORIES * math.exp(-static_weight) + self._story_counts[term]
        if term in self._person_terms:
            count = max(count, MIN_STORIES_PER_PERSON)
        self[term] = -math.log(count / (PRIOR_STORIES + self._total)) / static_weight
        return self[term]


class StoryWindow:
    """An inverted index of recent stories. day: terms are weighted by the stories first seen before it."""

    def __init__(self, stories: Iterable[ClusterInput] = (), day: date | None = None) -> None:
        self.stories: dict[str, WindowStory] = {}
        self._by_term: dict[str, list[WindowStory]] = defaultdict(list)
        self._person_terms: set[str] = set()
        self._neighbours: dict[WindowStory, Mapping[WindowStory, float]] = {}  # a cache, cleared by every change
        initial = sorted(map(self._convert, stories), key=lambda story: story.hours or 0.0)
        earlier: dict[str, list[WindowStory]] = defaultdict(list)
        for story in initial:
            if day and story.seen and story.seen.date() < day:
                earlier[story.language].append(story)
        self._factors = defaultdict(  # by language
            lambda: _TermFactors((), self._person_terms),
            {language: _TermFactors(stories, self._person_terms) for language, stories in earlier.items()},
        )
        for story in initial:
            self._index(story)

    def put(self, story: ClusterInput) -> WindowStory:
        """Add a story, or replace the one with its id."""
        self.remove(story.id)
        converted = self._convert(story)
        self._index(converted)
        return converted

    def remove(self, story: str) -> WindowStory | None:
        """Remove the story with this id and return it. None if it is not there."""
        removed = self.stories.pop(story, None)
        if removed:
            self._neighbours.clear()
            for term in removed.lookup:
                self._by_term[term].remove(removed)
        return removed

    @property
    def is_multilingual(self) -> bool:
        """Whether it has had stories in more than one language."""
        return len(self._factors) > 1

    def with_term(self, term: str) -> Sequence[WindowStory]:
        """The latest stories that are indexed under a term, the last one first."""
        return self._by_term.get(term, ())[: -MAX_STORIES_PER_TERM - 1 : -1]

    def sharing_terms(self, terms: Iterable[str]) -> dict[WindowStory, int]:
        """The stories indexed under at least MIN_SHARED_TERMS of these terms, with the number of them."""
        counts = Counter(chain.from_iterable(map(self.with_term, terms)))
        return {story: count for story, count in counts.items() if count >= MIN_SHARED_TERMS}

    def neighbours(self, story: WindowStory) -> Mapping[WindowStory, float]:
        """The MAX_NEIGHBOURS stories that share most lookup terms with this one, with their cosine similarity."""
        if story not in self._neighbours:
            counts = self.sharing_terms(story.lookup)
            counts.pop(story, None)
            nearest = sorted(counts, key=counts.__getitem__, reverse=True)[:MAX_NEIGHBOURS]
            self._neighbours[story] = {other: cosine_similarity(story, other) for other in nearest}
        return self._neighbours[story]

    def _convert(self, story: ClusterInput) -> WindowStory:
        """The compact form of a story, still with static weights."""
        self._person_terms.update(story.profile.people)
        names = frozenset(story.profile.names)
        terms = {
            sys.intern(term): round(VECTOR_LENGTH * (weight / NAME_FACTOR if term in names else weight))
            for term, weight in sorted(story.profile.terms.items(), key=_heaviest_first)
            if term[0] != _LEGACY_PERSON_PREFIX
        }
        name_mask = sum(1 << bit for bit, term in enumerate(terms) if term in names)
        hours = None if story.at is None else story.at.timestamp() / 3600
        subjects = tuple([sys.intern(term) for term in story.profile.subjects if term in terms])
        order = (not story.is_decided, hours or 0.0, story.id)
        return WindowStory(
            story.id,
            order,
            hours,
            story.seen,
            terms,
            name_mask,
            story.event,
            subjects,
            sys.intern(story.profile.language),
        )

    def _index(self, story: WindowStory) -> None:
        """Weight the story's terms by the earlier stories, and index it."""
        factors = self._factors[story.language]
        weights = {term: weight * factors[term] for term, weight in story.terms.items()}
        scale = VECTOR_LENGTH / (math.hypot(*weights.values()) or 1.0)
        story.terms = {term: round(scale * weight) for term, weight in weights.items()}
        self._neighbours.clear()
        self.stories[story.id] = story
        for term in story.lookup:
            self._by_term[term].append(story)


def cosine_similarity(first: WindowStory, second: WindowStory) -> float:
    """The cosine of the term vectors, 0..1."""
    others = second.terms
    return sum([weight * others[term] for term, weight in first.terms.items() if term in others]) / VECTOR_LENGTH**2


def similarity_to_old_news(story: WindowStory, neighbours: Mapping[WindowStory, float]) -> float:
    """The highest cosine among the neighbours that are old news, 0..1.

    It is high for people who are always in the news, and for recurring formats such as horoscopes.
    """
    cutoff = (story.hours or 0.0) - OLD_NEWS_HOURS
    old = (cosine for other, cosine in neighbours.items() if other.hours is not None and other.hours < cutoff)
    return max(old, default=0.0)


def event_similarity(first: WindowStory, second: WindowStory, cosine: float | None = None) -> float:
    """The cosine similarity, reduced if the stories are far apart in time or are about different people.

    cosine: pass it if it is already known.
    """
    gap_hours = 0.0 if first.hours is None or second.hours is None else abs(first.hours - second.hours)
    if gap_hours > MAX_SPAN_HOURS:
        return 0.0
    similarity = cosine_similarity(first, second) if cosine is None else cosine
    if first.subjects and second.subjects and not (_names_subject(first, second) or _names_subject(second, first)):
        similarity *= OTHER_PEOPLE_FACTOR  # such as two singers sued by their managers on the same day
    if gap_hours <= GRACE_HOURS:
        return similarity
    return similarity * 2 ** ((GRACE_HOURS - gap_hours) / HALF_LIFE_HOURS)


def _names_subject(story: WindowStory, other: WindowStory) -> bool:
    """Whether a story names anybody who is in the other's title."""
    return any(term in story.terms for term in other.subjects)
