"""Ranks events by how important and how recent they are, for searches that ask what is going on."""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from math import inf

from aggregator.index import Hit, Index
from aggregator.index.prefetch import prefetching
from aggregator.index.query import states
from aggregator.index.query.nodes import Between, Everything, Exact, Node, Not, all_of, any_of
from aggregator.model import Story
from aggregator.people.whose_news import whose_news
from aggregator.search.event_stories import group_by_event
from aggregator.search.ranking.candidates import ReadingBudget
from aggregator.search.ranking.describe import choose_headline, latest_account
from aggregator.search.ranking.events import Fade, RankingCriteria, WeightedEvent, fade_from, latest_time, no_fade
from aggregator.search.ranking.people import keep_naming
from aggregator.search.ranking.shortlist import rank_shortlist
from aggregator.search.ranking.titles import best_title
from aggregator.search.ranking.variety import vary
from aggregator.search.ranking.weight import news_weight

EVERYTHING = Everything()
WINDOW = timedelta(days=30)  # before the newest matching story, or before now for somebody who is in the news
IN_THE_NEWS = timedelta(days=4)  # the greatest age of such a person's newest story
HALF_LIFE = timedelta(days=4)
MAX_STORIES = 60  # read for one ranking
MAX_EVENT_STORIES = 8  # read of one event, the newest
SAME_PERSON_FACTOR = 0.2  # on an answer to "who ...", for each earlier one about the same person
CURRENT_SCORE = 40.0  # of a current event; more than a name and its age can give
RERANKED_HITS = 40
MAX_BONUS = 6.0  # for the most important current event among the best hits of other words
MAX_LEAD_GAP = 6.0  # a story that scores so much less than the best of its event does not answer the query as well


def find_current_events(
    index: Index, people: Collection[str], now: datetime, query: Node = EVERYTHING, half_life: timedelta = HALF_LIFE
) -> list[WeightedEvent]:
    """Return the main events about some people in the latest month that has any, the most important first.

    So somebody who was last in the news in March gets the events of that time. For somebody who is in the news, the
    month ends now, which saves a request.
    people: their ids. query: a further filter for the stories.
    """

    def weigh_month(end: datetime, fade: Fade = no_fade) -> list[WeightedEvent]:
        recent = all_of(_match_about(people, query), Between(end - WINDOW, now))
        return weigh_events(index, recent, people, fade)

    find_latest = partial(latest_time_about, index, people, now, query)
    with prefetching(index, find_latest, partial(weigh_month, now)):
        latest = find_latest()
        if latest is None:
            return []
        end = now if now - latest < IN_THE_NEWS else latest
        return weigh_month(end, fade_from(latest, half_life))


def latest_time_about(index: Index, people: Collection[str], now: datetime, query: Node) -> datetime | None:
    """Return the time of the newest matching story about one of these people, or None if there is none."""
    return latest_time(index, _match_about(people, query), now)


def _match_about(people: Collection[str], query: Node) -> Node:
    return all_of(any_of(Exact("about", person_id) for person_id in people), query)


def weigh_events(
    index: Index,
    query: Node,
    people: Collection[str],
    fade: Fade = no_fade,
    *,
    max_stories: int = MAX_STORIES,
    skips_minor: bool = False,
) -> list[WeightedEvent]:
    """Return the main events of the matching stories, the most important for these people first.

    Promotions are left out. Each event keeps only the stories whose headline names one of the people, and is left
    out if it has none.
    fade: gives a story's weight by its time of publication. skips_minor: see `RankingCriteria`.
    """
    news = all_of(query, Not(Exact("is", states.PROMOTION)))
    criteria = RankingCriteria(fade=fade, people=people, skips_minor=skips_minor)
    budget = ReadingBudget(max_stories, min_events=1, max_event_stories=MAX_EVENT_STORIES)
    events = [
        replace(event, stories=tuple(story for story in event.stories if not story.duplicate_of))
        for event in rank_shortlist(index, news, criteria, budget)
    ]
    return keep_naming(events, people) if people else events


def current_hits(index: Index, people: Collection[str], now: datetime, query: Node) -> Iterator[Hit]:
    """Yield one hit for each of the current main events about these people, from `find_current_events`."""
    for event in vary(find_current_events(index, people, now, query)):
        yield Hit(event.stories[0], CURRENT_SCORE + event.weight)


def rerank_hits(hits: Sequence[Hit], *, asks_who: bool = False) -> list[Hit]:
    """Re-sort the best hits of a search so that important and recent events come first.

    In each event, the story with the event's headline gets the event's best score, plus a bonus for current news.
    The result is empty if no hit has a date.
    asks_who: the search is a question such as "who broke up", so further events of one person get a smaller bonus.
    """
    dated = [hit.story for hit in hits if hit.story.published]
    if not dated:
        return []
    fade = fade_from(max(story.time for story in dated), HALF_LIFE)
    events = group_by_event(dated)
    weights = {
        cluster: news_weight(stories) * fade(max(story.time for story in stories))
        for cluster, stories in events.items()
    }
    if asks_who:
        repeats: Counter[str] = Counter()
        for cluster in sorted(weights, key=lambda cluster: -weights[cluster]):
            people = frozenset(whose_news(events[cluster][0]))
            weights[cluster] *= SAME_PERSON_FACTOR ** max((repeats[person] for person in people), default=0)
            repeats.update(people)
    most = max(weights.values())

    scores = {hit.story.id: hit.score for hit in hits}
    for cluster, stories in events.items():
        best = max(scores[story.id] for story in stories)
        lead = _choose_answer(stories, {story.id for story in stories if scores[story.id] > best - MAX_LEAD_GAP})
        scores[lead.id] = best + MAX_BONUS * (weights[cluster] / most) ** 0.5
    return sorted((replace(hit, score=scores[hit.story.id]) for hit in hits), key=lambda hit: -round(hit.score, 2))


def _choose_answer(stories: Sequence[Story], answers: Collection[str]) -> Story:
    """Return the story with the event's headline if it is one of the answers, or else the most typical answer.

    answers: the ids of the stories that match the search well enough.
    """
    lead = choose_headline(stories) if len(stories) > 1 else stories[0]
    if lead.id in answers:
        return lead
    ordered = sorted(stories, key=lambda story: (story.time, story.id))
    bonuses = [0 if story.id in answers else -inf for story in ordered]
    typical = ordered[best_title([story.title for story in ordered], bonuses=bonuses)]
    return latest_account(typical, (story for story in stories if story.id in answers))
