"""`Batch` combines separate calls into one."""

import asyncio
from collections.abc import Callable, Sequence
from itertools import count
from types import SimpleNamespace

import pytest

from aggregator.pipeline.batch import Batch
from tests.support.waiting import WAIT_LIMIT_S


def run_all(batch: Batch[int, int], items: Sequence[int]) -> list[int | BaseException]:
    async def submit_all() -> list[int | BaseException]:
        return await asyncio.gather(*map(batch, items), return_exceptions=True)

    return asyncio.run(submit_all())


def submit_from_thread(loop: asyncio.AbstractEventLoop, submit: Callable[[int], None], item: int) -> None:
    """Block until the item is waiting in the batch, so that the running call cannot end first."""

    async def start_task() -> None:
        submit(item)  # its task starts before the loop hands this coroutine's result to the thread

    asyncio.run_coroutine_threadsafe(start_task(), loop).result(WAIT_LIMIT_S)


def test_each_caller_gets_its_own_result_and_calls_are_shared() -> None:
    calls: list[list[int]] = []

    def double(items: Sequence[int]) -> list[int]:
        calls.append(list(items))
        return [2 * item for item in items]

    assert run_all(Batch(double, size=4), range(10)) == [2 * n for n in range(10)]
    assert calls == [[0, 1, 2, 3], [4, 5, 6, 7], [8, 9]]


def test_an_exception_fails_only_the_callers_of_its_batch() -> None:
    def fail_on_three(items: Sequence[int]) -> list[int]:
        if 3 in items:
            raise OSError("three")
        return list(items)

    results = run_all(Batch(fail_on_three, size=2), [1, 2, 3, 4, 5])
    assert results[:2] == [1, 2]
    assert all(isinstance(result, OSError) for result in results[2:4])
    assert results[4] == 5


def test_an_exception_returned_as_a_result_fails_only_its_caller() -> None:
    batch: Batch[int, int] = Batch(lambda items: [OSError("three") if item == 3 else item for item in items])
    first, second, third = run_all(batch, [1, 2, 3])
    assert first == 1
    assert second == 2
    assert isinstance(third, OSError)


def test_cancelling_one_caller_does_not_affect_the_others() -> None:
    batch: Batch[int, int] = Batch(lambda items: list(items), wait_s=0.01)

    async def cancel_first_caller() -> int:
        first_caller = asyncio.create_task(batch(1))
        second_caller = asyncio.create_task(batch(2))
        await asyncio.sleep(0)
        first_caller.cancel()
        with pytest.raises(asyncio.CancelledError):
            await first_caller
        return await second_caller

    assert asyncio.run(cancel_first_caller()) == 2


def test_a_batch_can_be_reused_in_another_event_loop() -> None:
    batch: Batch[int, int] = Batch(lambda items: list(items))
    assert run_all(batch, [1]) == [1]
    assert run_all(batch, [2]) == [2]


def test_items_submitted_during_and_just_after_a_call_share_the_next_batch() -> None:
    calls: list[list[int]] = []

    async def submit_items() -> None:
        loop, tasks = asyncio.get_running_loop(), []

        def submit(item: int) -> None:
            tasks.append(loop.create_task(batch(item)))

        def call(items: Sequence[int]) -> list[int]:
            calls.append(list(items))
            if items[0] == 1:
                submit_from_thread(loop, submit, 2)  # while the first call is made
            return list(items)

        batch: Batch[int, int] = Batch(call, wait_s=0, apart_s=0.01)
        await batch(1)
        submit(3)
        await asyncio.gather(*tasks)

    asyncio.run(submit_items())
    assert calls == [[1], [2, 3]]


@pytest.mark.parametrize(("duration_s", "pause_s"), [(0.0, 0.2), (0.5, 1.0), (60.0, 2.0)])
def test_a_slower_call_is_followed_by_a_longer_pause(
    monkeypatch: pytest.MonkeyPatch, duration_s: float, pause_s: float
) -> None:
    clock, pauses, sleep = count(0.0, duration_s), list[float](), asyncio.sleep

    async def record_pause(length_s: float) -> None:
        pauses.append(length_s)
        await sleep(0)

    async def submit_items() -> None:
        loop, tasks = asyncio.get_running_loop(), list[asyncio.Task[int]]()

        def call(items: Sequence[int]) -> list[int]:
            if items[0] == 1:
                submit_from_thread(loop, lambda item: tasks.append(loop.create_task(batch(item))), 2)
            return list(items)

        batch: Batch[int, int] = Batch(call, wait_s=0)
        await batch(1)
        await tasks[0]

    monkeypatch.setattr("aggregator.pipeline.batch.time", SimpleNamespace(monotonic=lambda: next(clock)))
    monkeypatch.setattr(asyncio, "sleep", record_pause)
    asyncio.run(submit_items())
    assert pauses == [0, pause_s]


@pytest.mark.parametrize("arrives_during_the_pause", [True, False])
def test_items_that_take_much_memory_do_not_wait_for_the_pause(arrives_during_the_pause: bool) -> None:
    calls: list[list[int]] = []

    async def submit_items() -> None:
        loop, tasks = asyncio.get_running_loop(), list[asyncio.Task[int]]()

        def submit(item: int) -> None:
            tasks.append(loop.create_task(batch(item)))

        def call(items: Sequence[int]) -> list[int]:
            calls.append(list(items))
            if items == [1]:
                for item in (40,) if arrives_during_the_pause else (40, 60):
                    submit_from_thread(loop, submit, item)
            return list(items)

        batch: Batch[int, int] = Batch(call, wait_s=0, apart_s=3600, size_of=int, max_waiting_bytes=100)
        await batch(1)
        if arrives_during_the_pause:
            submit(60)
        await asyncio.wait_for(asyncio.gather(*tasks), WAIT_LIMIT_S)

    asyncio.run(submit_items())
    assert calls == [[1], [40, 60]]


@pytest.mark.parametrize("arrives_during_the_pause", [True, False])
def test_the_last_item_does_not_wait_for_the_pause(arrives_during_the_pause: bool) -> None:
    calls: list[list[int]] = []
    expected = {2, 3}

    async def submit_items() -> None:
        loop, tasks = asyncio.get_running_loop(), list[asyncio.Task[int]]()

        def submit(item: int) -> None:
            expected.remove(item)
            tasks.append(loop.create_task(batch(item)))

        def call(items: Sequence[int]) -> list[int]:
            calls.append(list(items))
            if items == [1]:
                for item in (2,) if arrives_during_the_pause else (2, 3):
                    submit_from_thread(loop, submit, item)
            return list(items)

        batch: Batch[int, int] = Batch(call, wait_s=0, apart_s=3600, expects_more=lambda: bool(expected))
        await batch(1)
        if arrives_during_the_pause:
            submit(3)
        await asyncio.wait_for(asyncio.gather(*tasks), WAIT_LIMIT_S)

    asyncio.run(submit_items())
    assert calls == [[1], [2, 3]]
