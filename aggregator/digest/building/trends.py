"""The people of a day: who is trending, who is back after weeks, and which names are new."""

from collections import defaultdict
from collections.abc import Callable, Collection
from datetime import datetime, timedelta
from typing import NamedTuple

from aggregator.attribution.outlet_names import outlet_name
from aggregator.digest.building.sections import StoriesByPerson, count_about, names_by_id, person_name
from aggregator.digest.contents.items import Comeback, NewName, Trend
from aggregator.digest.selection import DayStories
from aggregator.index.base import Index, Search
from aggregator.index.query.analysis import normalize_name
from aggregator.index.query.nodes import And, Between, Exact, any_of
from aggregator.model import Story
from aggregator.search.analytics.newcomers import MIN_OUTLETS, MIN_STORIES
from aggregator.search.analytics.trending import find_trending

MAX_TRENDS = 5
MAX_COMEBACKS = 5
MAX_NEW_NAMES = 5
MAX_CANDIDATES = 40  # people or names that are looked up in the index
CHART_DAYS = 14  # including this one, so that two weekends show
MIN_ABSENCE = timedelta(days=28)  # longer than a holiday


class _PrintedName(NamedTuple):
    """A name as one story spells it."""

    spelling: str
    story: Story


def everybody(_: str) -> bool:
    """Return True for any person. This is the default of `is_listed`."""
    return True


def find_trends(index: Index, day: DayStories, is_listed: Callable[[str], bool] = everybody) -> tuple[Trend, ...]:
    """Return the celebrities who were in the news more than usual, the most surprising first.

    is_listed: a function that says whether the person with an id may be named. Minors and private people may not.
    """
    names = names_by_id(day.stories)
    chart_days = [day.day - timedelta(days=ago) for ago in reversed(range(CHART_DAYS))]
    boundaries = [start for start, _ in map(day.clock.span, chart_days)]
    boundaries.append(day.end)
    trends = []
    for person in find_trending(index, day.end, MAX_TRENDS, day.end - day.start, is_listed=is_listed):
        counts = index.timeline(Exact("about", person.id), boundaries)
        trends.append(Trend(person.id, names.get(person.id, person.id), person.stories, person.expected, counts))
    return tuple(trends)


def find_comebacks(
    index: Index, day: DayStories, people: StoriesByPerson, is_listed: Callable[[str], bool] = everybody
) -> tuple[Comeback, ...]:
    """Return the celebrities with a story about them after MIN_ABSENCE without any. Most stories come first."""
    subjects = [(id, stories) for id, stories in people if count_about(id, stories) and is_listed(id)]
    candidates = subjects[:MAX_CANDIDATES]
    if not candidates:
        return ()

    # One request finds all who had a recent story. Only the others are looked up one by one.
    ids = [id for id, _ in candidates]
    names_candidate = any_of(Exact("celebrity", id) for id in ids)
    is_recent = Between(day.start - MIN_ABSENCE, day.start)
    buckets = index.top_values(And((names_candidate, is_recent)), "celebrity", len(ids), among=ids)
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
    """Return the names that several stories and outlets print on this day, and that hardly any did before.

    Those with most stories come first.

    is_known: a function that says whether a name was already accepted or rejected for the gazetteer.
    """
    printed: dict[str, dict[str, _PrintedName]] = defaultdict(dict)  # by normalised name, and then by story id
    for story in day.stories:
        for person in story.names:
            printed[normalize_name(person.name)][story.id] = _PrintedName(person.name, story)
    candidates = [_build_new_name(by_story.values()) for by_story in printed.values() if len(by_story) >= MIN_STORIES]
    candidates.sort(key=lambda candidate: (-candidate.stories, candidate.name))
    unknown = [
        candidate
        for candidate in candidates[:MAX_CANDIDATES]
        if len(candidate.outlets) >= MIN_OUTLETS and not is_known(candidate.name)
    ]
    old_names = _find_old_names(index, day, [normalize_name(candidate.name) for candidate in unknown])
    new_names = [candidate for candidate in unknown if normalize_name(candidate.name) not in old_names]
    return tuple(new_names[:MAX_NEW_NAMES])


def _last_published(index: Index, day: DayStories, person: str) -> datetime | None:
    query = And((Exact("celebrity", person), Between(None, day.start)))
    hits = index.search(Search(query, sort="newest", limit=1)).hits
    return hits[0].story.published if hits else None


def _build_new_name(printed: Collection[_PrintedName]) -> NewName:
    """Return a name in its most common spelling, with the number of its stories and their outlets."""
    spellings = sorted(name.spelling for name in printed)
    most_common = max(spellings, key=spellings.count)
    outlets = {outlet_name(name.story) for name in printed}
    return NewName(most_common, len(printed), tuple(sorted(outlets)))


def _find_old_names(index: Index, day: DayStories, names: Collection[str]) -> set[str]:
    """Return those of the normalised names that several stories printed before this day."""
    if not names:
        return set()
    query = And((any_of(Exact("name", name) for name in names), Between(None, day.start)))
    buckets = index.top_values(query, "name", len(names), among=names)
    return {bucket.value for bucket in buckets if bucket.stories >= MIN_STORIES}
