"""Counts the outlets and stories of events, for the "+6 outlets" beside a search result."""

from collections.abc import Iterable

from aggregator.index.base import ClusterBucket, Index
from aggregator.index.query.nodes import match_events
from aggregator.model import Story
from aggregator.utils.counts import pluralize


def count_coverage(index: Index, stories: Iterable[Story]) -> dict[str, ClusterBucket]:
    """How widely the events of these stories are covered, by cluster id."""
    clusters = {story.cluster for story in stories if story.cluster}
    if not clusters:
        return {}
    buckets = index.top_clusters(match_events(sorted(clusters)), len(clusters))
    return {bucket.cluster: bucket for bucket in buckets}


def describe_other_coverage(coverage: ClusterBucket) -> str:
    """Who else covers an event besides the story that is shown: "6 more outlets". Empty if nobody does."""
    if coverage.sites > 1:
        return pluralize(coverage.sites - 1, "more outlet")
    return pluralize(coverage.stories - 1, "more story", "more stories") if coverage.stories > 1 else ""
