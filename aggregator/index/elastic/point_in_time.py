"""Points in time for paging through search results.

New stories change all scores, so every page of a ranked search must see the index as the first page did. Opening a
point in time costs as much as a small search, so searches that start at almost the same time share one.
"""

import time
from collections.abc import Callable
from dataclasses import dataclass
from math import inf
from threading import Lock
from typing import Any, ClassVar

from aggregator.index.elastic.server import ElasticServer
from aggregator.index.prefetch import end_plan

KEEP_ALIVE_S = 120  # after each page
SHARING_WINDOW_S = 0.2


@dataclass(slots=True)
class _PointInTime:
    """refresh_count: that of the pool when it was opened. users: the searches that may request another page.

    is_optional: all of them can continue on the live index.
    """

    id: str
    opened_s: float
    refresh_count: int
    users: int = 0
    is_optional: bool = False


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
        self._outdated_until_s = -inf
        self._last_opening_s = -inf

    def acquire(self, *, is_optional: bool = False) -> str:
        """Return the id of a point in time that is at most SHARING_WINDOW_S old, and newer than our last refresh.

        Call `release` after the last page. Otherwise it expires after KEEP_ALIVE_S. is_optional: the caller can do
        without it, so it may be closed earlier on a server that allows only a few.
        """
        end_plan()  # a search in a point in time is never prefetched
        now_s = self._clock()
        refresh_count = PointInTimePool.refresh_count
        with self._lock:
            latest = self._latest
            if self.can_share():
                latest.users += 1
                latest.is_optional &= is_optional
                return latest.id
            self._last_opening_s = self._clock()
        pit_id = self._server.open_point_in_time(self._index, KEEP_ALIVE_S)
        new = _PointInTime(pit_id, now_s, refresh_count, users=1, is_optional=is_optional)
        with self._lock:
            self._latest = new
            self._in_use = {pit.id: pit for pit in self._in_use.values() if now_s - pit.opened_s < KEEP_ALIVE_S}
            self._in_use[new.id] = new
        self._close_surplus()
        return new.id

    def can_share(self) -> bool:
        """Return whether `acquire` would now return a point in time that is already open."""
        latest = self._latest
        is_recent = self._clock() - latest.opened_s < SHARING_WINDOW_S
        is_current = latest.opened_s > self._outdated_until_s and latest.refresh_count == PointInTimePool.refresh_count
        return latest.users > 0 and is_recent and is_current

    def is_idle(self) -> bool:
        """Return whether the last point in time was opened too long ago to be shared.

        No later search can then get a point in time from before now, not even one that is still being opened.
        """
        return self._clock() - self._last_opening_s >= SHARING_WINDOW_S

    def stop_sharing(self) -> None:
        """Give no further search a point in time that was opened before now."""
        self._outdated_until_s = self._clock()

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

    def _close_surplus(self) -> None:
        """Close the oldest optional points in time if there are more than the server's limit for them.

        Most readers never ask for a second page, so on a busy site their points in time would reach the limit.
        """
        limit = self._server.max_optional_points_in_time
        if limit is None:
            return
        with self._lock:
            surplus = [pit.id for pit in self._in_use.values() if pit.is_optional][:-limit]
            for pit_id in surplus:
                del self._in_use[pit_id]
        for pit_id in surplus:
            self._server.close_point_in_time(pit_id)


def in_point_in_time(body: dict[str, Any], pit_id: str) -> dict[str, Any]:
    """Return the body of a search that runs in a point in time, and keeps that open."""
    return body | {"pit": {"id": pit_id, "keep_alive": f"{KEEP_ALIVE_S}s"}}
