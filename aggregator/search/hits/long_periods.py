"""What a search does for a reader who looks back on a long period."""

import re
from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import timedelta
from itertools import islice

from aggregator.index import Hit, Index
from aggregator.index.query import states
from aggregator.index.query.nodes import Between, Exact, Node, Not, all_of, any_of, in_headline
from aggregator.index.query.periods import find_period
from aggregator.model import Story
from aggregator.people import Gazetteer
from aggregator.people.spelling.fold import key
from aggregator.search.headlines.news import headline_names
from aggregator.search.interpretation.plan import Plan
from aggregator.search.meaning import Interpretation
from aggregator.search.ranking.current import CURRENT_SCORE, weigh_events
from aggregator.search.ranking.past.order import asked_people, rank_long_period
from aggregator.search.results import SearchRequest

LAST_DAY = timedelta(days=1)
MAX_CURRENT_PERIOD = timedelta(days=35)  # a reader who asks for so much until today also wants the last day's news
FRESH_PLACE = 3  # the lowest place of that news
_YEAR = re.compile(r"[0-9]{4}")


def main_event_hits(index: Index, meaning: Interpretation, plan: Plan, gazetteer: Gazetteer) -> Iterator[Hit]:
    """Return the main story of each of the period's biggest events whose headlines have what was asked for.

    For a name in the current month, the best event of the last day is among the first.
    """
    if meaning.subjects:
        asked = all_of(any_of(Exact("about", id) for id in meaning.subjects), meaning.subject_filter)
    else:
        asked = in_headline(meaning.node)
    news = all_of(plan.with_filters(asked), Not(Exact("is", states.PROMOTION)))
    events = rank_long_period(index, news, gazetteer).main
    hits = (Hit(event.lead, CURRENT_SCORE + event.weight) for event in events)
    people = meaning.subjects or asked_people(news)
    if not people and not meaning.unlisted:
        return hits

    names = [*meaning.unlisted, *(chip.text for chip in meaning.names if chip.is_used)]
    own_hits = (hit for hit in hits if _is_own_news(hit.story, people, names))
    for story in _rank_last_day(index, news, meaning.subjects, plan):
        if _is_own_news(story, people, names):
            return _place_fresh_story(story, own_hits)
    return own_hits


def _is_own_news(story: Story, people: Collection[str], names: Collection[str]) -> bool:
    """Return whether a story may lead a search for these ids and typed names, which need not be listed."""
    if headline_names(story, people):
        return True
    subjects = {key(person.name) for person in story.names if person.role == "about"}
    return any(name in subjects or f" {name} " in f" {key(story.title)} " for name in map(key, names))


def _rank_last_day(index: Index, news: Node, people: Collection[str], plan: Plan) -> list[Story]:
    """Return a story of each event of the last day, the best first, if the period is about a month until today."""
    period = find_period(news)
    if period is None or period.start is None or plan.now - period.start > MAX_CURRENT_PERIOD:
        return []
    if period.end and period.end < plan.now:
        return []
    last_day = Between(plan.now - LAST_DAY, plan.end_of_hour, zone=period.zone)
    return [event.lead for event in weigh_events(index, all_of(news, last_day), people) if event.stories]


def _place_fresh_story(story: Story, hits: Iterator[Hit]) -> Iterator[Hit]:
    """Yield the hits with this story at FRESH_PLACE, unless its event has that place or a better one already."""
    first = list(islice(hits, FRESH_PLACE))
    if all(hit.story.event_id != story.event_id for hit in first):
        score = first[-1].score if first else CURRENT_SCORE
        first.insert(FRESH_PLACE - 1, Hit(story, score))
    yield from first
    yield from (hit for hit in hits if hit.story.event_id != story.event_id)


def split_year(request: SearchRequest) -> tuple[SearchRequest, str] | None:
    """Return a request without the four digits at the end or the start of its words, and these. None without any."""
    words = request.text.split()
    if len(words) < 2 or request.is_literal:
        return None
    for position in (-1, 0):
        if _YEAR.fullmatch(words[position]):
            year = words.pop(position)
            return replace(request, text=" ".join(words)), year
    return None
