"""A story is reported once its identity and its event are settled. This holds for alerts and digests.

Identity: before a crawl stores what may be a known post at a new URL, it holds that story until it has merged the two.
Event: a new story looks like an event of its own, so it must be in the same place before and after a grouping.
"""

from collections.abc import Collection, Iterable
from datetime import UTC, datetime, timedelta

from aggregator.model import Story
from aggregator.store.entries import KeyValueStore, StoreEntry, update_entry

HELD_ENTRY = ("held", "stories")  # kind and key; the value has the end of each hold by story id, as a Unix time
MAX_HOLD = timedelta(hours=6)  # in case the crawl is killed, and no later one finishes its work
MAX_HELD = 1_200  # an entry holds 64 KiB
MAX_READS = 3  # a story that still moves after these waits for the next check or digest


def hold_stories(store: KeyValueStore, ids: Collection[str], duration: timedelta = MAX_HOLD) -> None:
    def edit(entry: StoreEntry | None) -> dict[str, int]:
        now = datetime.now(UTC)
        ends = {**(entry.value if entry else {}), **dict.fromkeys(ids, int((now + duration).timestamp()))}
        return dict([(id, end) for id, end in ends.items() if end > now.timestamp()][-MAX_HELD:])

    if ids:
        update_entry(store, *HELD_ENTRY, edit)


def release_stories(store: KeyValueStore, ids: Collection[str]) -> None:
    hold_stories(store, ids, timedelta())


def without_held(store: KeyValueStore, stories: Iterable[Story]) -> list[Story]:
    stories = list(stories)  # first, because a story is held before it is stored
    entry, now = store.get_entry(*HELD_ENTRY), datetime.now(UTC).timestamp()
    return [story for story in stories if not entry or entry.value.get(story.id, 0) <= now]


def placements(stories: Iterable[Story]) -> set[tuple[str, str, str | None]]:
    """What a grouping or a merge may change."""
    return {(story.id, story.event_id, story.duplicate_of) for story in stories}
