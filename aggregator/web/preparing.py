"""Refills the cache in the background for the pages that people are reading, so that the next reader need not wait.

Every request still checks the index for changes, so no answer depends on what happens here.

This covers the front page, and the digests of today and yesterday. Filtered pages, and the digests of readers who
follow people, are not prepared.
"""

import logging
import time
from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from math import inf
from threading import Event, Lock, Thread

from cachetools import FIFOCache

from aggregator.errors import AggregatorError
from aggregator.web.context import AppContext
from aggregator.web.reloading import ContextReloader
from aggregator.web.result_cache import CacheUse

log = logging.getLogger(__name__)

READING_S = 600  # for how long a page is prepared after its last reader
MAX_PAGES = 6  # those that were read last; the front page counts once for each list of languages
POLL_S = 1.0
LULL_S = 0.3  # without a request
MAX_DELAY_S = 5.0  # a busy server has no lull, and a long crawl never stops writing
PAUSE_FACTOR = 4  # times the duration of a refill, which so takes at most a fifth of the time
MAX_PAUSE_S = 30.0
STOP_TIMEOUT_S = 2.0  # the index may hang

PageLoader = Callable[[AppContext], object]


@dataclass(slots=True)
class _ReadPage:
    """A page that somebody has read. use: tells whether all that it needed is still cached."""

    load: PageLoader
    read_s: float
    use: CacheUse


class PagePreparer:
    """Remembers the pages that were read lately, and loads them again when they have expired. Thread-safe."""

    def __init__(self, reloader: ContextReloader, clock: Callable[[], float] = time.monotonic) -> None:
        self._reloader = reloader
        self._clock = clock
        self._lock = Lock()
        self._pages = FIFOCache[Hashable, _ReadPage](MAX_PAGES)
        self._open_requests = 0
        self._last_response_s = -inf
        self._put_off_since_s = inf
        self._last_token = ""

    def remember(self, key: Hashable, load: PageLoader, use: CacheUse) -> None:
        """Note that a page has just been read. load: computes the cached parts of that page."""
        with self._lock:
            self._pages.pop(key, None)
            self._pages[key] = _ReadPage(load, self._clock(), use)

    @contextmanager
    def giving_way(self) -> Iterator[None]:
        """Put off refills while the block answers a request, because they would slow it down."""
        with self._lock:
            self._open_requests += 1
        try:
            yield
        finally:
            with self._lock:
                self._open_requests -= 1
                self._last_response_s = self._clock()

    @contextmanager
    def running(self) -> Iterator[None]:
        """Prepare pages in a thread for the duration of the block."""
        stopping = Event()
        thread = Thread(target=self._run, args=(stopping,), name="preparing pages", daemon=True)
        thread.start()
        try:
            yield
        finally:
            stopping.set()
            thread.join(STOP_TIMEOUT_S)

    def poll(self) -> None:
        """Load the expired pages, if this is a good moment. Without readers, the index is not even asked."""
        with self._lock:
            pages = [page for page in self._pages.values() if self._clock() - page.read_s < READING_S]
        if not pages:
            return
        self._put_off_since_s = min(self._put_off_since_s, self._clock())
        is_overdue = self._clock() - self._put_off_since_s >= MAX_DELAY_S
        if self._is_answering() and not is_overdue:
            return

        context = self._reloader.current
        previous_token, self._last_token = self._last_token, context.index.change_token()
        context.cache.set_index_state(self._last_token)
        if self._last_token != previous_token and not is_overdue:
            return  # a crawl stores a story, and groups it a moment later
        for page in pages:
            if self._is_answering() and not is_overdue:
                return
            if not context.cache.is_current(page.use):
                self._load(page)
        self._put_off_since_s = inf

    def _is_answering(self) -> bool:
        return self._open_requests > 0 or self._clock() - self._last_response_s < LULL_S

    def _load(self, page: _ReadPage) -> None:
        """Load a page as a request would. After a failure, it is left to its readers until it expires again."""
        context = self._reloader.refresh()
        page.use = context.cache.begin_request()
        page.load(context)

    def _run(self, stopping: Event) -> None:
        pause_s = POLL_S
        while not stopping.wait(pause_s):
            started_s = self._clock()
            try:
                self.poll()
            except AggregatorError as error:  # the next request reports it
                log.debug("could not prepare the pages: %s", error)
            except Exception:
                log.exception("could not prepare the pages")
            pause_s = max(POLL_S, min(MAX_PAUSE_S, PAUSE_FACTOR * (self._clock() - started_s)))
