"""Collects calls for single items, and makes them together."""

import asyncio
import time
from collections.abc import Callable, Sequence
from typing import Generic, TypeVar

T = TypeVar("T")
R = TypeVar("R")
REST = 2.0  # pause before the next call, as a multiple of the time of the last one: a slow index gets few, large calls
LONGEST_REST_S = 2.0


class Batch(Generic[T, R]):
    """Calls `call` for many items at once. Await the object with one item to get its result.

    Items that come together share a call, in a thread, in the order in which they came. Only one call runs at a time;
    later items go into the next one. If the call fails, all its items get the error.

    call: takes items, and returns a result or an error for each.
    size: most items in a call.
    wait_s: how long the first item waits for others.
    apart_s: the least pause before the next call if some items are waiting, so that under load calls are few and large.
        A batch of 32 stories costs Elasticsearch half as much for each story as one of 8.
    """

    def __init__(
        self,
        call: Callable[[Sequence[T]], Sequence[R | Exception]],
        size: int = 200,
        wait_s: float = 0.02,
        apart_s: float = 0.2,
    ) -> None:
        self._call = call
        self._size = size
        self._wait_s = wait_s
        self._apart_s = apart_s
        self._waiting: list[tuple[T, asyncio.Future[R]]] = []
        self._worker: asyncio.Task[None] | None = None

    async def __call__(self, item: T) -> R:
        future: asyncio.Future[R] = asyncio.get_running_loop().create_future()
        self._waiting.append((item, future))
        if self._worker is None:
            self._worker = asyncio.create_task(self._work())
        return await future

    async def _work(self) -> None:
        await asyncio.sleep(self._wait_s)
        while self._waiting:
            taken, self._waiting = self._waiting[: self._size], self._waiting[self._size :]
            items = [item for item, _ in taken]
            began = time.monotonic()
            try:
                results: Sequence[R | Exception] = await asyncio.to_thread(self._call, items)
            except Exception as error:  # noqa: BLE001 - each caller gets it
                results = [error] * len(taken)
            for (_, future), result in zip(taken, results, strict=True):
                _settle(future, result)
            if 0 < len(self._waiting) < self._size:
                rest_s = min(REST * (time.monotonic() - began), LONGEST_REST_S)
                await asyncio.sleep(max(self._apart_s, rest_s))
        self._worker = None


def _settle(future: asyncio.Future[R], result: R | Exception) -> None:
    if future.done():  # nobody waits for it any more
        return
    if isinstance(result, Exception):
        future.set_exception(result)
    else:
        future.set_result(result)
