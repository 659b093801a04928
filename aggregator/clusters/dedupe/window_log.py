"""Lists the stories whose grouping or labels changed last, so that the window file of each machine can catch up.

Each change has a random token. A file whose last token is not in the log is too old, or belongs to other data.
"""

import json
from collections.abc import Iterable
from secrets import token_hex

from aggregator.utils.printable import replace_surrogates
from aggregator.utils.store.entries import MAX_VALUE_BYTES, KeyValueStore
from aggregator.utils.store.table import EntryTable

KIND = "desk"  # both the kind and the key of the log's entry in the key-value store
MAX_BYTES = MAX_VALUE_BYTES - 100  # about 1,500 ids

Changes = dict[str, list[str]]  # the ids of stories by token, oldest first
WINDOW_LOG = EntryTable[Changes](KIND, dict, dict)


def record_change(store: KeyValueStore, ids: Iterable[str]) -> Changes:
    """Append a change of these stories to the log, and return the log as it is before its oldest changes are dropped.

    If there is no log, nothing is recorded, because then no window file is valid anyway.
    """
    token = token_hex(6)
    story_ids = sorted(map(replace_surrogates, ids))
    changes: Changes = {}

    def append(stored: Changes) -> Changes | None:
        nonlocal changes
        if not stored:
            return None
        changes = {**stored, token: story_ids}
        # If this change alone is too big, its token is enough. No file reads the ids of the log's oldest change.
        return _newest_that_fit(changes) or {token: []}

    WINDOW_LOG.update(store, KIND, append)
    return changes


def _newest_that_fit(changes: Changes) -> Changes:
    """Return the newest changes that together take at most MAX_BYTES, oldest first."""
    newest_first = []
    size_bytes = 0
    for change in reversed(changes.items()):
        size_bytes += len(json.dumps(change))
        if size_bytes > MAX_BYTES:
            break
        newest_first.append(change)
    return dict(reversed(newest_first))


def read_changes(store: KeyValueStore) -> Changes:
    """Return the log. If there is none, start one with an empty change."""
    return WINDOW_LOG.update(store, KIND, lambda stored: None if stored else {token_hex(6): []}, {}) or {}


def clear_changes(store: KeyValueStore) -> None:
    """Empty the log of changed stories, which makes every window file invalid."""
    WINDOW_LOG.update(store, KIND, lambda stored: {} if stored else None)
