"""Reads from a server's response whether a request has failed, and why."""

import socket
import ssl
from collections.abc import Mapping
from http.client import responses as status_phrases
from typing import Any

from elasticsearch import ApiError, ConnectionTimeout, TransportError

BLOCK_ERROR = "cluster_block_exception"  # for a block on an index as well as on the cluster
_DISK_FULL_MESSAGES = ("flood-stage", "read-only-allow-delete", "read-only / allow delete")


def lacks_shards(response: Mapping[str, Any]) -> bool:
    """Return whether a shard is missing from a result.

    The failed shards alone don't tell, because OpenSearch does not count a shard that no node has as failed.
    """
    shards = response["_shards"]
    return bool(shards["failed"] or shards["successful"] < shards["total"])


def is_complete(response: Mapping[str, Any]) -> bool:
    """Return whether the response to one search of a multi-search has no error, timeout or missing shard."""
    return "error" not in response and not response.get("timed_out") and not lacks_shards(response)


def is_disk_full(reason: str) -> bool:
    """Return whether an error message reports a write block for lack of disk space."""
    return any(message in reason for message in _DISK_FULL_MESSAGES)


def error_reason(error: ApiError | TransportError) -> str:
    """Summarise an error in one line. Headers are left out, because they contain the API key."""
    if isinstance(error, ApiError):
        body = error.body if isinstance(error.body, dict) else {}
        reason = root_reason(body.get("error") or shard_failure(body) or error.message)
        is_error_page = reason.startswith("<")
        return status_phrases.get(error.meta.status, "an error page") if is_error_page else reason
    return root_reason(_describe_no_response(error))


def _describe_no_response(error: TransportError) -> str:
    """Return the cause, such as "connection refused", without the exceptions in which the client has wrapped it."""
    if isinstance(error, ConnectionTimeout):
        return "connection timed out"
    cause = _unwrap(error)
    if isinstance(cause, socket.gaierror):
        return "the host name could not be resolved"
    if isinstance(cause, ssl.SSLError):
        return f"TLS error: {cause}"
    if isinstance(cause, OSError):
        return (cause.strerror or str(cause)).lower()
    return str(cause.message if isinstance(cause, TransportError) else cause)


def _unwrap(error: BaseException) -> BaseException:
    """Return the operating system's error inside an exception, or else the innermost one."""
    if isinstance(error, OSError):
        return error
    for inner in (*getattr(error, "errors", ()), error.__cause__, *error.args):
        if isinstance(inner, BaseException):
            return _unwrap(inner)
    return error


def shard_failure(response: Mapping[str, Any]) -> object:
    """Return the reason why the first of the failed shards failed, or None if the response does not say."""
    failures = response.get("_shards", {}).get("failures")
    return failures[0].get("reason") if failures else None


def root_reason(cause: object) -> str:
    """Return the root cause of a server error as one line of at most 300 characters.

    cause: an error object of the server, or any text.
    """
    if isinstance(cause, dict):
        root = (cause.get("root_cause") or [cause])[0]
        cause = root.get("reason") or root.get("caused_by", {}).get("reason") or root.get("type")
    return " ".join(str(cause).split())[:300]
