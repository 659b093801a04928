"""The people of a day: who is trending, who is back after weeks, and which names are new."""

from collections import defaultdict
from collections.abc import Callable
from datetime import datetime, timedelta
from itertools import islice

from aggregator.digest.edition import Comeback, NewName, Trend
from aggregator.digest.outlets import outlet_name
from aggregator.digest.sections import StoriesByPerson, count_about, names_by_id, person_name
from aggregator.digest.selection import DayStories
from aggregator.index.base import Index, Search
from aggregator.model import Story
from aggregator.query.analysis import normalize_name
from aggregator.query.nodes import And, Between, Exact, any_of
from aggregator.search.analytics.newcomers import MIN_OUTLETS, MIN_STORIES
from aggregator.search.analytics.trending import find_trending

MAX_TRENDS = 5
MAX_COMEBACKS = 5
MAX_NEW_NAMES = 5
MAX_CANDIDATES = 40  # people or names that are looked up in the index
CHART_DAYS = 14  # including this one, so that two weekends show
MIN_ABSENCE = timedelta(days=28)  # longer than a holiday


def everybody(_: str) -> bool:
    return True


def find_trends(index: Index, day: DayStories, is_listed: Callable[[str], bool] = everybody) -> tuple[Trend, ...]:
    """The celebrities who were in the news more than usual, the most surprising first.

    is_listed: whether the person with an id may be named; minors and private people are not.
    """
    names = names_by_id(day.stories)
    dates = (day.day - timedelta(days=ago) for ago in reversed(range(CHART_DAYS)))
    boundaries = [*(day.clock.span(date)[0] for date in dates), day.end]
    trends = []
    for person in find_trending(index, day.end, MAX_TRENDS, day.end - day.start, is_listed=is_listed):
        counts = index.timeline(Exact("celebrity", person.id), boundaries)
        trends.append(Trend(person.id, names.get(person.id, person.id), person.stories, person.expected, counts))
    return tuple(trends)


def find_comebacks(
    index: Index, day: DayStories, people: StoriesByPerson, is_listed: Callable[[str], bool] = everybody
) -> tuple[Comeback, ...]:
    """The celebrities with a story about them after MIN_ABSENCE without any. Most stories first."""
    candidates = [(id, stories) for id, stories in people if count_about(id, stories) and is_listed(id)][
        :MAX_CANDIDATES
    ]
    if not candidates:
        return ()
    ids = [id for id, _ in candidates]
    query = And((any_of(Exact("celebrity", id) for id in ids), Between(day.start - MIN_ABSENCE, day.start)))
    buckets = index.top_values(query, "celebrity", len(ids), among=ids)
    last_published = {bucket.value: bucket.last for bucket in buckets}
    comebacks = []
    for id, stories in candidates:
        last = last_published[id] if id in last_published else _last_published(index, day, id)
        if last and day.start - last >= MIN_ABSENCE:
            last_date = last.astimezone(day.clock.zone).date()
            comebacks.append(Comeback(id, person_name(id, stories), len(stories), last_date))
        if len(comebacks) == MAX_COMEBACKS:
            break
    return tuple(comebacks)


def find_new_names(index: Index, day: DayStories, is_known: Callable[[str], bool]) -> tuple[NewName, ...]:
    """Names that several stories and outlets print on this day, and hardly any did before. Most stories first.

    is_known: whether a name was already accepted or rejected for the gazetteer.
    """
    mentions: dict[str, dict[str, tuple[str, Story]]] = defaultdict(dict)  # by normalised name and story id
    for story in day.stories:
        for person in story.names:
            mentions[normalize_name(person.name)][story.id] = person.name, story
    candidates = [
        _build_new_name([*by_story.values()]) for by_story in mentions.values() if len(by_story) >= MIN_STORIES
    ]
    candidates.sort(key=lambda candidate: (-candidate.stories, candidate.name))
    new_names = (
        candidate
        for candidate in candidates[:MAX_CANDIDATES]
        if len(candidate.outlets) >= MIN_OUTLETS
        and not is_known(candidate.name)
        and _is_new(index, day, candidate.name)
    )
    return tuple(islice(new_names, MAX_NEW_NAMES))


def _last_published(index: Index, day: DayStories, person: str) -> datetime | None:
    query = And((Exact("celebrity", person), Between(None, day.start)))
    hits = index.search(Search(query, sort="newest", limit=1)).hits
    return hits[0].story.published if hits else None


def _build_new_name(mentions: list[tuple[str, Story]]) -> NewName:
    spellings = sorted(spelling for spelling, _ in mentions)
    outlets = sorted({outlet_name(story) for _, story in mentions})
    return NewName(max(spellings, key=spellings.count), len(mentions), tuple(outlets))


def _is_new(index: Index, day: DayStories, name: str) -> bool:
    query = And((Exact("name", name), Between(None, day.start)))
    return index.search(Search(query, limit=0)).total < MIN_STORIES
