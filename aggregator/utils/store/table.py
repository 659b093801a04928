"""Gives the entries of one kind in the key-value store a type."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import partial
from operator import itemgetter
from typing import Any, Self

from aggregator.serialization import from_dict, to_dict
from aggregator.utils.store.entries import KeyValueStore, StoreEntry, read_entries, remove_entry, update_entry


@dataclass(frozen=True)
class EntryTable[T]:
    """The entries of one kind, as records of the type T. Reading an entry that `decode` rejects raises its error."""

    kind: str
    decode: Callable[[Mapping[str, Any]], T]
    encode: Callable[[T], Mapping[str, Any]] = to_dict

    @classmethod
    def of_dataclass(cls, kind: str, record_type: type[T]) -> Self:
        """Make a table of dataclasses. A field that an entry lacks gets its default, and an unknown one is ignored."""
        return cls(kind, partial(from_dict, record_type))

    @classmethod
    def of_field(cls, kind: str, name: str) -> Self:
        """Make a table whose entries have one field. Its JSON value is the record, and is not validated."""
        return cls(kind, itemgetter(name), lambda record: {name: record})

    def get(self, store: KeyValueStore, key: str) -> T | None:
        entry = store.get_entry(self.kind, key)
        return self.decode(entry.value) if entry else None

    def read(self, store: KeyValueStore, keys: Iterable[str] | None = None) -> dict[str, T]:
        """Return the records with these keys, sorted by key. With None, return all, which makes a server refresh."""
        return {entry.key: self.decode(entry.value) for entry in read_entries(store, self.kind, keys)}

    def add(self, store: KeyValueStore, key: str, record: T) -> bool:
        """Store a record unless the key has one. Return whether it was stored."""
        return store.put_entry(self.kind, key, self.encode(record), None) is not None

    def put(self, store: KeyValueStore, key: str, record: T) -> None:
        """Store a record in place of whatever the key has, even if that is damaged."""
        update_entry(store, self.kind, key, lambda _: self.encode(record))

    def update(
        self, store: KeyValueStore, key: str, edit: Callable[[T], T | None], default: T | None = None
    ) -> T | None:
        """Change a record atomically, and return it as it is stored afterwards.

        edit: returns the new record, or None to write nothing. After a conflict, it is called again.
        default: what *edit* gets if the key has no record. Without a default, none is created.
        """

        def edit_entry(entry: StoreEntry | None) -> Mapping[str, Any] | None:
            if entry:
                changed = edit(self.decode(entry.value))
            elif default is not None:
                changed = edit(default)
            else:
                return None
            return None if changed is None else self.encode(changed)

        entry = update_entry(store, self.kind, key, edit_entry)
        return self.decode(entry.value) if entry else None

    def set_fields(self, store: KeyValueStore, key: str, **values: object) -> None:
        """Set fields of an existing entry to JSON values. Unlike `update`, this keeps fields that T doesn't have."""
        update_entry(store, self.kind, key, lambda entry: {**entry.value, **values} if entry else None)

    def delete(self, store: KeyValueStore, key: str) -> None:
        """Delete a record, even if it is damaged or another process is writing it."""
        remove_entry(store, self.kind, key)
