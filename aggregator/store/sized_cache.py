"""A cache in memory whose size is limited in bytes."""

import gc
import sys
from collections import OrderedDict
from collections.abc import Hashable
from math import inf
from threading import Lock
from types import FunctionType, MethodType, ModuleType
from typing import Generic, TypeVar

V = TypeVar("V")
_CODE = (type, ModuleType, FunctionType, MethodType)  # these lead to everything else in the process


class SizedCache(Generic[V]):
    """Keeps values up to a total size, and evicts the least recently used first. Thread-safe."""

    def __init__(self, max_bytes: int, max_entries: float = inf) -> None:
        self.max_entries = max_entries
        self._max_bytes = max_bytes
        self._lock = Lock()
        self._entries: OrderedDict[Hashable, tuple[V, int]] = OrderedDict()
        self._size_bytes = 0

    def get(self, key: Hashable) -> V | None:
        """Return the value of a key, or None if it is not cached."""
        with self._lock:
            entry = self._entries.get(key)
            if entry is None:
                return None
            self._entries.move_to_end(key)
            return entry[0]

    def put(self, key: Hashable, value: V, size_bytes: int) -> None:
        """Replace the value of a key. A value that is larger than the whole cache is not kept."""
        with self._lock:
            self._remove(key)
            if size_bytes > self._max_bytes:
                return
            self._entries[key] = value, size_bytes
            self._size_bytes += size_bytes
            while self._size_bytes > self._max_bytes or len(self._entries) > self.max_entries:
                self._remove(next(iter(self._entries)))

    def clear(self) -> None:
        """Remove all values."""
        with self._lock:
            self._entries.clear()
            self._size_bytes = 0

    def _remove(self, key: Hashable) -> None:
        if entry := self._entries.pop(key, None):
            self._size_bytes -= entry[1]


def measure_bytes(value: object) -> int:
    """Return the memory that a value takes, with all the data that it refers to."""
    found: dict[int, object] = {}
    level = [value]
    while level:
        new = {id(part): part for part in level if id(part) not in found and not isinstance(part, _CODE)}
        found |= new
        level = gc.get_referents(*new.values())
    return sum(map(sys.getsizeof, found.values()))
