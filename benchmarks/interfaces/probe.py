"""Runs inside the project of any version of the program, so it uses only names that every version has.

The arguments are the backend, a time, and perhaps a command, which it runs at that time. Without a command, it answers
the requests on standard input.
"""

import atexit
import inspect
import os
import sys
from collections.abc import Callable
from datetime import datetime
from functools import wraps
from pathlib import Path
from threading import local
from typing import Any

import time_machine
lazy from elastic_transport import Transport

from aggregator import cli
lazy from aggregator.index.embedded.index import EmbeddedIndex
lazy from aggregator.people.gazetteer import loading
lazy from benchmarks.interfaces.answering import answer_requests

COUNT_FILE = "index-requests.txt"  # in the project; has the count of the last command
PEOPLE_FOLDER = "shipped-people"  # in the project; if it exists, it replaces the shipped list


class RequestCounter:
    """Counts the calls of some methods, but not those that they make of each other."""

    def __init__(self) -> None:
        self.count = 0
        self._thread = local()

    def patch(self, owner: type, name: str) -> None:
        """Count the calls of this method from now on."""
        method: Callable[..., Any] = getattr(owner, name)

        @wraps(method)
        def call_and_count(*arguments: Any, **options: Any) -> Any:
            if getattr(self._thread, "is_inside", False):
                return method(*arguments, **options)
            self.count += 1
            self._thread.is_inside = True
            try:
                return method(*arguments, **options)
            finally:
                self._thread.is_inside = False

        setattr(owner, name, call_and_count)


def count_index_requests(backend: str) -> RequestCounter:
    """Start to count the HTTP requests to Elasticsearch, or else the calls of the embedded index."""
    counter = RequestCounter()
    if backend == "elasticsearch":
        counter.patch(Transport, "perform_request")
        return counter
    for name in dir(EmbeddedIndex):
        if not name.startswith("_") and inspect.isfunction(inspect.getattr_static(EmbeddedIndex, name)):
            counter.patch(EmbeddedIndex, name)
    return counter


def main() -> None:
    """Stop the clock, and run the command or answer the requests."""
    backend, now, *command = sys.argv[1:]
    time_machine.travel(datetime.fromisoformat(now), tick=False).start()
    os.environ.setdefault("PYDANTIC_DISABLE_PLUGINS", "true")  # as `cli.main` does before it imports anything
    if Path(PEOPLE_FOLDER).exists():
        loading.DATA = Path(PEOPLE_FOLDER).absolute()
    counter = count_index_requests(backend)
    if not command:
        answer_requests(lambda: counter.count)
        return
    atexit.register(lambda: Path(COUNT_FILE).write_text(str(counter.count)))
    sys.argv = ["aggregator", *command]
    cli.main()
