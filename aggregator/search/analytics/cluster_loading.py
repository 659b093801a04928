"""The clusters of an index: find the hottest, describe one, or rebuild them."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import islice

from aggregator.index.base import Index
from aggregator.index.query.nodes import Between, Exact, Node
from aggregator.index.query.visibility import including_hidden
from aggregator.model import Cluster, Story
from aggregator.search.headlines.member import Member
from aggregator.search.ranking.describe import describe
from aggregator.search.sites import add_publishers, load_outlets, load_site_names
from aggregator.search.sourcing.citations import choose_citation
from aggregator.search.sourcing.origin import find_origin
from aggregator.search.sourcing.prepared_stories import build_reports

MAX_COMPARED = 60  # the earliest stories of a cluster, among which its origin is looked for
MAX_STORIES = 500  # the earliest stories of a cluster that are read
BATCH_SIZE = 500  # stories in one read
RECENT = timedelta(days=2)  # how long a headline is suggested
OVERFETCH_FACTOR = 3  # clusters read for each one requested: the largest are not always the hottest


def find_hottest(index: Index, query: Node, now: datetime, limit: int) -> tuple[Cluster, ...]:
    """Return the hottest clusters of the matching stories, sorted by heat and then by id."""
    return rank_by_heat(
        (load_cluster(index, id, now) for id in find_largest(index, query, OVERFETCH_FACTOR * limit)), limit
    )


def find_largest(index: Index, query: Node, limit: int) -> tuple[str, ...]:
    """Return the ids of the clusters with the most matching stories, the largest first."""
    return tuple(bucket.value for bucket in index.top_values(query, "cluster", limit, deduplicated=False))


def recent_headlines(index: Index, now: datetime, limit: int) -> list[tuple[str, str]]:
    """Return the id and first headline of the recent clusters with the most sites. Each has at least two sites."""
    ids = [
        coverage.cluster for coverage in index.top_clusters(Between(now - RECENT, None), limit) if coverage.sites > 1
    ]
    stories = index.get(ids)
    return [(id, story.title) for id, story in zip(ids, stories, strict=True) if story and not story.is_withdrawn]


def rank_by_heat[T: Cluster](clusters: Iterable[T | None], limit: int) -> tuple[T, ...]:
    """Return the *limit* hottest clusters, sorted by heat and then by id. Items that are None are skipped."""
    return tuple(sorted(filter(None, clusters), key=lambda event: (-event.heat, event.id))[:limit])


def load_cluster(index: Index, id: str, now: datetime, shown: Story | None = None) -> Cluster | None:
    """Load a cluster as it is at this time, or return None if it has no stories.

    shown: the story whose headline is used for the cluster.
    """
    stories = read_cluster_stories(index, id)
    if not stories:
        return None
    cluster = describe_cluster(id, stories, now, load_site_names(index))
    return with_headline(cluster, shown, stories) if shown else cluster


def read_cluster_stories(index: Index, id: str) -> list[Story]:
    """Return the first MAX_STORIES stories of a cluster, oldest first."""
    return list(islice(index.scan(Exact("cluster", id)), MAX_STORIES))


def with_headline(cluster: Cluster, shown: Story, stories: Sequence[Story]) -> Cluster:
    """Return a copy of the cluster with the headline and citation chosen for *shown*, which is one of its stories."""
    return replace(cluster, headline=shown.title, headline_id=shown.id, citation=choose_citation(stories, shown))


def describe_cluster(
    id: str, stories: Sequence[Story], now: datetime, site_names: Mapping[str, str] | None = None
) -> Cluster:
    """Build the `Cluster` that describes these stories, which must be sorted by date.

    site_names: the names that the specs give to their sites, by site.
    """
    event = describe(id, map(member, stories), now)
    compared = stories[:MAX_COMPARED]
    if len(event.outlets) < 2 or not any(story.attributions or story.original_url for story in compared):
        return event
    named = list(add_publishers(compared, site_names or {}))
    origin = find_origin(build_reports(named, load_outlets()))
    if origin.is_post:
        return event
    return replace(event, first=origin.name or "", is_first_established=origin.is_established)


def regroup(index: Index, query: Node) -> tuple[int, int]:
    """Cluster the matching stories again. Returns how many were read, and how many changed their cluster.

    Manual decisions stay. Raises IndexUnavailable, after which it is safe to repeat.
    """
    index.refresh()
    query = including_hidden(query)
    before = {story.id: story.cluster for story in index.scan(query)}
    originals = [story.id for story in index.scan(query) if story.profile and story.duplicate_of is None]
    index.regroup(dict.fromkeys(originals, ""))
    index.refresh()
    moved, remaining = 0, iter(before)
    while batch := [*islice(remaining, BATCH_SIZE)]:
        moved += sum(1 for story in index.get(batch) if story and story.cluster != before[story.id])
    return len(originals), moved


def member(story: Story) -> Member:
    """Convert a story to a member of a cluster."""
    return Member.from_story(story)
