"""Keeps a loop that polls every few seconds from logging the same problem each time."""

import logging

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
