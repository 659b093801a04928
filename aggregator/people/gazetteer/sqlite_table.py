"""Read-only mappings in an SQLite file. A search needs ten of 80,000 names, and reads only those."""

import sqlite3
import weakref
from collections.abc import ItemsView, Iterator, Mapping, ValuesView
from functools import cached_property
from pathlib import Path
from threading import Lock
from typing import Any, cast
from urllib.parse import quote

import msgspec

PAGE_CACHE_KIB = 256  # SQLite's default is eight times that, which a table that is read only once would fill


def write_table(connection: sqlite3.Connection, name: str, table: Mapping[str, Any]) -> None:
    """Store a mapping for `SqliteTable`. Values are JSON; NULL stands for a value that equals its key."""
    rows = ((key, None if value == key else msgspec.json.encode(value)) for key, value in table.items())
    connection.execute(f"CREATE TABLE {name} (key TEXT NOT NULL, value BLOB)")
    connection.executemany(f"INSERT INTO {name} VALUES (?, ?)", rows)
    connection.execute(f"CREATE UNIQUE INDEX {name}_by_key ON {name} (key)")


class ReadOnlyDatabase:
    """An SQLite file that never changes. It takes no file locks, so threads and forked processes can share it."""

    def __init__(self, path: Path) -> None:
        uri = f"file:{quote(bytes(path.resolve()))}?immutable=1"  # `Path.as_uri` would import an HTTP client
        self._connection = sqlite3.connect(uri, uri=True, check_same_thread=False)
        self._lock = Lock()
        weakref.finalize(self, self._connection.close)
        self._connection.execute(f"PRAGMA cache_size = -{PAGE_CACHE_KIB}")

    def fetch_one(self, sql: str, *parameters: str) -> Any:
        """Run a query, and return its first row, or None if there is none."""
        with self._lock:
            return self._connection.execute(sql, parameters).fetchone()

    def fetch_all(self, sql: str) -> Iterator[Any]:
        """Run a query, and yield its rows. No other query runs until they are consumed."""
        with self._lock:
            yield from self._connection.execute(sql)


class SqliteTable[Value](Mapping[str, Value]):
    """A mapping that `write_table` stored. Iterating over it loads it into memory, in the original order."""

    def __init__(self, database: ReadOnlyDatabase, name: str, value_type: Any) -> None:
        self._database = database
        self._name = name
        self._decode = msgspec.json.Decoder(value_type).decode
        self._loaded: dict[str, Value] | None = None

    def to_dict(self) -> dict[str, Value]:
        """Return the whole table as a dict. It is read only once."""
        if self._loaded is None:
            rows = self._database.fetch_all(f"SELECT key, value FROM {self._name} ORDER BY rowid")
            self._loaded = {key: key if value is None else self._decode(value) for key, value in rows}
        return self._loaded

    def __getitem__(self, key: str) -> Value:
        if self._loaded is not None:
            return self._loaded[key]
        try:
            row = self._database.fetch_one(f"SELECT value FROM {self._name} WHERE key = ?", key)
        except UnicodeEncodeError:  # a lone surrogate, which no stored key has
            row = None
        if row is None:
            raise KeyError(key)
        value: Any = key if row[0] is None else self._decode(row[0])
        return cast(Value, value)

    def __iter__(self) -> Iterator[str]:
        return iter(self.to_dict())

    def __len__(self) -> int:
        return self._row_count

    @cached_property
    def _row_count(self) -> int:
        return int(self._database.fetch_one(f"SELECT coalesce(max(rowid), 0) FROM {self._name}")[0])

    def __reduce__(self) -> tuple[type[dict[str, Value]], tuple[dict[str, Value]]]:
        """Pickle as a dictionary, because the connection cannot be sent to another process."""
        return dict, (self.to_dict(),)

    def items(self) -> ItemsView[str, Value]:
        """Read all rows with one query."""
        return self.to_dict().items()

    def values(self) -> ValuesView[Value]:
        """Read all rows with one query."""
        return self.to_dict().values()


def in_memory[Value](table: Mapping[str, Value]) -> Mapping[str, Value]:
    """Return the table loaded into memory, for callers that look up every word of a text."""
    return table.to_dict() if isinstance(table, SqliteTable) else table
