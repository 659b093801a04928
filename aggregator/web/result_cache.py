"""An in-memory cache for results that are slow to compute.

Any write of a story expires the cached events, cards and digests. Trends, suggestions, the options of the filters and
the preview of the digest may be stale for some minutes. A takedown, a correction, or a digest that an editor sends
empties the whole cache of every server.
"""

import threading
import time
from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from math import inf
from typing import NamedTuple, cast
from weakref import WeakValueDictionary

from aggregator.utils.sized_cache import SizedCache, measure_bytes

MAX_ENTRIES = 512  # the least recently used entry is evicted first
MAX_BYTES = 12_000_000
MAX_WAIT_S = 10.0  # for another thread's result; after that, a thread computes the value itself


class _CacheEntry(NamedTuple):
    """A cached value. version: that of the cache when the request began that computed the value."""

    created: float
    version: int
    value: object


@dataclass(slots=True)
class CacheUse:
    """What one request takes from a cache.

    version: that of the cache when the request began. expires_s: when the first of the values that it has used expires.
    check: if the request has not asked the index what has changed, this does so. It takes `allow_stale`.
    own_values: what such a request has already got. It may use these again without a check.
    """

    cache: ResultCache
    version: int
    expires_s: float = inf
    check: Callable[[bool], None] | None = None
    own_values: dict[Hashable, object] = field(default_factory=dict)


_current_use: ContextVar[CacheUse | None] = ContextVar("current_use", default=None)


class ResultCache:
    """Entries expire after a time, and when the index changes.

    The cache is thread-safe. If several threads miss the same value, one computes it and the others wait for it.
    """

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._lock = threading.RLock()
        self._entries = SizedCache[_CacheEntry](MAX_BYTES, MAX_ENTRIES)
        self._key_locks: WeakValueDictionary[Hashable, threading.RLock] = WeakValueDictionary()
        self._index_state = ""
        self._generation = 0
        self._version = 0  # grows whenever the index changes or the cache is cleared
        self._cleared_version = 0

    def clear(self) -> None:
        """Remove all entries, and reject those that are being computed."""
        with self._lock:
            self._version += 1
            self._cleared_version = self._version
            self._entries.clear()

    def set_index_state(self, state: str) -> None:
        """Expire the entries that were computed in another state of the index."""
        with self._lock:
            if state != self._index_state:
                self._index_state = state
                self._version += 1

    def set_generation(self, generation: int) -> None:
        """Remove all entries when this number changes, even those that may be stale."""
        with self._lock:
            if generation != self._generation:
                self._generation = generation
                self.clear()

    def begin_request(self, check: Callable[[bool], None] | None = None) -> CacheUse:
        """Treat all values that the current task or thread computes from now on as being of this moment.

        A request may read stories before a change, and cache something about them after it. check: see `CacheUse`.
        """
        use = CacheUse(self, self._version, check=check)
        _current_use.set(use)
        return use

    def current_use(self) -> CacheUse:
        """Return what the current request has used. Outside a request, each call stands by itself."""
        use = _current_use.get()
        return use if use and use.cache is self else CacheUse(self, self._version)

    def is_current(self, use: CacheUse) -> bool:
        """Return whether none of the values that a request has used has expired since."""
        return use.cache is self and use.version == self._version and self._clock() < use.expires_s

    def get_or_set[T](self, key: Hashable, ttl_s: float, compute: Callable[[], T], *, allow_stale: bool = False) -> T:
        """Return the cached value for a key, or else compute it, cache it and return it.

        allow_stale: keep the value for `ttl_s` even if the index changes.
        """
        use = self.current_use()
        if key in use.own_values:
            return cast(T, use.own_values[key])
        entry = self._find_entry(key, ttl_s, use, allow_stale)
        if entry is None:
            with self._take_turn(key):
                entry = self._find_entry(key, ttl_s, use, allow_stale) or self._add(key, compute(), use.version)
        use.expires_s = min(use.expires_s, entry.created + ttl_s)
        if use.check:
            use.own_values[key] = entry.value
        return cast(T, entry.value)

    def _find_entry(self, key: Hashable, ttl_s: float, use: CacheUse, allow_stale: bool) -> _CacheEntry | None:
        """Return the entry if this request may use it. A postponed check is made only if there is one."""
        entry = self._get_valid_entry(key, ttl_s, 0 if allow_stale else use.version)
        if entry is None or use.check is None:
            return entry
        use.check(allow_stale)
        return self._get_valid_entry(key, ttl_s, 0 if allow_stale else self._version)

    def _get_valid_entry(self, key: Hashable, ttl_s: float, min_version: int) -> _CacheEntry | None:
        entry = self._entries.get(key)
        if entry and entry.version >= min_version and self._clock() - entry.created < ttl_s:
            return entry
        return None

    def _add(self, key: Hashable, value: object, version: int) -> _CacheEntry:
        """Return an entry for a value. It is stored, unless the cache has been cleared since its request began."""
        entry = _CacheEntry(self._clock(), version, value)
        size_bytes = measure_bytes((key, value))
        with self._lock:
            if version >= self._cleared_version:
                self._entries.put(key, entry, size_bytes)
        return entry

    @contextmanager
    def _take_turn(self, key: Hashable) -> Iterator[None]:
        """Wait until no other thread computes the value of this key, but for no longer than MAX_WAIT_S."""
        with self._lock:
            key_lock = self._key_locks.setdefault(key, threading.RLock())
        is_acquired = key_lock.acquire(timeout=MAX_WAIT_S)
        if not is_acquired:
            with self._lock:
                self._key_locks.pop(key, None)  # its holder may hang, so later threads get a new lock
        try:
            yield
        finally:
            if is_acquired:
                key_lock.release()
