"""Orders the events of a long period, so that no person, running story or kind of news takes the list over."""

from collections import deque
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from aggregator.index.base import MAX_BUCKETS, Index, ValueBucket
from aggregator.index.query.nodes import Exact, Node, all_of, any_of, wanted_values
from aggregator.index.query.parties import match_news
from aggregator.model import Story
from aggregator.people import Gazetteer
from aggregator.search.ranking.describe import MIN_HAPPENING_SHARE
from aggregator.search.ranking.events import RankingCriteria
from aggregator.search.ranking.past.events import PastEvent, PeriodEvents
from aggregator.search.ranking.past.headlines import find_main_headlines
from aggregator.search.ranking.reader import ReaderProfile
from aggregator.search.ranking.variety import SAME_PERSON_FACTOR, SECOND_SLOT_FACTOR, choose_varied

SAME_TOPIC_FACTOR = 0.7  # for each of the events just above that has the same happening
COMPARED_TOPICS = 10  # that many events count as just above


class PeriodRanking(NamedTuple):
    """The events of a long period.

    main: the most important first. They are read as they are needed, up to a few hundred.
    candidates: all events, or the MAX_BUCKETS largest, in the order of their estimated weights.
    """

    main: Iterator[PastEvent]
    candidates: Sequence[ValueBucket]


def rank_long_period(index: Index, query: Node, gazetteer: Gazetteer) -> PeriodRanking:
    """Rank the events of the matching stories, for the people or the happenings that the query asks for, if any."""
    if people := asked_people(query):
        events = PeriodEvents(index, query, RankingCriteria(people=people))
        return PeriodRanking((event for batch in events.read_batches() for event in batch), events.candidates)
    events = PeriodEvents(index, query, RankingCriteria(ReaderProfile.from_gazetteer(gazetteer)))
    if kinds := sorted(wanted_values(query, "happening")):
        return _rank_answers(events, kinds)
    return _rank_top_stories(events)


def find_top_headlines(index: Index, query: Node, gazetteer: Gazetteer, limit: int) -> dict[str, Story]:
    """Return the main story of each of the first events of `rank_long_period`, by the event's id and in that order."""
    ranking = rank_long_period(index, query, gazetteer)
    headlines = {event.id: event.lead for event in islice(ranking.main, limit)}
    unread = [row.value for row in ranking.candidates if row.value not in headlines][: limit - len(headlines)]
    others = find_main_headlines(index, query, unread, asked_people(query))
    return headlines | {id: others[id] for id in unread if id in others}


def asked_people(query: Node) -> tuple[str, ...]:
    """Return the ids of the people whom a query asks for."""
    return tuple(dict.fromkeys(wanted_values(query, "celebrity", "about")))


def _rank_top_stories(events: PeriodEvents) -> PeriodRanking:
    """Rank the events of a period for a list of top stories, with variety, and with deaths limited to half.

    Every outlet reports a death, so by coverage alone a year would be a list of obituaries.
    """
    counts = _count_stories(events, Exact("happening", "death"))
    deaths = {row.value for row in events.candidates if counts.get(row.value, 0) >= MIN_HAPPENING_SHARE * row.stories}
    events.candidates = list(_limit_to_half(events.candidates, lambda row: row.value in deaths))

    def rank() -> Iterator[PastEvent]:
        for batch in events.read_batches():
            varied = (event for event, _ in choose_varied(batch, _discount_similar))
            yield from _limit_to_half(varied, lambda event: event.id in deaths)

    return PeriodRanking(rank(), events.candidates)


def _rank_answers(events: PeriodEvents, kinds: Collection[str]) -> PeriodRanking:
    """Rank the events of a period so that each person's first report of one of these happenings comes first.

    For "who died", each person's death comes before any tribute, funeral or second event of the same person.
    """
    news = _count_stories(events, any_of(map(match_news, kinds)))
    events.candidates.sort(key=lambda row: row.value not in news)

    def rank() -> Iterator[PastEvent]:
        names: set[str] = set()
        others = []
        for batch in events.read_batches():
            for event in batch:
                if event.id in news and names.isdisjoint(_subject_names(event)):
                    names.update(_subject_names(event))
                    yield event
                else:
                    others.append(event)
        yield from others

    return PeriodRanking(rank(), events.candidates)


def _subject_names(event: PastEvent) -> set[str]:
    """Return the ids of the event's subjects, or else the names of those who are not in the gazetteer."""
    return set(event.subjects) or {person.name for person in event.lead.names if person.role == "about"}


def _count_stories(events: PeriodEvents, condition: Node) -> dict[str, int]:
    rows = events.index.top_values(all_of(events.query, condition), "cluster", MAX_BUCKETS)
    return {row.value: row.stories for row in rows}


def _discount_similar(event: PastEvent, chosen: Sequence[PastEvent]) -> float:
    same_person = sum(not event.subjects.isdisjoint(other.subjects) for other in chosen)
    same_thread = sum(other.thread == event.thread for other in chosen if other.thread)
    same_topic = sum(other.topic == event.topic for other in chosen[-COMPARED_TOPICS:])
    return SAME_PERSON_FACTOR**same_person * SECOND_SLOT_FACTOR**same_thread * SAME_TOPIC_FACTOR**same_topic


def _limit_to_half[T](items: Iterable[T], is_limited: Callable[[T], bool]) -> Iterator[T]:
    """Yield all items, but hold limited ones back while they outnumber the others, as long as others remain."""
    waiting: deque[T] = deque()
    free_places = 1
    for item in items:
        if is_limited(item):
            waiting.append(item)
        else:
            yield item
            free_places += 1
        if waiting and free_places:
            yield waiting.popleft()
            free_places -= 1
    yield from waiting
