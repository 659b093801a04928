"""Points in time for paging through search results.

New stories change all scores, so every page of a ranked search must see the index as the first page did. Opening a
point in time costs as much as a small search, so searches that start at almost the same time share one.
"""

import time
from collections.abc import Callable
from dataclasses import dataclass
from threading import Lock
from typing import ClassVar

from aggregator.index.elastic.server import ElasticServer

KEEP_ALIVE_S = 120  # after each page
SHARING_WINDOW_S = 0.2


@dataclass(slots=True)
class _PointInTime:
    """refresh_count: that of the pool when it was opened. users: the searches that may request another page."""

    id: str
    opened_s: float
    refresh_count: int
    users: int = 0


class PointInTimePool:
    """The reference-counted points in time of one index. Thread-safe. clock: returns seconds."""

    refresh_count: ClassVar[int] = 0  # explicit refreshes by this process, of any index

    def __init__(self, server: ElasticServer, index: str, clock: Callable[[], float] = time.monotonic) -> None:
        self._server = server
        self._index = index
        self._clock = clock
        self._lock = Lock()
        self._latest = _PointInTime("", 0.0, -1)
        self._in_use: dict[str, _PointInTime] = {}

    def acquire(self) -> str:
        """Return the id of a point in time that is at most SHARING_WINDOW_S old, and newer than our last refresh.

        Call `release` after the last page. Otherwise it expires after KEEP_ALIVE_S.
        """
        now_s = self._clock()
        refresh_count = PointInTimePool.refresh_count
        with self._lock:
            latest = self._latest
            is_fresh = latest.refresh_count == refresh_count and now_s - latest.opened_s < SHARING_WINDOW_S
            if latest.users and is_fresh:
                latest.users += 1
                return latest.id
        new = _PointInTime(self._server.open_point_in_time(self._index, KEEP_ALIVE_S), now_s, refresh_count, users=1)
        with self._lock:
            self._latest = new
            self._in_use = {pit.id: pit for pit in self._in_use.values() if now_s - pit.opened_s < KEEP_ALIVE_S}
            self._in_use[new.id] = new
        return new.id

    def release(self, pit_id: str) -> None:
        """Close the point in time, unless other searches still use it."""
        with self._lock:
            pit = self._in_use.get(pit_id)
            if pit is None:  # it belongs to another process, which may have more users
                return
            pit.users -= 1
            if pit.users:
                return
            del self._in_use[pit_id]
        self._server.close_point_in_time(pit_id)
