"""Processes that read pages, so that the event loop only waits."""

import asyncio
import ctypes
import multiprocessing
import os
import signal
import sys
from collections.abc import Callable
from concurrent.futures import CancelledError, Future
from dataclasses import dataclass
from functools import partial
from itertools import count
from multiprocessing import forkserver, resource_tracker
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar

from aggregator.config import Config, project
from aggregator.drops import Drop
from aggregator.errors import AggregatorError, BadSetting
from aggregator.heap import few_arenas, give_back
from aggregator.model import Page, Story
from aggregator.pipeline.workers.processes import Processes, ProcessExpired

if TYPE_CHECKING:
    from aggregator.pipeline.read_stages import Line
    from aggregator.reading import Note

T = TypeVar("T")
Read = TypeVar("Read", Page, Story)

PRELOADED = (  # modules that are loaded once for all processes
    "aggregator.pipeline.workers.preload",  # first, because it pauses the garbage collector
    "aggregator.pipeline.read_stages",
    "aggregator.cli",  # else each process imports it again, because the program started with it
)
NICE = 5  # reading has a lower priority than the event loop, which must not be late
PR_SET_PDEATHSIG = 1  # Linux sends a signal when the parent ends, so that kill -9 leaves no reader running

GIVE_BACK_AFTER = 5  # pages: a reader has 20 MiB less then, for 0.2 ms a page


class UnreadablePage(AggregatorError):
    """Reading the page hung, crashed or failed."""


@dataclass(frozen=True, slots=True)
class Explained:
    """A story with the candidates for its fields, in the order in which they were compared."""

    story: Story
    notes: "tuple[Note, ...]"


class Pool:
    """READ_PROCESSES processes that read pages. A page that hangs or crashes its process affects no other page."""

    def __init__(self, config: Config) -> None:
        self.processes = config.read_processes or os.cpu_count() or 1
        self._timeout_s = config.read_timeout_s
        context = multiprocessing.get_context("forkserver")  # fork would copy the event loop and its threads
        context.set_forkserver_preload(list(PRELOADED))
        self._processes = Processes(self.processes, context, _start, (config, project.activate()))
        self._is_started = False

    def submit(self, page: Page) -> "Future[Story]":
        """A future for the story of a page.

        Its errors: Drop, UnreadablePage, or BadSetting if no page can be read at all.
        """
        return self._send(_read, page)

    def explain(self, page: Page) -> "Future[Explained]":
        """The same, with the candidates for each field."""
        return self._send(_explain, page)

    def bare(self, page: Page) -> "Future[list[str]]":
        """A future for the lines that trafilatura alone finds. Its error: UnreadablePage."""
        return self._send(_bare, page)

    def ready(self) -> "Future[None]":
        """A future that is done when a process is ready to read. Its error: BadSetting if none can be."""
        return self._schedule(_check)

    def retag(self, story: Story) -> "Future[Story]":
        """A future for a stored story with its people found again. Its errors: UnreadablePage, BadSetting."""
        return self._send(_retag, story)

    async def read(self, page: Page) -> Story:
        """The story of a page. Raises Drop, UnreadablePage, BadSetting."""
        return await asyncio.wrap_future(self.submit(page))

    def close(self) -> None:
        """End the processes. Pages that are being read are cancelled."""
        self._processes.close()

    def _send(self, work: Callable[[Read], T], page: Read) -> "Future[T]":
        return self._schedule(work, page, limit_s=self._timeout_s, explained=partial(self._explained, page))

    def _schedule(self, work: Callable[..., T], *arguments: object, **options: Any) -> "Future[T]":
        if not self._is_started:  # only when there is something to read: a crawl may find nothing due
            _start_deaf_forkserver()
            self._is_started = True
        return self._processes.schedule(work, *arguments, **options)

    def _explained(self, page: Page | Story, error: BaseException) -> BaseException:
        """The error of a page, as those who wait for it are told."""
        if isinstance(error, (Drop, BadSetting)):
            return error
        if isinstance(error, CancelledError):
            return UnreadablePage(f"reading was cut off {page.url}")
        if isinstance(error, TimeoutError):
            return UnreadablePage(f"reading took longer than READ_TIMEOUT_S = {self._timeout_s:g} s {page.url}")
        if isinstance(error, ProcessExpired):
            return UnreadablePage(f"reading crashed its process (exit code {error.exitcode}) {page.url}")
        return UnreadablePage(f"reading failed ({type(error).__name__}: {error}) {page.url}")


def _start_deaf_forkserver() -> None:
    """Start the process from which the readers are forked, if it does not run yet.

    It ignores Ctrl-C, which the main process handles.
    """
    resource_tracker.ensure_running()  # else the next call starts it, and then unblocks SIGINT
    before = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
    try:
        forkserver.ensure_running()
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, before)


_stories_read = count(1)  # of this reading process
_line: "Line | BadSetting | None" = None  # the stages of this reading process, or why they cannot be started


def _start(config: Config, folder: Path) -> None:
    global _line
    from aggregator.pipeline.read_stages import Line  # only reading processes need it

    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the main process handles Ctrl-C
    os.nice(NICE)
    few_arenas()
    if sys.platform == "linux":
        ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
    project.activate(folder)
    try:
        _line = Line.of(config)
    except Exception as error:  # noqa: BLE001 - a process that fails here would be restarted for ever
        _line = BadSetting(f"the reading stages cannot be started: {error}")


def _check() -> None:
    _started()


def _read(page: Page) -> Story:
    story = _started().read(page).story
    if next(_stories_read) % GIVE_BACK_AFTER == 0:
        give_back()
    return story


def _explain(page: Page) -> Explained:
    reading = _started().read(page)
    return Explained(reading.story, tuple(reading.notes))


def _bare(page: Page) -> list[str]:
    from aggregator.reading import extract  # loads trafilatura, which only reading processes need

    return extract.bare(page)


def _retag(story: Story) -> Story:
    return _started().retag(story)


def _started() -> "Line":
    if _line is None or isinstance(_line, BadSetting):
        raise _line or BadSetting("the reading process was not started")
    return _line
