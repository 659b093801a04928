"""Lists the stories whose grouping or labels changed last, so that the window file of each machine can catch up.

Each change has a random token. A file whose last token is not in the log is too old, or belongs to other data.
"""

import json
from collections.abc import Iterable
from itertools import accumulate
from secrets import token_hex

from aggregator.query.analysis import replace_surrogates
from aggregator.store.entries import MAX_VALUE_BYTES, KeyValueStore, StoreEntry, update_entry

KIND = "desk"  # and key of the entry
MAX_BYTES = MAX_VALUE_BYTES - 100  # about 1,500 ids

Changes = dict[str, list[str]]  # the ids of stories by token, oldest first


def record_change(store: KeyValueStore, ids: Iterable[str]) -> Changes:
    """Append a change. Returns the log as it is before the oldest changes are dropped."""
    token, story_ids = token_hex(6), sorted(map(replace_surrogates, ids))
    changes: Changes = {}

    def append(entry: StoreEntry | None) -> Changes | None:
        nonlocal changes
        if not entry or not entry.value:  # then no file is valid
            return None
        changes = {**entry.value, token: story_ids}
        sizes = accumulate(len(json.dumps(change)) for change in reversed(changes.items()))
        excess = sum(size > MAX_BYTES for size in sizes)
        return dict(list(changes.items())[excess:]) or {token: []}  # nobody needs the ids of the oldest change

    update_entry(store, KIND, KIND, append)
    return changes


def read_changes(store: KeyValueStore) -> Changes:
    """Starts a log if there is none."""
    entry = update_entry(store, KIND, KIND, lambda entry: None if entry and entry.value else {token_hex(6): []})
    return dict(entry.value) if entry else {}


def clear_changes(store: KeyValueStore) -> None:
    """Make every window file invalid."""
    update_entry(store, KIND, KIND, lambda entry: {} if entry and entry.value else None)
