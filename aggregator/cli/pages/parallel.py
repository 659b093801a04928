"""Runs many pages through the pipeline in parallel, without storing them."""

from collections import deque
from collections.abc import Iterable, Iterator
from concurrent.futures import Future
from contextlib import closing
from typing import Any

from aggregator.config import Config
from aggregator.drops import Drop
from aggregator.errors import AggregatorError
from aggregator.model import Story
from aggregator.pipeline.exporting.exports import read_result
from aggregator.pipeline.workers.pool import ReaderPool
from aggregator.reading.files import PageInput

QUEUED_PAGES_PER_PROCESS = 8  # enough to keep a process busy, few enough to bound memory


def process_pages(config: Config, pages: Iterable[PageInput]) -> Iterator[dict[str, Any]]:
    """Run pages through the pipeline in parallel, and yield one JSON record per page, in input order.

    A failing page gets an `error` and doesn't stop the others. Raises BadSetting if the pipeline cannot start.
    """
    pending: deque[tuple[PageInput, Future[Story] | None]] = deque()
    with closing(ReaderPool(config)) as pool:
        for page_input in wait_for_pool(pool, pages):
            future = pool.submit(page_input.page) if page_input.page else None
            pending.append((page_input, future))
            if len(pending) >= QUEUED_PAGES_PER_PROCESS * pool.processes:
                yield _to_record(*pending.popleft())
        while pending:
            yield _to_record(*pending.popleft())


def wait_for_pool(pool: ReaderPool, pages: Iterable[PageInput]) -> Iterator[PageInput]:
    """Pass the pages through, but wait until the pool has started before the first one that needs it.

    Raises BadSetting if the pool cannot start.
    """
    is_ready = False
    for page_input in pages:
        if page_input.page and not is_ready:
            pool.ready().result()
            is_ready = True
        yield page_input


def _to_record(page_input: PageInput, future: Future[Story] | None) -> dict[str, Any]:
    if future is None:
        return read_result(page_input.id, page_input.url, error=page_input.error)
    try:
        return read_result(page_input.id, page_input.url, future.result())
    except Drop as drop:
        return read_result(page_input.id, page_input.url, drop.read, kind=drop.kind, dropped=drop.reason)
    except AggregatorError as error:
        return read_result(page_input.id, page_input.url, error=str(error))
