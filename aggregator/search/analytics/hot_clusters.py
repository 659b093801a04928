"""The clusters of an index: which are hot, what each tells of, and all of them anew."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import islice

from aggregator.clusters import Member, describe
from aggregator.index.base import Index, Spread
from aggregator.index.queries.nodes import Between, Exact, Node, any_of
from aggregator.model import Cluster, Story
from aggregator.search.lookup import outlets

MOST_COMPARED = 60  # of a cluster that are compared to find who had it first, the first by date
MOST_STORIES = 500  # of a cluster that are looked at, the first by date
AT_ONCE = 500  # stories that are read at once
RECENT = timedelta(days=2)  # that a headline is looked for by people
SPARE = 3  # clusters that are looked at for each that is wanted: the largest are not always the hottest


def hottest(index: Index, query: Node, now: datetime, limit: int) -> tuple[Cluster, ...]:
    """The clusters of the matching stories, hottest first, ties by id."""
    return ranked((cluster(index, id, now) for id in largest(index, query, SPARE * limit)), limit)


def largest(index: Index, query: Node, limit: int) -> tuple[str, ...]:
    """The ids of the clusters that most matching stories are in, most first."""
    return tuple(one.value for one in index.tally(query, "cluster", limit, folded=False))


def spread(index: Index, stories: Iterable[Story]) -> dict[str, Spread]:
    """By cluster, how far the events of these stories have spread."""
    clusters = {story.cluster for story in stories if story.cluster}
    if not clusters:
        return {}
    found = index.spread(any_of(Exact("cluster", one) for one in sorted(clusters)), len(clusters))
    return {one.cluster: one for one in found}


def headlines(index: Index, now: datetime, limit: int) -> list[tuple[str, str]]:
    """The clusters that most sites have told of in RECENT, several at least: id, and the title of the first story."""
    found = [one.cluster for one in index.spread(Between(now - RECENT, None), limit) if one.sites > 1]
    stories = index.get(found)
    return [(id, story.title) for id, story in zip(found, stories, strict=True) if story and story.removed is None]


def others(spread: Spread) -> str:
    """Who else tells of an event than the story that is shown: "6 more outlets"; empty if nobody does."""
    if spread.sites > 1:
        return _counted(spread.sites - 1, "outlet")
    return _counted(spread.stories - 1, "story") if spread.stories > 1 else ""


def _counted(number: int, noun: str) -> str:
    several = noun.removesuffix("y") + "ies" if noun.endswith("y") else f"{noun}s"
    return f"{number:,} more {noun if number == 1 else several}"


def ranked(clusters: Iterable[Cluster | None], limit: int) -> tuple[Cluster, ...]:
    """Those that there are, hottest first, ties by id."""
    return tuple(sorted(filter(None, clusters), key=lambda one: (-one.heat, one.id))[:limit])


def cluster(index: Index, id: str, now: datetime) -> Cluster | None:
    """A cluster as it is at a moment, of at most MOST_STORIES; None if it has no story."""
    stories = list(islice(index.scan(Exact("cluster", id)), MOST_STORIES))
    return described(id, stories, now) if stories else None


def described(id: str, stories: Sequence[Story], now: datetime) -> Cluster:
    """The cluster of these stories, which are in the order of their dates."""
    made = describe(id, map(member, stories), now)
    return replace(made, first=_first(stories[:MOST_COMPARED])) if len(made.outlets) > 1 else made


def _first(stories: Sequence[Story]) -> str:
    """The outlet that had it first; empty if that is open, or if the person told it in a post."""
    from aggregator.clusters.coverage.origin import find_origin  # takes as long to import as all that a search needs
    from aggregator.clusters.coverage.reports import build_reports

    found = find_origin(build_reports(stories, outlets()))
    return "" if found.is_post else found.name or ""


def regroup(index: Index, query: Node) -> tuple[int, int]:
    """Group the matching stories anew; (how many were read, how many are in another cluster now).

    What a person has decided stays. Raises IndexUnavailable; the work can be repeated.
    """
    index.refresh()
    before = {story.id: story.cluster for story in index.scan(query)}
    firsts = [story.id for story in index.scan(query) if story.profile and story.duplicate_of is None]
    index.regroup(dict.fromkeys(firsts, ""))
    index.refresh()
    moved, left = 0, iter(before)
    while some := [*islice(left, AT_ONCE)]:
        moved += sum(1 for story in index.get(some) if story and story.cluster != before[story.id])
    return len(firsts), moved


def member(story: Story) -> Member:
    """A story as one of a cluster."""
    return Member.from_story(story)
