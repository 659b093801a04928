"""Keeps a loop that polls every few seconds from logging the same problem each time."""

import logging
import time

from aggregator.errors import AggregatorError


class OnceLogger:
    """Logs a warning unless it is the same as the last one."""

    def __init__(self, logger: logging.Logger) -> None:
        self._logger = logger
        self._last_message = ""

    def log(self, message: str, error: Exception | None = None) -> None:
        """Log a message. error: its cause, whose traceback is logged if it is unexpected."""
        if message != self._last_message:
            is_expected = isinstance(error, AggregatorError | OSError)
            self._logger.warning("%s", message, exc_info=None if is_expected else error)
        self._last_message = message

    def reset(self) -> None:
        """Note that the problem is over, so that it is logged again if it comes back."""
        self._last_message = ""


class RepeatFilter(logging.Filter):
    """Does the same for the logger of a library: it drops a message that came less than *pause_s* ago."""

    def __init__(self, pause_s: float) -> None:
        super().__init__()
        self._pause_s = pause_s
        self._last_seen_s: dict[str, float] = {}

    def filter(self, record: logging.LogRecord) -> bool:
        """Return whether the message is new."""
        now_s = time.monotonic()
        recent = {text: seen_s for text, seen_s in self._last_seen_s.items() if now_s - seen_s < self._pause_s}
        message = record.getMessage()
        self._last_seen_s = {**recent, message: now_s}
        return message not in recent
