"""The part of a Celery worker that takes tasks from Redis. Celery imports it by name, so it needs Celery installed."""

import logging
import time
import warnings
from typing import Any

from celery.exceptions import CPendingDeprecationWarning
from celery.worker.consumer import Consumer
from celery.worker.state import maybe_shutdown

from aggregator.crawl.schedule.once_logger import OnceLogger
from aggregator.crawl.schedule.tasks import RECOVERY_S, BrokerUnavailable, connect_for_writing, to_broker_error

log = logging.getLogger(__name__)
RETRY_S = 2.0


class PatientConsumer(Consumer):  # type: ignore[misc]  # Celery has no types
    """Waits while Redis is down or refuses anything, and says so once.

    Celery's own consumer logs every attempt, and makes five a second if Redis accepts the connection.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._problems = OnceLogger(log)
        self._connected_at_s = time.monotonic()

    def connect(self) -> Any:
        """Return a connection, once Redis accepts writes."""
        while problem := self._find_problem():
            self._wait(problem)
        self._connected_at_s = time.monotonic()
        return super().connect()

    def on_connection_error_after_connected(self, exc: Exception) -> None:
        """Pause before the next attempt. Redis may accept writes, and still refuse a command, a key or a channel."""
        if time.monotonic() - self._connected_at_s > RECOVERY_S:
            self._problems.reset()
        self._wait(self._find_problem() or to_broker_error(exc))
        # Celery warns each time that a default will change, although we set that value ourselves.
        with warnings.catch_warnings(action="ignore", category=CPendingDeprecationWarning):
            super().on_connection_error_after_connected(exc)

    def _find_problem(self) -> BrokerUnavailable | None:
        """Return the error that a write to Redis gives, if any."""
        try:
            with connect_for_writing(self.app):
                return None
        except BrokerUnavailable as error:
            return error

    def _wait(self, problem: BrokerUnavailable) -> None:
        self._problems.log(f"{str(problem).rstrip('.')}. This worker waits, and resumes by itself")
        time.sleep(RETRY_S)
        maybe_shutdown()
