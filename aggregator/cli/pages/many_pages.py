"""Reads many pages in parallel, without storing them."""

from collections import deque
from collections.abc import Iterable, Iterator
from concurrent.futures import Future
from typing import Any

from aggregator.config import Config
from aggregator.drops import Drop
from aggregator.errors import AggregatorError
from aggregator.model import Story
from aggregator.pipeline.exports import outcome
from aggregator.pipeline.workers.pool import Pool
from aggregator.reading.files import PageInput

AHEAD = 8  # pages loaded in advance for each process: enough to keep it busy, few enough for the memory


def outcomes(config: Config, pages: Iterable[PageInput]) -> Iterator[dict[str, Any]]:
    """The outcome of each page, in the order given, with the field names of `records.READ`. One bad page stops nothing.

    Raises BadSetting before the first page if no page can be read.
    """
    pool = Pool(config)
    waiting: deque[tuple[PageInput, Future[Story] | None]] = deque()
    try:
        for given in begun(pool, pages):
            waiting.append((given, pool.submit(given.page) if given.page else None))
            if len(waiting) >= AHEAD * pool.processes:
                yield _outcome(*waiting.popleft())
        while waiting:
            yield _outcome(*waiting.popleft())
    finally:
        pool.close()


def begun(pool: Pool, pages: Iterable[PageInput]) -> Iterator[PageInput]:
    """Yields the same pages.

    Before the first page that is to be read, it waits until the pool is ready. Raises BadSetting.
    """
    is_ready = False
    for given in pages:
        if given.page and not is_ready:
            pool.ready().result()
            is_ready = True
        yield given


def _outcome(given: PageInput, reading: "Future[Story] | None") -> dict[str, Any]:
    if reading is None:
        return outcome(given.id, given.url, error=given.error)
    try:
        return outcome(given.id, given.url, reading.result())
    except Drop as drop:
        return outcome(given.id, given.url, drop.read, kind=drop.kind, dropped=drop.reason)
    except AggregatorError as error:
        return outcome(given.id, given.url, error=str(error))
