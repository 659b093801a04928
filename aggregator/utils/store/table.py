"""Gives the entries of one kind in the key-value store a type."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from functools import partial
from operator import itemgetter
from typing import Any, NoReturn, Self

from aggregator.serialization import from_dict, to_dict
from aggregator.utils.store.entries import KeyValueStore, StoreEntry, read_entries, remove_entry, update_entry


@dataclass(frozen=True, slots=True)
class VersionedRecord[T]:
    """A record as it was read, for a write that must fail if another process has changed it since.

    raw: its entry in the store. Only `record` decodes it, so a damaged entry can be listed and deleted.
    """

    raw: StoreEntry
    decode: Callable[[Mapping[str, Any]], T] = field(compare=False, repr=False)

    @property
    def key(self) -> str:
        return self.raw.key

    @property
    def version(self) -> int:
        return self.raw.version

    @property
    def record(self) -> T:
        """The record, which is decoded at each use."""
        return self.decode(self.raw.value)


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

    @classmethod
    def of_json(cls, kind: str) -> Self:
        """Make a table whose records are the JSON objects, as a TypedDict describes them. They are not validated."""
        return cls(kind, _unchanged, _unchanged)

    @classmethod
    def read_only(cls, kind: str, decode: Callable[[Mapping[str, Any]], T]) -> Self:
        """Make a table that reads a part of another table's entries. Writing, which would lose the rest, raises."""
        return cls(kind, decode, _refuse_writing)

    def has(self, store: KeyValueStore, key: str) -> bool:
        """Return whether the key has a record, even a damaged one."""
        return store.get_entry(self.kind, key) is not None

    def get(self, store: KeyValueStore, key: str) -> T | None:
        entry = store.get_entry(self.kind, key)
        return self.decode(entry.value) if entry else None

    def read(self, store: KeyValueStore, keys: Iterable[str] | None = None) -> dict[str, T]:
        """Return the records with these keys, sorted by key. With None, return all, which makes a server refresh."""
        return {entry.key: self.decode(entry.value) for entry in read_entries(store, self.kind, keys)}

    def list_keys(self, store: KeyValueStore, keys: Iterable[str] | None = None) -> list[str]:
        """Return the keys that `read` would, without decoding their records."""
        return [entry.key for entry in read_entries(store, self.kind, keys)]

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

        Fields that T doesn't have are lost, unless `encode` restores them. `update_fields` keeps them.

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

    def update_or_create(self, store: KeyValueStore, key: str, edit: Callable[[T | None], T | None]) -> T | None:
        """Do what `update` does, but give *edit* None if the key has no record."""

        def edit_entry(entry: StoreEntry | None) -> Mapping[str, Any] | None:
            changed = edit(self.decode(entry.value) if entry else None)
            return None if changed is None else self.encode(changed)

        entry = update_entry(store, self.kind, key, edit_entry)
        return self.decode(entry.value) if entry else None

    def update_fields(self, store: KeyValueStore, key: str, edit: Callable[[T], Mapping[str, object]]) -> None:
        """Set fields of an existing entry to the JSON values that *edit* returns for its record. Keep all others."""

        def edit_entry(entry: StoreEntry | None) -> Mapping[str, Any] | None:
            return {**entry.value, **edit(self.decode(entry.value))} if entry else None

        update_entry(store, self.kind, key, edit_entry)

    def set_fields(self, store: KeyValueStore, key: str, **values: object) -> bool:
        """Set fields of an entry to JSON values, and keep all others. Return False if there is no such entry."""
        entry = update_entry(store, self.kind, key, lambda entry: {**entry.value, **values} if entry else None)
        return entry is not None

    def delete(self, store: KeyValueStore, key: str) -> bool:
        """Delete a record, even if it is damaged or another process is writing it. Return False if there was none."""
        return remove_entry(store, self.kind, key)

    def get_versioned(self, store: KeyValueStore, key: str) -> VersionedRecord[T] | None:
        """Return a record with its version, or None if the key has none."""
        entry = store.get_entry(self.kind, key)
        return VersionedRecord(entry, self.decode) if entry else None

    def read_versioned(self, store: KeyValueStore, keys: Iterable[str] | None = None) -> list[VersionedRecord[T]]:
        """Return the records that `read` would, with their versions."""
        return [VersionedRecord(entry, self.decode) for entry in read_entries(store, self.kind, keys)]

    def put_if_unchanged(
        self, store: KeyValueStore, key: str, record: T, previous: VersionedRecord[T] | None
    ) -> VersionedRecord[T] | None:
        """Store a record in place of *previous*, and return it. Return None if another process has written first.

        previous: None if the key had no record.
        """
        entry = store.put_entry(self.kind, key, self.encode(record), previous.version if previous else None)
        return VersionedRecord(entry, self.decode) if entry else None

    def set_fields_if_unchanged(self, store: KeyValueStore, previous: VersionedRecord[T], **values: object) -> None:
        """Do what `set_fields` does, unless another process has changed the record since it was read."""
        store.put_entry(self.kind, previous.key, {**previous.raw.value, **values}, previous.version)

    def delete_if_unchanged(self, store: KeyValueStore, previous: VersionedRecord[T]) -> bool:
        """Delete a record unless another process has changed it since it was read. Return whether it was deleted."""
        return store.delete_entry(self.kind, previous.key, previous.version)


def _unchanged(value: Any) -> Any:
    return value


def _refuse_writing(record: object) -> NoReturn:
    raise TypeError(f"a {type(record).__name__} is only a part of its entry; write with the table of the whole entry")
