"""Holds snapshots of the full-text index for paging through search results."""

import time
from collections import OrderedDict
from collections.abc import Callable
from threading import Lock

from aggregator.index.embedded.fulltext import FulltextSnapshot

KEEP_ALIVE_S = 120.0  # after each page, like a point in time on Elasticsearch
MAX_SNAPSHOTS = 20  # each one keeps its segments on disk, even after they were merged


class SnapshotCache:
    """Snapshots by id, with expiry. Thread-safe. clock: returns seconds."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._lock = Lock()
        self._entries: OrderedDict[str, tuple[float, FulltextSnapshot]] = OrderedDict()  # in order of expiry

    def keep(self, snapshot: FulltextSnapshot) -> None:
        """Hold the snapshot for another KEEP_ALIVE_S."""
        with self._lock:
            self._entries[snapshot.id] = self._clock() + KEEP_ALIVE_S, snapshot
            self._entries.move_to_end(snapshot.id)
            self._evict()

    def get(self, id: str) -> FulltextSnapshot | None:
        """Returns None if the snapshot has expired or was evicted."""
        with self._lock:
            self._evict()
            entry = self._entries.get(id)
        return entry[1] if entry else None

    def _evict(self) -> None:
        now_s = self._clock()
        while self._entries:
            expires_s, _ = next(iter(self._entries.values()))
            if expires_s > now_s and len(self._entries) <= MAX_SNAPSHOTS:
                return
            self._entries.popitem(last=False)
