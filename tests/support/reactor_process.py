"""A separate process for in-process crawls, because a Twisted reactor can't be uninstalled."""

import asyncio
import logging
import multiprocessing
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import contextmanager

from scrapy.utils.reactor import install_reactor

from tests.support.warning_filters import apply_warning_filters


def start_reactor_process() -> ProcessPoolExecutor:
    """Return a pool of one process that has the asyncio reactor. It is slow to start, so tests share it."""
    return ProcessPoolExecutor(1, multiprocessing.get_context("spawn"), _initialize)


def _initialize() -> None:
    apply_warning_filters()
    asyncio.set_event_loop(asyncio.new_event_loop())
    install_reactor("twisted.internet.asyncioreactor.AsyncioSelectorReactor")


@contextmanager
def capture_warnings() -> Iterator[list[str]]:
    """Collect the messages that are logged at level WARNING or above."""
    messages: list[str] = []

    class Collector(logging.Handler):
        def emit(self, record: logging.LogRecord) -> None:
            messages.append(record.getMessage())

    handler = Collector(logging.WARNING)
    logging.getLogger().addHandler(handler)
    try:
        yield messages
    finally:
        logging.getLogger().removeHandler(handler)
