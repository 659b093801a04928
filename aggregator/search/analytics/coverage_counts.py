"""Counts the outlets and stories of events, for the "+6 outlets" beside a search result."""

from collections.abc import Iterable

from aggregator.index.base import ClusterBucket, Index
from aggregator.index.query.nodes import match_events
from aggregator.model import Story
from aggregator.utils.counts import pluralize


def count_coverage(index: Index, stories: Iterable[Story]) -> dict[str, ClusterBucket]:
    """Count the outlets and stories that cover the events of these stories, by cluster id."""
    clusters = {story.cluster for story in stories if story.cluster}
    if not clusters:
        return {}
    buckets = index.top_clusters(match_events(sorted(clusters)), len(clusters))
    return {bucket.cluster: bucket for bucket in buckets}


def describe_other_coverage(coverage: ClusterBucket) -> str:
    """Return a phrase such as "6 more outlets" for an event's coverage besides the story that is shown.

    It is empty if there is no other coverage.
    """
    if coverage.sites > 1:
        return pluralize(coverage.sites - 1, "more outlet")
    return pluralize(coverage.stories - 1, "more story", "more stories") if coverage.stories > 1 else ""
