"""Keeps alerts and digests from reporting a story before its identity and its event are settled.

Identity: a story at a new URL may be a known post that has moved. The crawl holds such a story before it stores it, and
releases it when it has merged the moved posts. Alerts and digests leave out the stories that are held.

Event: a new story looks like an event of its own until it is grouped. So alerts and digests compare the `placements` of
their stories before and after a grouping, and read them again if one has moved.
"""

from collections.abc import Collection, Iterable, Mapping
from datetime import UTC, datetime, timedelta

from aggregator.model import Story
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

HOLDS, KEY = EntryTable[dict[str, int]]("held", dict, dict), "stories"  # by story id, the Unix time when its hold ends
MAX_HOLD = timedelta(hours=6)  # in case the crawl is killed, and no later one finishes its work
MAX_HELD = 1_200  # an entry holds 64 KiB
MAX_READS = 3  # a story that still moves after these waits for the next check or digest


def hold_stories(store: KeyValueStore, ids: Collection[str], duration: timedelta = MAX_HOLD) -> None:
    """Keep these stories from being reported until they are released, or *duration* has passed."""
    if ids:
        end = int((datetime.now(UTC) + duration).timestamp())
        HOLDS.update(store, KEY, lambda holds: _prune_holds(holds | dict.fromkeys(ids, end)), {})


def release_stories(store: KeyValueStore, ids: Collection[str]) -> None:
    """Let these stories be reported."""
    if ids:
        HOLDS.update(store, KEY, lambda holds: _prune_holds(holds, released=set(ids)), {})


def without_held(store: KeyValueStore, stories: Iterable[Story]) -> list[Story]:
    """Return the stories that are not held."""
    stories = list(stories)  # they are read before the holds, because a story is held before it is stored
    holds = HOLDS.get(store, KEY) or {}
    now = datetime.now(UTC).timestamp()
    return [story for story in stories if holds.get(story.id, 0) <= now]


def placements(stories: Iterable[Story]) -> set[tuple[str, str, str | None]]:
    """Return what a grouping or a merge may change: the id, the event and the original of each story."""
    return {(story.id, story.event_id, story.duplicate_of) for story in stories}


def _prune_holds(holds: Mapping[str, int], released: Collection[str] = ()) -> dict[str, int]:
    """Leave out the holds that have ended. Of the others, keep as many of the last ones as fit into the entry."""
    now = datetime.now(UTC).timestamp()
    current = [(id, end) for id, end in holds.items() if id not in released and end > now]
    return dict(current[-MAX_HELD:])
