"""The cause of a request that got no response is given in plain words."""

import socket

import elastic_transport as transport
import pytest
from urllib3.exceptions import ProtocolError

from aggregator.index.elastic.failures import error_reason


@pytest.mark.parametrize(
    ("cause", "reason"),
    [
        (ConnectionResetError(104, "Connection reset by peer"), "connection reset by peer"),
        (socket.gaierror(-2, "Name or service not known"), "the host name could not be resolved"),
    ],
)
def test_the_cause_is_taken_out_of_the_exceptions_around_it(cause: OSError, reason: str) -> None:
    attempt = transport.ConnectionError("failed", (ProtocolError("Connection aborted.", cause),))
    assert error_reason(transport.ConnectionError("failed", (attempt,))) == reason


def test_a_timeout_names_no_exception() -> None:
    assert error_reason(transport.ConnectionTimeout("failed", (TimeoutError(),))) == "connection timed out"
