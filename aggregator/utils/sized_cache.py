"""A cache in memory whose size is limited in bytes."""

import gc
import sys
from collections.abc import Hashable
from math import inf
from operator import itemgetter
from threading import Lock
from types import FunctionType, MethodType, ModuleType

from cachetools import LRUCache

_CODE = (type, ModuleType, FunctionType, MethodType)  # these lead to everything else in the process


class SizedCache[V]:
    """Keeps values up to a total size, and evicts the least recently used first. Thread-safe."""

    def __init__(self, max_bytes: int, max_entries: float = inf) -> None:
        self.max_entries = max_entries
        self._lock = Lock()
        self._entries = LRUCache[Hashable, tuple[V, float]](max_bytes, getsizeof=itemgetter(1))

    def get(self, key: Hashable) -> V | None:
        """Return the value of a key, or None if it is not cached."""
        with self._lock:
            entry = self._entries.get(key)
        return entry[0] if entry else None

    def put(self, key: Hashable, value: V, size_bytes: int) -> None:
        """Replace the value of a key. A value that is larger than the whole cache is not kept."""
        weight = max(size_bytes, self._entries.maxsize // self.max_entries)  # this also limits the number of entries
        with self._lock:
            self._entries.pop(key, None)
            if weight <= self._entries.maxsize:
                self._entries[key] = value, weight

    def clear(self) -> None:
        """Remove all values."""
        with self._lock:
            self._entries.clear()


def measure_bytes(value: object) -> int:
    """Return the memory that a value takes, with all the data that it refers to."""
    found: dict[int, object] = {}
    level = [value]
    while level:
        new = {id(part): part for part in level if id(part) not in found and not isinstance(part, _CODE)}
        found |= new
        level = gc.get_referents(*new.values())
    return sum(map(sys.getsizeof, found.values()))
