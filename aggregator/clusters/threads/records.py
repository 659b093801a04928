"""What the key-value store holds about threads: which have merged, and which events an editor has placed."""

from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

MERGES = EntryTable[str].of_field("thread_merge", "into")  # leads from a thread that ended to its successor
PINS = EntryTable[str | None].of_field("thread_pin", "thread")  # by event id; None keeps it out of all threads
MAX_MERGE_DEPTH = 50


def current_thread_id(store: KeyValueStore, thread: str) -> str:
    """Return the id that a thread has now. It differs from the given one if the thread has merged into another."""
    for _ in range(MAX_MERGE_DEPTH):
        into = MERGES.get(store, thread)
        if into is None:
            break
        thread = into
    return thread


def forget_merge(store: KeyValueStore, ended: str, into: str | None) -> None:
    """Give a thread its id back, if it was merged into that one."""
    entry = MERGES.get_versioned(store, ended)
    if entry and entry.record == into:
        MERGES.delete_if_unchanged(store, entry)


def read_pins(store: KeyValueStore) -> dict[str, str | None]:
    """Return the thread that an editor chose for each event, by event id. None means no thread."""
    return {event: thread and current_thread_id(store, thread) for event, thread in PINS.read(store).items()}
