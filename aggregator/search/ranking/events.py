"""Ranks events. The front page, digests, reports, searches by name and `clusters list` all do it here."""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, replace
from datetime import datetime, timedelta
from functools import cached_property

from aggregator.index.base import MAX_BUCKETS, Index, Search, ValueBucket
from aggregator.index.query.nodes import Between, Exact, Node, all_of, any_of
from aggregator.model import Story
from aggregator.people import Gazetteer
from aggregator.people.whose_news import whose_news
from aggregator.search.event_stories import NOT_WITHDRAWN, count_outlets, group_by_event
from aggregator.search.headlines.clarity import topic_words
from aggregator.search.ranking.candidates import (
    DAY_BUDGET,
    ReadingBudget,
    choose_candidates,
    estimate_weights,
    read_stories,
)
from aggregator.search.ranking.describe import choose_headline, main_thread
from aggregator.search.ranking.formats import find_formats
from aggregator.search.ranking.reader import DEFAULT_READER, ReaderProfile
from aggregator.search.ranking.weight import FILLER_FACTOR, NO_SUBJECT_FACTOR, news_weight

NEWS_HALF_LIFE = timedelta(days=2)  # so a whole day of age costs less than having two outlets in place of three
MIN_EARLIER_SHARE = 0.5  # of the period's stories; with fewer earlier ones, an event still counts as new
MIN_LEADING_OUTLETS = 3  # for politics to lead a thread that has celebrity news too
MAX_CHECKED_FOR_EARLIER = 200  # the heaviest events; one that isn't new drops by a few places at most
MAX_CHECKED_FOR_FORMATS = 24  # the heaviest events

Fade = Callable[[datetime], float]


@dataclass(frozen=True)
class WeightedEvent:
    """An event with its importance.

    stories: those that were read. id: that of the cluster.
    discount: the factor by which its weight was reduced as politics, if it is covered widely enough to lead a thread.
    started: when the first of its ranked stories was published, if that is known.
    has_earlier: it also has stories from before the period.
    subjects: the ids of the people whose news at least half of its stories are. Like the thread, they are taken from
    the stories unless they are given.
    """

    stories: tuple[Story, ...]
    weight: float
    _: KW_ONLY
    id: str = ""
    discount: float = 1.0
    started: datetime | None = None
    has_earlier: bool = False
    thread: str | None = None
    subjects: frozenset[str] = frozenset()

    def __post_init__(self) -> None:
        if self.stories and not self.subjects and not self.thread:
            counts = Counter(person for story in self.stories for person in whose_news(story))
            subjects = frozenset(person for person, count in counts.items() if 2 * count >= len(self.stories))
            object.__setattr__(self, "subjects", subjects)
            object.__setattr__(self, "thread", main_thread(story.thread for story in self.stories))

    @cached_property
    def lead(self) -> Story:
        """The story with the best headline. Raises ValueError if no story was read."""
        return self.stories[0] if len(self.stories) == 1 else choose_headline(self.stories)

    @cached_property
    def words(self) -> frozenset[str]:
        """Those that most of its headlines have, without the names of people."""
        counts = Counter(word for story in self.stories for word in topic_words(story))
        return frozenset(word for word, count in counts.items() if 2 * count > len(self.stories))

    @property
    def outlet_count(self) -> int:
        return count_outlets(self.stories)


def no_fade(_: datetime) -> float:
    return 1.0


def fade_from(now: datetime, half_life: timedelta = NEWS_HALF_LIFE) -> Fade:
    """Return a function that weighs a story by its publication time: 1 at *now*, and half for each half-life older."""
    return lambda published: float(0.5 ** max(0.0, (now - published) / half_life))


@dataclass(frozen=True, slots=True)
class RankingCriteria:
    """reader: knows who is famous and who is a politician. fade: what a story counts for, by its time.

    people: the ids of those for whom the events are weighed; by default, whomever each story is about.
    start: of the period. An event that was already widely reported before it counts less.
    skips_minor: the caller has no use for events that have neither a second outlet nor a major happening. They may
    then be missing, or lack the discount for a site's format.
    """

    reader: ReaderProfile = DEFAULT_READER
    fade: Fade = no_fade
    people: Collection[str] = ()
    start: datetime | None = None
    skips_minor: bool = False


def rank_events(
    index: Index, query: Node, criteria: RankingCriteria, budget: ReadingBudget = DAY_BUDGET
) -> list[WeightedEvent]:
    """Return the events of the matching stories, the most important first. Withdrawn stories don't count.

    Only the likely top events are read. The others are returned without stories, and with an estimated weight.
    """
    query = all_of(query, NOT_WITHDRAWN)
    buckets = index.top_values(query, "cluster", MAX_BUCKETS)
    estimates = _estimate(index, query, buckets, criteria.fade, budget)
    candidates = set(choose_candidates(buckets, estimates, budget))
    events = read_events(index, query, [bucket for bucket in buckets if bucket.value in candidates], criteria, budget)
    for bucket in buckets:
        if bucket.value not in candidates:
            weight = estimates[bucket.value] * NO_SUBJECT_FACTOR
            events.append(WeightedEvent((), weight, id=bucket.value, started=bucket.first))
    return sorted(events, key=_sort_key)


def read_events(
    index: Index, query: Node, buckets: Sequence[ValueBucket], criteria: RankingCriteria, budget: ReadingBudget
) -> list[WeightedEvent]:
    """Read the matching stories of these events, and return the events with them, the most important first."""
    return rank_samples(index, read_stories(index, query, buckets, budget), buckets, criteria, budget)


def rank_samples(
    index: Index,
    stories: Iterable[Story],
    buckets: Sequence[ValueBucket],
    criteria: RankingCriteria,
    budget: ReadingBudget,
) -> list[WeightedEvent]:
    """Rank events from samples of their stories, scaling up the weight of those that were only partly read.

    This is like `rank_stories`, but the stories that the budget has left unread count too.
    """
    by_id = {event.id: event for event in rank_stories(index, stories, criteria)}
    events = []
    for bucket in buckets:
        if event := by_id.get(bucket.value):
            unread_factor = max(1.0, bucket.stories / budget.max_event_stories)
            events.append(replace(event, weight=event.weight * unread_factor, started=bucket.first))
    return sorted(events, key=_sort_key)


def rank_stories(index: Index, stories: Iterable[Story], criteria: RankingCriteria) -> list[WeightedEvent]:
    """Group stories that are already loaded into events, and return these with the most important first.

    This is the second half of `rank_events`. An event that has only duplicates is left out.
    """
    groups = group_by_event(sorted((story for story in stories if not story.is_withdrawn), key=_story_key))
    events = [
        _weigh(id, members, criteria)
        for id, members in groups.items()
        if any(not story.duplicate_of for story in members)
    ]
    events.sort(key=_sort_key)
    if criteria.start:
        earlier = _count_earlier(index, events[:MAX_CHECKED_FOR_EARLIER], criteria.start)
        events = sorted((_with_earlier(event, earlier.get(event.id, 0), criteria) for event in events), key=_sort_key)
    if criteria.skips_minor:
        return events
    return sorted(_discount_formats(index, events), key=_sort_key)


def rank_period(
    index: Index, query: Node, now: datetime, gazetteer: Gazetteer, budget: ReadingBudget = DAY_BUDGET
) -> list[WeightedEvent]:
    """Rank the events of a query for any period. Age is counted from the newest matching story."""
    fade = fade_from(latest_time(index, query, now) or now)
    return rank_events(index, query, RankingCriteria(ReaderProfile.from_gazetteer(gazetteer), fade), budget)


def find_top_event_ids(index: Index, query: Node, now: datetime, gazetteer: Gazetteer, limit: int) -> list[str]:
    """Return the ids of the first events of `rank_period`. All of them are read."""
    budget = replace(DAY_BUDGET, min_events=max(limit, DAY_BUDGET.min_events))
    return [event.id for event in rank_period(index, query, now, gazetteer, budget)[:limit]]


def latest_time(index: Index, query: Node, now: datetime) -> datetime | None:
    """Return the time of the newest matching story that was published by now, or None if there is none."""
    hits = index.search(Search(all_of(query, Between(None, now)), "newest", 1, headlines_only=True)).hits
    return hits[0].story.time if hits else None


def politics_discount(event: WeightedEvent, gazetteer: Gazetteer | None) -> float:
    """Return the factor by which an event's weight is reduced for being politics, which is its `discount`.

    It is 1 without a gazetteer, and for an event that has few outlets or no thread.
    """
    if gazetteer is None or event.outlet_count < MIN_LEADING_OUTLETS or not event.thread:
        return 1.0
    return news_weight(event.stories, gazetteer) / news_weight(event.stories)


def fade_estimates(buckets: Sequence[ValueBucket], weights: Mapping[str, float], fade: Fade) -> dict[str, float]:
    """Reduce the estimated weight of each event by the age of its latest story."""
    return {bucket.value: weights[bucket.value] * (fade(bucket.last) if bucket.last else 1) for bucket in buckets}


def _estimate(
    index: Index, query: Node, buckets: Sequence[ValueBucket], fade: Fade, budget: ReadingBudget
) -> Mapping[str, float]:
    """Estimate the weight of each event without reading its stories, faded by age.

    If all events can be read, their estimates don't matter, so two aggregations are skipped.
    """
    weights = {bucket.value: 1.0 for bucket in buckets}
    if not budget.covers(buckets):
        weights = estimate_weights(index, query, buckets)
    return fade_estimates(buckets, weights, fade)


def _weigh(id: str, stories: Sequence[Story], criteria: RankingCriteria, *, is_new: bool = True) -> WeightedEvent:
    share = max(criteria.fade(story.time) * _salience(story, criteria.people) for story in stories)
    weight = criteria.reader.weigh(stories, is_new=is_new, people=criteria.people) * share
    event = WeightedEvent(tuple(stories), weight, id=id)
    discount = politics_discount(event, criteria.reader.gazetteer) if is_new else 1.0  # old politics leads no thread
    return event if discount == 1 else replace(event, discount=discount)


def _salience(story: Story, people: Collection[str]) -> float:
    """Return the highest salience of these people in the story, or 1 if no people are given."""
    if not people:
        return 1.0
    return max((person.salience for person in story.people if person.id in people), default=0.0)


def _count_earlier(index: Index, events: Sequence[WeightedEvent], start: datetime) -> dict[str, int]:
    """Count each event's stories from before the start. Events without any are left out."""
    if not events:
        return {}
    query = all_of(any_of(Exact("cluster", event.id) for event in events), Between(None, start))
    buckets = index.top_values(query, "cluster", len(events), deduplicated=False)
    return {bucket.value: bucket.stories for bucket in buckets}


def _with_earlier(event: WeightedEvent, earlier: int, criteria: RankingCriteria) -> WeightedEvent:
    if not earlier:
        return event
    if earlier >= MIN_EARLIER_SHARE * len(event.stories):
        event = _weigh(event.id, event.stories, criteria, is_new=False)
    return replace(event, has_earlier=True)


def _discount_formats(index: Index, events: Sequence[WeightedEvent]) -> list[WeightedEvent]:
    """Return the events with a lower weight for those that are a site's recurring format, such as a daily quiz.

    An event that has a happening or a second outlet is never one. Only an event's first story is checked.
    """
    lone = (event.stories for event in events[:MAX_CHECKED_FOR_FORMATS] if event.outlet_count == 1)
    firsts = [stories[0] for stories in lone if not any(story.happenings for story in stories)]
    formats = find_formats(index, firsts)
    ids = {story.event_id for story in firsts if story.id in formats}
    return [replace(event, weight=event.weight * FILLER_FACTOR) if event.id in ids else event for event in events]


def _sort_key(event: WeightedEvent) -> tuple[float, bool, float, str]:
    """Return the key that sorts events by weight, the highest first.

    Of equal events, one about a celebrity comes first, and then the latest.
    """
    latest = event.stories[-1].time if event.stories else event.started
    return -event.weight, not event.subjects, -latest.timestamp() if latest else 0, event.id


def _story_key(story: Story) -> tuple[datetime, str]:
    return story.time, story.id
