"""Turns a failed download into the short reason that the page log stores and the statistics count."""

from scrapy.exceptions import (
    CannotResolveHostError,
    DownloadConnectionRefusedError,
    DownloadFailedError,
    DownloadTimeoutError,
    IgnoreRequest,
    NotSupported,
    ResponseDataLossError,
)
from scrapy.spidermiddlewares.httperror import HttpError
from twisted.python.failure import Failure

from aggregator.fetch.failures import FetchError
from aggregator.fetch.reason_groups import BUSY_STATUS, HOST_FAILURES, REDIRECT_LOOP, TEMPORARY_FAILURES

SUCCESS = range(200, 300)  # some servers send 201 or 206 instead of 200
REASONS: tuple[tuple[type[BaseException], str], ...] = (
    (DownloadTimeoutError, "timeout"),
    (CannotResolveHostError, "dns"),
    (DownloadConnectionRefusedError, "refused"),
    (ResponseDataLossError, "cut off"),
    (DownloadFailedError, "reset"),
    (NotSupported, "scheme"),
)
# Scrapy raises IgnoreRequest for all of these, so only the message tells them apart.
IGNORED: tuple[tuple[str, str], ...] = (("max redirections", REDIRECT_LOOP), ("offsite", "off site"))


def is_temporary(reason: str) -> bool:
    """Return whether a request that failed for this reason will probably work later."""
    return reason in TEMPORARY_FAILURES or bool(BUSY_STATUS.fullmatch(reason))


def may_pass(reason: str) -> bool:
    """Return whether a failure is temporary or affects the whole host, so that the same request may work later."""
    return is_temporary(reason) or reason in HOST_FAILURES


def failure_reason(failure_or_status: Failure | BaseException | int) -> str:
    """Return a short reason that is the same for all failures of one kind: "timeout", "http 404", "redirect loop".

    "stopped" means that the crawl ended first. An unexpected exception gives "error" and its class name.
    """
    if isinstance(failure_or_status, int):
        return f"http {failure_or_status}"
    error = failure_or_status.value if isinstance(failure_or_status, Failure) else failure_or_status
    if isinstance(error, FetchError):
        return error.reason
    if isinstance(error, HttpError):
        return f"http {error.response.status}"
    if isinstance(error, IgnoreRequest):
        return next((name for text, name in IGNORED if text in str(error)), "ignored")
    return next((name for cls, name in REASONS if isinstance(error, cls)), f"error {type(error).__name__}")
