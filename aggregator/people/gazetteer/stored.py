"""Tables that are looked up in their file: a search asks for ten of 80,000 names, and reads only those."""

import marshal
from bisect import bisect_left
from collections.abc import ItemsView, Iterator, KeysView, Mapping, ValuesView
from itertools import accumulate
from mmap import MADV_DONTNEED, mmap
from struct import pack
from sys import intern
from typing import Any, TypeVar
from zlib import crc32

PART = 64  # keys that are read at once
MOST_PARTS = 100  # that are kept in memory; to read one again takes 20 µs
NAME = 50  # characters of a text that may be a name
FORMAT = 4  # of `marshal`, which writes a name once that stands in a part twice
_PLACE = (1 << 32) - 1  # the bits of a sign that say where the part is

T = TypeVar("T")


class Stored(Mapping[str, T]):
    """A table as `stored` wrote it, in the same order."""

    def __init__(self, written: memoryview) -> None:
        keys, parts = written[:16].cast("Q")
        self._signs = written[16 : 16 + 8 * keys].cast("Q")
        self._places = written[16 + 8 * keys : 16 + 8 * (keys + parts)].cast("Q")
        self._parts = written[16 + 8 * (keys + parts) :]
        self._read: dict[int, dict[str, T]] = {}
        self._all: dict[str, T] | None = None

    def __reduce__(self) -> tuple[type[dict[str, T]], tuple[dict[str, T]]]:
        """Another process gets a dictionary."""
        return dict, (self.whole(),)

    def whole(self) -> dict[str, T]:
        """The same as a dictionary, which finds a key in a tenth of the time."""
        if self._all is None:
            found: dict[str, T] = {}
            for place in self._places:
                found.update(marshal.loads(self._parts[place:]))
            self._all, self._read = found, {}
            if isinstance(self._parts.obj, mmap):
                self._parts.obj.madvise(MADV_DONTNEED)  # else the file stays in memory, too
        return self._all

    def __getitem__(self, key: str) -> T:
        if self._all is not None:
            return self._all[key]
        sign = _sign(key)
        at = bisect_left(self._signs, sign)
        while at < len(self._signs) and self._signs[at] | _PLACE == sign | _PLACE:
            part = self._part(self._signs[at] & _PLACE)
            if key in part:
                return part[key]
            at += 1
        raise KeyError(key)

    def _part(self, place: int) -> dict[str, T]:
        part = self._read.get(place)
        if part is None:
            if len(self._read) >= MOST_PARTS:
                self._read = {}
            part = self._read[place] = marshal.loads(self._parts[place:])
        return part

    def __iter__(self) -> Iterator[str]:
        return iter(self.whole())

    def __len__(self) -> int:
        return len(self._signs)

    def keys(self) -> KeysView[str]:
        """As of a dictionary."""
        return self.whole().keys()

    def values(self) -> ValuesView[T]:
        """As of a dictionary."""
        return self.whole().values()

    def items(self) -> ItemsView[str, T]:
        """As of a dictionary."""
        return self.whole().items()


def stored(table: Mapping[str, Any], *, shares: bool = True) -> bytes:
    """A table for `Stored`. Its values are of types that `marshal` writes: texts, numbers, tuples and dictionaries.

    First come the numbers of keys and of parts, then a sign for each key, sorted: its hash and the place of its part.
    Then come the places of all parts, and the parts.

    shares: its names are kept once in memory with those of other tables. Python notes such names in a table of 7 MB,
    and a forked process that reads more of them gets a copy of that table.
    """
    items = [(intern(key), _shared(value)) if shares else (_own(key), value) for key, value in table.items()]
    parts = [dict(items[start : start + PART]) for start in range(0, len(items), PART)]
    written = [marshal.dumps(part, FORMAT) for part in parts]
    places = [*accumulate(map(len, written), initial=0)][: len(parts)]
    signs = sorted(_sign(key) | place for place, part in zip(places, parts, strict=True) for key in part)
    numbers = (len(signs), len(places), *signs, *places)
    return pack(f"{len(numbers)}Q", *numbers) + b"".join(written)


def _own(name: str) -> str:
    """The name as a new text, which is not one that Python keeps once."""
    return f"{name} "[:-1]


def _shared(value: Any) -> Any:
    """The value with names that Python keeps once in memory, also after it has read them: tables have the same ones."""
    if isinstance(value, str):
        return intern(value) if len(value) <= NAME else value
    if isinstance(value, tuple):
        return tuple(map(_shared, value))
    return {_shared(key): _shared(one) for key, one in value.items()} if isinstance(value, dict) else value


def plain(table: Mapping[str, T]) -> Mapping[str, T]:
    """A table as a dictionary."""
    return table.whole() if isinstance(table, Stored) else table


def _sign(key: str) -> int:
    return crc32(key.encode("utf-8", "surrogatepass")) << 32
