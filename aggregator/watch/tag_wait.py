"""Holds the digest or the report of a watch back until the stored stories have the tags of its people."""

import logging
from collections.abc import Callable, Collection
from datetime import datetime, timedelta

from aggregator.digest.sending.tag_warning import TagState
from aggregator.errors import AggregatorError
from aggregator.index import Index
from aggregator.index.query.nodes import Node
from aggregator.watch.query.scope import people_in_query
from aggregator.watch.store import TAG_WAITS

log = logging.getLogger(__name__)
MAX_WAIT = timedelta(minutes=30)

FinishTags = Callable[[Collection[str]], TagState]  # works for a limited time on the tags of the people with these ids


class TagsPending(AggregatorError):
    """A message is not sent yet, because stories about its people may still be found."""


def wait_for_tags(index: Index, finish_tags: FinishTags | None, watch: str, query: Node, now: datetime) -> TagState:
    """Finish the tags of the people in a watch's query, and return their state, which is never "pending".

    Raises TagsPending instead, until MAX_WAIT after the first call that did so.
    """
    people = set(people_in_query(query))
    if finish_tags is None or not people:
        return "current"
    state = finish_tags(people)
    entry = TAG_WAITS.get_versioned(index, watch)
    if state in ("current", "updated"):
        if entry is None:
            return state
        TAG_WAITS.delete_if_unchanged(index, entry)
        return "updated"
    if state == "pending":
        if entry is None:
            TAG_WAITS.add(index, watch, now.isoformat())
        since = datetime.fromisoformat(entry.record) if entry else now
        if abs(now - since) < MAX_WAIT:  # a wrong clock may have put it into the future
            raise TagsPending("stored stories are still being tagged with its people, so a later run sends it")
    log.warning("the message of %s may lack stories, as their tags are not finished; run `aggregator job retag`", watch)
    return "incomplete"
