"""Remembers that the index of stories was deleted on a server, while the page log was not.

Crawls take the pages in the page log for indexed, so only a replay of the archive brings their stories back.
"""

from datetime import datetime

from aggregator.clusters.dedupe.window_log import clear_changes
from aggregator.index.problem import IndexProblem
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

LOSS_NOTICED, LOSS_KEY = EntryTable[str].of_field("lost", "noticed"), "stories"  # a time in ISO 8601
STORIES_WERE_DELETED = "the index of stories was deleted"
LOSS_ADVICE = "run `aggregator replay --all` to restore the stories that the archive has"


def record_loss(store: KeyValueStore, now: datetime) -> None:
    """Note that the stories are gone. This also invalidates the window files, which still have them."""
    LOSS_NOTICED.put(store, LOSS_KEY, now.isoformat())
    clear_changes(store)


def find_loss(store: KeyValueStore) -> IndexProblem | None:
    """Describe the loss, or return None if there was none since the whole archive was last replayed."""
    stored_time = LOSS_NOTICED.get(store, LOSS_KEY)
    if stored_time is None:
        return None
    noticed = datetime.fromisoformat(stored_time)
    description = f"{STORIES_WERE_DELETED} before {noticed:%Y-%m-%d %H:%M:%S} UTC"
    return IndexProblem(f"{description}, and crawls don't bring its stories back", LOSS_ADVICE)


def clear_loss(store: KeyValueStore) -> None:
    """Note that the whole archive has been replayed."""
    if entry := LOSS_NOTICED.get_versioned(store, LOSS_KEY):
        LOSS_NOTICED.delete_if_unchanged(store, entry)
