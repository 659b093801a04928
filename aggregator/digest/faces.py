"""People of the day: who trends, who is back after weeks, and names that nobody knows yet."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from datetime import datetime, timedelta
from itertools import islice

from aggregator.digest import sections
from aggregator.digest.edition import Newcomer, Return, Trend
from aggregator.digest.gathered import Gathered
from aggregator.digest.outlets import outlet
from aggregator.digest.sections import Named
from aggregator.index.base import Index, Search
from aggregator.model import Story
from aggregator.query.analysis import normalize_name
from aggregator.query.nodes import And, Between, Exact, any_of
from aggregator.search.analytics.newcomers import OUTLETS, STORIES
from aggregator.search.analytics.trending import trending

TRENDS = 5
CHART_DAYS = 14  # days in a chart, including this one: it shows two weekends
RETURNS = 5
TALLIED = 200  # celebrities whose last stories one query finds; they are those most often beside the candidates
QUIET = timedelta(days=28)  # time without a story: longer than a holiday
NEWCOMERS = 5
LOOKED_AT = 40  # people and names that are looked up, those with most stories


def trends(index: Index, gathered: Gathered) -> tuple[Trend, ...]:
    """The celebrities who were in the news more than usual, the most surprising first."""
    names = sections.names(gathered.stories)
    days = (gathered.day - timedelta(days=back) for back in reversed(range(CHART_DAYS)))
    borders = [*(gathered.clock.span(day)[0] for day in days), gathered.end]
    found = trending(index, gathered.end, TRENDS, gathered.end - gathered.start)
    return tuple(
        Trend(
            one.id,
            names.get(one.id, one.id),
            one.stories,
            one.expected,
            index.timeline(Exact("celebrity", one.id), borders),
        )
        for one in found
    )


def returns(index: Index, gathered: Gathered, named: Named) -> tuple[Return, ...]:
    """The celebrities with a story about them, but none in the time QUIET before. Most stories first."""
    candidates = [one for one in named if sections.about(*one)][:LOOKED_AT]
    if not candidates:
        return ()
    before = And((any_of(Exact("celebrity", id) for id, _ in candidates), Between(None, gathered.start)))
    last = {one.value: one.last for one in index.tally(before, "celebrity", TALLIED)}
    return tuple(islice(_returns(index, gathered, candidates, last), RETURNS))


def _returns(
    index: Index, gathered: Gathered, candidates: Named, last: Mapping[str, datetime | None]
) -> Iterator[Return]:
    """last: when the latest story before the day was published, by celebrity. It lacks those with few stories."""
    for id, stories in candidates:
        before = last[id] if id in last else _last(index, gathered, id)
        if before and gathered.start - before >= QUIET:
            yield Return(id, sections.name(id, stories), len(stories), before.astimezone(gathered.clock.zone).date())


def _last(index: Index, gathered: Gathered, id: str) -> datetime | None:
    before = And((Exact("celebrity", id), Between(None, gathered.start)))
    hits = index.search(Search(before, sort="newest", limit=1)).hits
    return hits[0].story.published if hits else None


def newcomers(index: Index, gathered: Gathered, is_known: Callable[[str], bool]) -> tuple[Newcomer, ...]:
    """Names that enough stories and outlets print on this day, and too few stories printed before. Most stories first.

    is_known: whether it is decided who a name is.
    """
    printed: dict[str, dict[str, tuple[str, Story]]] = defaultdict(dict)
    for story in gathered.stories:
        for one in story.names:
            printed[normalize_name(one.name)][story.id] = one.name, story
    found = (_newcomer(name, list(stories.values())) for name, stories in printed.items() if len(stories) >= STORIES)
    enough = sorted(found, key=lambda one: (-one.stories, one.name))
    told = (one for one in enough[:LOOKED_AT] if len(one.outlets) >= OUTLETS and not is_known(one.name))
    return tuple(islice((one for one in told if _is_new(index, gathered, one.name)), NEWCOMERS))


def _newcomer(name: str, printed: list[tuple[str, Story]]) -> Newcomer:
    spellings = sorted(spelt for spelt, _ in printed)
    commonest = max(spellings, key=spellings.count, default=name)
    return Newcomer(commonest, len(printed), tuple(sorted({outlet(story) for _, story in printed})))


def _is_new(index: Index, gathered: Gathered, name: str) -> bool:
    before = And((Exact("name", name), Between(None, gathered.start)))
    return index.search(Search(before, limit=0)).total < STORIES
