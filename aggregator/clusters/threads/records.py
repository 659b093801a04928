"""What the key-value store holds about threads: which have merged, and which events an editor has placed."""

from aggregator.utils.store.entries import KeyValueStore, is_valid_key, update_entry

MERGE_KIND = "thread_merge"  # by the id of the thread that ended
PIN_KIND = "thread_pin"  # by event id
MAX_MERGE_DEPTH = 50


def current_thread_id(store: KeyValueStore, thread: str) -> str:
    """The id that a thread has now. It differs from the given one if the thread has merged into another."""
    for _ in range(MAX_MERGE_DEPTH):
        entry = store.get_entry(MERGE_KIND, thread) if is_valid_key(thread) else None
        if entry is None:
            break
        thread = entry.value["into"]
    return thread


def record_merge(store: KeyValueStore, ended: str, into: str) -> None:
    """Make the id of a thread that has ended lead to the thread that took its events."""
    update_entry(store, MERGE_KIND, ended, lambda _: {"into": into})


def forget_merge(store: KeyValueStore, ended: str, into: str | None) -> None:
    """Give a thread its id back, if it was merged into that one."""
    entry = store.get_entry(MERGE_KIND, ended)
    if entry and entry.value["into"] == into:
        store.delete_entry(MERGE_KIND, ended, entry.version)


def record_pin(store: KeyValueStore, event: str, thread: str | None) -> None:
    """Keep an event in this thread, or with None out of all threads."""
    update_entry(store, PIN_KIND, event, lambda _: {"thread": thread})


def read_pins(store: KeyValueStore) -> dict[str, str | None]:
    """The thread that an editor chose, or None, by event id."""
    chosen = {entry.key: entry.value["thread"] for entry in store.list_entries(PIN_KIND)}
    return {event: thread and current_thread_id(store, thread) for event, thread in chosen.items()}
