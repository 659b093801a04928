"""An editor's corrections of threads. Automatic grouping never undoes them."""

from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager

from aggregator.clusters.dedupe.clusterer import hold_lease
from aggregator.clusters.threads.grouper import new_thread_id
from aggregator.clusters.threads.records import MERGES, PINS, current_thread_id, forget_merge
from aggregator.errors import BadInput
from aggregator.index.base import Index, Search
from aggregator.index.query.nodes import Exact
from aggregator.index.query.visibility import including_hidden

NEW = "new"  # instead of the id of a thread


def move_event(index: Index, event: str, thread: str | None) -> str | None:
    """Put an event into a thread, into a NEW one, or with None into none. Returns the id of its thread.

    Raises BadInput if the event or the thread does not exist.
    """
    with _exclusive(index):
        stories = _story_ids(index, Exact("cluster", event))
        if not stories:
            raise BadInput(f"There is no event {event!r}; `aggregator threads show THREAD` lists the ids of events")
        if thread == NEW:
            thread = current_thread_id(index, new_thread_id(event))
        elif thread is not None:
            thread = existing_thread(index, thread)
        PINS.put(index, event, thread)
        index.set_threads(dict.fromkeys(stories, thread))
    return thread


def merge_threads(index: Index, thread: str, into: str) -> str:
    """Move all events of a thread into another, and return the id of that one. The old id then leads there.

    Raises BadInput if a thread does not exist.
    """
    with _exclusive(index):
        thread, into = existing_thread(index, thread), existing_thread(index, into)
        if thread != into:
            index.set_threads(dict.fromkeys(_story_ids(index, Exact("thread", thread)), into))
            MERGES.put(index, thread, into)
    return into


def move_back(
    index: Index, events: Sequence[str], before: str | None, after: str | None, unpinned: Collection[str] = ()
) -> None:
    """Undo `move_event` or `merge_threads`. The events then stay in the thread *before*, or in none.

    unpinned: those that no editor had placed before. Automatic grouping may move them again.
    """
    with _exclusive(index):
        if before:
            forget_merge(index, before, after)
        thread = before and current_thread_id(index, before)
        for event in events:
            if event not in unpinned:
                PINS.put(index, event, thread)
            else:
                PINS.delete(index, event)
            index.set_threads(dict.fromkeys(_story_ids(index, Exact("cluster", event)), thread))


@contextmanager
def _exclusive(index: Index) -> Iterator[None]:
    """Keep crawls from grouping stories meanwhile, and make the correction searchable afterwards."""
    index.refresh()
    with hold_lease(index):
        yield
    index.refresh()


def existing_thread(index: Index, thread: str) -> str:
    """Return the current id of a thread, following merges. Raises BadInput if there is no such thread."""
    current = current_thread_id(index, thread)
    if not index.search(Search(Exact("thread", current), limit=0, deduplicated=False)).total:
        raise BadInput(f"There is no thread {thread!r}; `aggregator threads list` shows the ids of threads")
    return current


def _story_ids(index: Index, query: Exact) -> list[str]:
    return [fields["id"] for fields in index.scan_fields(including_hidden(query), ("id",))]
