"""Groups, counts and reads the stories of events. The first tell the news, and the latest what became of it."""

from collections.abc import Collection, Iterable, Sequence
from functools import partial

from aggregator.index.base import Index, Search, ValueBucket
from aggregator.index.prefetch import prefetching
from aggregator.index.query.nodes import Exact, Node, Not, all_of, any_of, match_events
from aggregator.index.query.states import COPY
from aggregator.model import Story

FIRST_STORIES = 14
LATEST_STORIES = 6
MAX_EVENT_STORIES = FIRST_STORIES + LATEST_STORIES
NOT_WITHDRAWN = Not(any_of((Exact("is", "removed"), Exact("is", "retracted"))))


def find_events(index: Index, query: Node, ids: Collection[str]) -> Sequence[ValueBucket]:
    """Return those of these events that have a matching story."""
    if not ids:
        return ()
    in_events = match_events(sorted(ids))
    return index.top_values(all_of(query, in_events), "cluster", len(ids))


def read_ends(index: Index, query: Node, events: Sequence[ValueBucket]) -> dict[str, list[Story]]:
    """Return up to MAX_EVENT_STORIES matching stories by the id of their event, oldest first, without duplicates."""
    small, searches = [], []
    for event in events:
        in_event = Exact("cluster", event.value)
        if event.stories <= MAX_EVENT_STORIES:
            small.append(in_event)
        else:
            searches.append(Search(all_of(query, in_event), "oldest", FIRST_STORIES))
            searches.append(Search(all_of(query, in_event), "newest", LATEST_STORIES))
    stories = [*results for results in run_searches(index, searches)]
    if small:
        stories += index.scan(all_of(query, any_of(small), Not(Exact("is", COPY))))
    return group_by_event(in_order(stories))


def run_searches(index: Index, searches: Sequence[Search]) -> list[list[Story]]:
    """Return the stories of each search. A search server gets them all in one request."""
    readers = [partial(index.search, search) for search in searches]
    with prefetching(index, *readers):
        return [[hit.story for hit in read().hits] for read in readers]


def in_order(stories: Sequence[Story]) -> list[Story]:
    """Return each story that may be quoted once, oldest first."""
    by_id = {story.id: story for story in stories if not story.is_withdrawn}
    return sorted(by_id.values(), key=lambda story: (story.time, story.id))


def distinct_reports(stories: Iterable[Story]) -> list[Story]:
    """Return one story for each text, however many sites print it: the original, or else one of its copies."""
    originals_last = sorted(stories, key=lambda story: (not story.duplicate_of, story.id))
    return list({story.duplicate_of or story.id: story for story in originals_last}.values())


def count_outlets(stories: Iterable[Story]) -> int:
    """Count the outlets that have a report of their own, rather than a copy of another's."""
    return len({story.site for story in distinct_reports(stories)})


def group_by_event(stories: Iterable[Story]) -> dict[str, list[Story]]:
    """Group the stories by the id of their event, keeping their order."""
    events: dict[str, list[Story]] = {}
    for story in stories:
        events.setdefault(story.event_id, []).append(story)
    return events
