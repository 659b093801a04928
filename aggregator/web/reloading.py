"""Reloads the gazetteer when the project's people file or its journal changes."""

import gc
import logging
import threading
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

from aggregator.errors import BadGazetteer, BadInput
from aggregator.people import Gazetteer, load
from aggregator.people.gazetteer.changes import record
from aggregator.web.context import AppContext
from aggregator.web.result_cache import ResultCache
from aggregator.web.visitors import VisitorContext

log = logging.getLogger(__name__)

_FileStamp = tuple[int, int, int]


def _load_without_caching(people_file: Path) -> Gazetteer:
    """Load the people, and leave it to the next job or command to write a missing cache file."""
    return load(people_file, keeps=False)


class ContextReloader:
    """Holds the current app context. Thread-safe. context: must have been built from the files as they are now."""

    def __init__(self, context: AppContext, load: Callable[[Path], Gazetteer] = _load_without_caching) -> None:
        self._context = context
        self._visitors = VisitorContext(context)
        self._load = load
        self._lock = threading.Lock()
        self._loaded_stamps = self._stamps()

    @property
    def current(self) -> AppContext:
        """The latest context, without checking the files."""
        return self._context

    def load_for_visitors(self) -> AppContext:
        """Return the latest context as somebody without a key gets it, without checking the files."""
        return self._visitors.load()

    def is_stale(self) -> bool:
        """Whether the files have changed since they were loaded. Takes microseconds."""
        return self._loaded_stamps != self._stamps()

    def refresh(self) -> AppContext:
        """Return a context whose gazetteer and cache are up to date."""
        context = self.reload() if self.is_stale() else self._context
        context.expire_cache()
        return context

    def reload(self) -> AppContext:
        """An up-to-date context. If the files have changed, every request waits a second or two while they are read.

        The tables of names and the suggestions take longer still, so the first request that needs one builds it.
        If the files can't be read, a warning is logged and the previous context is used until they change again.
        """
        with self._lock:
            stamps = self._stamps()
            if stamps == self._loaded_stamps:
                return self._context
            try:
                gazetteer = self._load(self._context.config.people_file)
            except (BadGazetteer, BadInput) as error:
                log.warning("could not reload the gazetteer; using the previous one: %s", error)
            else:
                self._context = replace(self._context, given_gazetteer=gazetteer, cache=ResultCache())
                self._visitors = VisitorContext(self._context)
                gc.collect()  # the previous context has reference cycles, and a server seldom collects old objects
            self._loaded_stamps = stamps
            return self._context

    def _stamps(self) -> tuple[_FileStamp | None, ...]:
        people_file = self._context.config.people_file
        return _file_stamp(people_file), _file_stamp(record.journal_path(people_file))


def _file_stamp(path: Path) -> _FileStamp | None:
    """Values that change whenever the file does. None if it doesn't exist."""
    try:
        stat = path.stat()
    except OSError:
        return None
    return stat.st_ino, stat.st_size, stat.st_mtime_ns
