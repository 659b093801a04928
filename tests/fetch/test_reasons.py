"""Mapping download failures to short reasons."""

import pytest
from scrapy.exceptions import (
    CannotResolveHostError,
    DownloadConnectionRefusedError,
    DownloadFailedError,
    DownloadTimeoutError,
    IgnoreRequest,
    NotSupported,
    ResponseDataLossError,
)
from scrapy.http import Response
from scrapy.spidermiddlewares.httperror import HttpError
from twisted.python.failure import Failure

from aggregator.fetch import failures
from aggregator.fetch.reasons import failure_reason


@pytest.mark.parametrize(
    ("error", "expected"),
    [
        (DownloadTimeoutError("x"), "timeout"),
        (CannotResolveHostError("x"), "dns"),
        (DownloadConnectionRefusedError("x"), "refused"),
        (ResponseDataLossError("x"), "cut off"),
        (DownloadFailedError("x"), "reset"),
        (NotSupported("x"), "scheme"),
        (IgnoreRequest("max redirections reached"), "redirect loop"),
        (IgnoreRequest("Filtered offsite request to 'a'"), "off site"),
        (IgnoreRequest("for another reason"), "ignored"),
        (HttpError(Response("http://news.example/", status=410)), "http 410"),
        (ZeroDivisionError("x"), "error ZeroDivisionError"),
        *((error_class("x"), error_class.reason) for error_class in failures.FetchError.__subclasses__()),
    ],
)
def test_every_failure_has_a_short_reason(error: Exception, expected: str) -> None:
    assert failure_reason(error) == expected
    assert failure_reason(Failure(error)) == expected  # type: ignore[no-untyped-call]


def test_a_status_code_maps_to_an_http_reason() -> None:
    assert failure_reason(404) == "http 404"


def test_each_fetch_error_has_a_unique_reason() -> None:
    error_classes = failures.FetchError.__subclasses__()
    assert len({error_class.reason for error_class in error_classes}) == len(error_classes)
