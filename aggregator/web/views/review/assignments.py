"""Moves stories between clusters at a reviewer's request."""

from dataclasses import dataclass

from aggregator.clusters.dedupe.assignments import MANUAL_PREFIX
from aggregator.index import Search
from aggregator.index.query.nodes import Exact
from aggregator.model import Story
from aggregator.utils.printable import sanitize
from aggregator.web.context import AppContext
from aggregator.web.requests.api_keys import ApiKey
from aggregator.web.requests.dependencies import log_write
from aggregator.web.requests.problem import Conflict
from aggregator.web.views.review.corrections import corrector
from aggregator.web.views.story_loading import ResourceNotFound


@dataclass(frozen=True, slots=True)
class ClusterMembership:
    """The ids of a story and its cluster. joined: why it is there."""

    story: str
    cluster: str
    joined: str


def add_to_cluster(context: AppContext, story_id: str, cluster: str, key: ApiKey) -> ClusterMembership:
    """Move a story into a cluster at a reviewer's request.

    cluster: the cluster's id, or that of one of its stories.
    Raises ResourceNotFound or Conflict.
    """
    story = _load_original(context, story_id)
    if not _cluster_size(context, cluster):
        (member,) = context.index.get([cluster])
        if member is None:
            raise ResourceNotFound(f"There is no cluster {cluster!r}; its stories may have been taken down")
        cluster = member.event_id
    return _move(context, story, cluster, key)


def remove_from_cluster(context: AppContext, story_id: str, cluster: str, key: ApiKey) -> ClusterMembership:
    """Give the story a cluster of its own. Raises ResourceNotFound, Conflict."""
    story = _load_original(context, story_id)
    if cluster not in (story.cluster, story.id):
        raise ResourceNotFound(f"The story {story_id!r} is not in the cluster {cluster!r}, but in {story.cluster!r}")
    if story.cluster == story.id and _cluster_size(context, story.id, without_duplicates=True) > 1:
        raise Conflict(f"The cluster has its id from the story {story_id!r}; take the other stories out of it")
    return _move(context, story, story.id, key)


def _load_original(context: AppContext, story_id: str) -> Story:
    (story,) = context.index.get([story_id])
    if story is None:
        raise ResourceNotFound(f"There is no story {story_id!r}; it may have been taken down")
    if story.duplicate_of:
        raise Conflict(f"The story {story_id!r} is a duplicate of {story.duplicate_of!r}; move that one")
    return story


def _move(context: AppContext, story: Story, cluster: str, key: ApiKey) -> ClusterMembership:
    if story.event_id != cluster or not story.joined.startswith(MANUAL_PREFIX):
        corrector(context, key).move_story(story, cluster)
        log_write(key, f"story {story.id} into cluster {cluster}")
        context.cache.clear()
    (moved,) = context.index.get([story.id])
    if moved is None:
        raise ResourceNotFound(f"The story {story.id!r} has just been deleted")
    return ClusterMembership(moved.id, moved.event_id, sanitize(moved.joined))


def _cluster_size(context: AppContext, cluster: str, *, without_duplicates: bool = False) -> int:
    return context.index.search(Search(Exact("cluster", cluster), limit=0, deduplicated=without_duplicates)).total
