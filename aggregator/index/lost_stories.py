"""Remembers that the index of stories was deleted on a server, while the page log was not.

Crawls take the pages in the page log for indexed, so only a replay of the archive brings their stories back.
"""

from datetime import datetime

from aggregator.clusters.dedupe.window_log import clear_changes
from aggregator.index.problem import IndexProblem
from aggregator.utils.store.entries import KeyValueStore, update_entry

LOSS_ENTRY = ("lost", "stories")  # kind and key
STORIES_WERE_DELETED = "the index of stories was deleted"
LOSS_ADVICE = "run `aggregator replay --all` to restore the stories that the archive has"


def record_loss(store: KeyValueStore, now: datetime) -> None:
    """Note that the stories are gone. This also invalidates the window files, which still have them."""
    update_entry(store, *LOSS_ENTRY, lambda _: {"noticed": now.isoformat()})
    clear_changes(store)


def find_loss(store: KeyValueStore) -> IndexProblem | None:
    """Describe the loss, or return None if there was none since the whole archive was last replayed."""
    entry = store.get_entry(*LOSS_ENTRY)
    if entry is None:
        return None
    noticed = datetime.fromisoformat(entry.value["noticed"])
    description = f"{STORIES_WERE_DELETED} before {noticed:%Y-%m-%d %H:%M:%S} UTC"
    return IndexProblem(f"{description}, and crawls don't bring its stories back", LOSS_ADVICE)


def clear_loss(store: KeyValueStore) -> None:
    """Note that the whole archive has been replayed."""
    if entry := store.get_entry(*LOSS_ENTRY):
        store.delete_entry(*LOSS_ENTRY, entry.version)
