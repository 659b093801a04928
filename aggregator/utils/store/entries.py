"""A small versioned key-value store for everything that is neither a story nor a page: watches, API keys, leases."""

import json
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Protocol

from aggregator.errors import BadInput, IndexUnavailable

MAX_UPDATE_ATTEMPTS = 20
MAX_KEY_BYTES = 512
MAX_VALUE_BYTES = 64 << 10
ALERT_KIND = "alert"  # keys: NAME for the state of a watch, NAME/SLOT for a bulletin, digest:NAME:… for sent digests
READER_KIND = "reader"
MAX_READER_BYTES = 1 << 20  # all lists of a reader are one entry, so that a page needs one request for them


@dataclass(frozen=True, slots=True)
class StoreEntry:
    """A JSON object stored under a key.

    version: increases with every write of the key, even after a delete, so it can serve as a fencing token.
    """

    key: str
    value: Mapping[str, Any]
    version: int


class KeyValueStore(Protocol):
    """Entries are grouped by kind ("watch", "lease", ...). Every read sees all completed writes."""

    def entry_kinds(self) -> tuple[str, ...]:
        """Return the kinds that have at least one entry, sorted."""
        ...

    def list_entries(self, kind: str) -> tuple[StoreEntry, ...]:
        """Return all entries of a kind, sorted by key. On a server, this costs a refresh, unlike `get_entries`."""
        ...

    def get_entry(self, kind: str, key: str) -> StoreEntry | None:
        """Return the entry, or None if there is none."""
        ...

    def get_entries(self, kind: str, keys: Sequence[str]) -> dict[str, StoreEntry]:
        """Return the entries that exist, by key, in one request."""
        ...

    def put_entry(self, kind: str, key: str, value: Mapping[str, Any], version: int | None) -> StoreEntry | None:
        """Compare and swap: write the entry if it still has *version* (None: if it does not exist).

        Returns the new entry, or None on a conflict. Of several writers that pass the same version, exactly one
        succeeds. Raises BadInput for a key over 512 bytes or a value over 64 KiB (1 MiB for a reader).
        """
        ...

    def delete_entry(self, kind: str, key: str, version: int) -> bool:
        """Delete the entry if it still has *version*. Returns whether it was deleted."""
        ...


def is_valid_key(text: str) -> bool:
    """Return whether the text is 1 to MAX_KEY_BYTES bytes of UTF-8."""
    try:
        return 0 < len(text.encode()) <= MAX_KEY_BYTES
    except UnicodeEncodeError:
        return False


def serialize_value(kind: str, key: str, value: Mapping[str, Any]) -> str:
    """Return the value as JSON. Raises BadInput if the key or the value cannot be stored."""
    if not is_valid_key(key):
        raise BadInput(f"the {kind} key {key[:80]!r} must have 1 to {MAX_KEY_BYTES} bytes of UTF-8; choose another")
    try:
        text = json.dumps(dict(value), ensure_ascii=False, allow_nan=False, separators=(",", ":"))
        size_bytes = len(text.encode())
    except (ValueError, RecursionError) as error:  # ValueError: NaN, a lone surrogate or a circular reference
        raise BadInput(f"the {kind} {key!r} cannot be stored as JSON ({error}); correct its value") from None
    max_bytes = MAX_READER_BYTES if kind == READER_KIND else MAX_VALUE_BYTES
    if size_bytes > max_bytes:
        raise BadInput(f"the {kind} {key!r} has {size_bytes} bytes of JSON, more than {max_bytes}; make it shorter")
    return text


def read_entries(store: KeyValueStore, kind: str, keys: Iterable[str] | None) -> tuple[StoreEntry, ...]:
    """Return the entries with these keys, sorted by key. With None, return all, which makes a server refresh."""
    if keys is None:
        return store.list_entries(kind)
    entries = store.get_entries(kind, list(keys))
    return tuple(entries[key] for key in sorted(entries))


def update_entry(
    store: KeyValueStore, kind: str, key: str, edit: Callable[[StoreEntry | None], Mapping[str, Any] | None]
) -> StoreEntry | None:
    """Read, edit and write an entry, retrying on conflicts. Returns the entry as it is afterwards.

    edit: gets the current entry or None, and returns the new value, or None to change nothing. It may be called
    several times.
    """
    for current in _read_for_each_attempt(store, kind, key):
        value = edit(current)
        if value is None:
            break
        if updated := store.put_entry(kind, key, value, current.version if current else None):
            return updated
    return current


def remove_entry(store: KeyValueStore, kind: str, key: str) -> bool:
    """Delete an entry whatever its version is, retrying on conflicts. Returns False if there was none."""
    for current in _read_for_each_attempt(store, kind, key):
        if current is None or store.delete_entry(kind, key, current.version):
            break
    return current is not None


def _read_for_each_attempt(store: KeyValueStore, kind: str, key: str) -> Iterator[StoreEntry | None]:
    for _ in range(MAX_UPDATE_ATTEMPTS):
        yield store.get_entry(kind, key)
    raise IndexUnavailable(f"could not update the {kind} {key!r} because other processes keep changing it; try again")
