"""Combines concurrent calls for single items into one blocking call for many."""

import asyncio
import time
from collections.abc import Callable, Sequence
from math import inf

PAUSE_FACTOR = 2.0  # a pause is so many times as long as the last call, so that a slow index gets few, large calls
MAX_PAUSE_S = 2.0


class Batch[T, R]:
    """Await it with one item to get that item's result. Items that arrive together share one call, in a thread.

    Only one call runs at a time, and items keep their order. If a call raises, all its items get the error.

    call: takes the items, and returns a result or an error for each.
    size: the maximum number of items in a call.
    wait_s: how long the first item waits for others.
    apart_s: the minimum pause between two calls while items are waiting, so that calls are few and large under load.
        Elasticsearch needs half the time for each story in a batch of 32 than in one of 8.
    size_of, max_waiting_bytes: a pause ends as soon as the waiting items take this much memory.
    expects_more: whether further items are on their way. There is no pause without them, as at the end of a crawl.
    """

    def __init__(
        self,
        call: Callable[[Sequence[T]], Sequence[R | Exception]],
        size: int = 200,
        wait_s: float = 0.02,
        apart_s: float = 0.2,
        *,
        size_of: Callable[[T], int] = lambda item: 0,
        max_waiting_bytes: float = inf,
        expects_more: Callable[[], bool] = lambda: True,
    ) -> None:
        self._call = call
        self._size = size
        self._wait_s = wait_s
        self._min_pause_s = apart_s
        self._size_of = size_of
        self._max_waiting_bytes = max_waiting_bytes
        self._expects_more = expects_more
        self._pause: asyncio.Task[None] | None = None
        self._waiting: list[tuple[T, asyncio.Future[R]]] = []
        self._task: asyncio.Task[None] | None = None

    async def __call__(self, item: T) -> R:
        future: asyncio.Future[R] = asyncio.get_running_loop().create_future()
        self._waiting.append((item, future))
        if self._task is None:
            self._task = asyncio.create_task(self._drain())
        elif self._pause and self._is_complete():
            self._pause.cancel()
        return await future

    def _is_complete(self) -> bool:
        """Return whether the next call should not wait for more items, because it is full or none will come."""
        if len(self._waiting) >= self._size or not self._expects_more():
            return True
        return sum(self._size_of(item) for item, _ in self._waiting) >= self._max_waiting_bytes

    async def _drain(self) -> None:
        """Make one call after another until no item is waiting."""
        await asyncio.sleep(self._wait_s)
        while self._waiting:
            batch = self._waiting[: self._size]
            self._waiting = self._waiting[self._size :]
            items = [item for item, _ in batch]
            start = time.monotonic()
            try:
                results: Sequence[R | Exception] = await asyncio.to_thread(self._call, items)
            except Exception as error:  # noqa: BLE001 - each caller gets it
                results = [error] * len(batch)
            for (_, future), result in zip(batch, results, strict=True):
                _resolve(future, result)
            if self._waiting and not self._is_complete():
                await self._pause_after_call(time.monotonic() - start)
        self._task = None

    async def _pause_after_call(self, call_duration_s: float) -> None:
        """Wait for more items. The pause is a task, so that the item that completes the batch can cancel it."""
        pause_s = min(PAUSE_FACTOR * call_duration_s, MAX_PAUSE_S)
        pause_s = max(self._min_pause_s, pause_s)
        self._pause = asyncio.create_task(asyncio.sleep(pause_s))
        await asyncio.wait([self._pause])
        self._pause = None


def _resolve[R](future: asyncio.Future[R], result: R | Exception) -> None:
    if future.done():  # the caller was cancelled
        return
    if isinstance(result, Exception):
        future.set_exception(result)
    else:
        future.set_result(result)
