"""Repairs malformed response headers before aiohttp parses them, so that we read what browsers read.

aiohttp rejects a response if a header line is malformed, or if Content-Length is repeated or comes with chunked
encoding. Such lines are removed. Some servers also announce fewer bytes than they send, because they count characters
or measure before a filter, and aiohttp would reject the rest. So if "Connection: close" says that no other response
follows, Content-Length is renamed and the body ends with the connection.
"""

import asyncio
import re
from typing import Any, cast

import aiohttp
from aiohttp.connector import Connection

ANNOUNCED_LENGTH = "X-Announced-Length"  # the new name of Content-Length
MAX_HEAD_BYTES = 256 * 1024  # buffered at most while waiting for the end of the headers
STATUS_LINE_START = b"HTTP/"
_CONNECTION_CLOSE = re.compile(rb"^connection:[ \t]*close[ \t]*\r?$", re.IGNORECASE | re.MULTILINE)
_TRANSFER_ENCODING = re.compile(rb"^transfer-encoding:", re.IGNORECASE | re.MULTILINE)
_VALID_LENGTH = re.compile(rb"[\w-]+:[ \t]*([0-9]{1,18})(?:[ \t]*,[ \t]*\1)*[ \t]*\r?\n")
_VALID_LINE = re.compile(rb"[ \t\r\n]|[!#$%&'*+.^_`|~0-9a-z-]+:", re.IGNORECASE)  # a continuation, the end, a header
_END_OF_HEAD = re.compile(rb"\r?\n\r?\n")


class RepairingConnector(aiohttp.TCPConnector):
    """Inserts a `HeaderRepairProtocol` between each connection's transport and aiohttp's own protocol."""

    async def connect(self, *args: Any, **kwargs: Any) -> Connection:
        """Return a connection on which malformed headers of the next response will be repaired.

        aiohttp calls this before each request, also when a connection is reused.
        """
        connection = await super().connect(*args, **kwargs)
        transport = connection.transport
        if transport is None or transport.is_closing():
            return connection
        protocol = transport.get_protocol()
        if not isinstance(protocol, HeaderRepairProtocol):
            protocol = HeaderRepairProtocol(cast("asyncio.Protocol", protocol))
            transport.set_protocol(protocol)
        protocol.expect_response()
        return connection


class HeaderRepairProtocol(asyncio.Protocol):
    """Buffers and repairs the head of each response, and passes everything else on unchanged."""

    def __init__(self, inner: asyncio.Protocol) -> None:
        self._inner = inner
        self._head: bytes | None = None  # None while a body is being received

    def expect_response(self) -> None:
        """Treat the next bytes as the start of a response."""
        self._head = b""

    def data_received(self, data: bytes) -> None:
        if self._head is None:
            self._inner.data_received(data)
            return
        self._head += data
        end = _END_OF_HEAD.search(self._head)
        is_http = self._head.startswith(STATUS_LINE_START[: len(self._head)])
        if end is None and is_http and len(self._head) <= MAX_HEAD_BYTES:
            return
        received, self._head = self._head, None
        head_length = end.end() if end else 0
        self._inner.data_received(_repair_head(received[:head_length]) + received[head_length:])

    def eof_received(self) -> bool | None:
        return self._inner.eof_received()

    def connection_lost(self, exc: Exception | None) -> None:
        self._inner.connection_lost(exc)

    def pause_writing(self) -> None:
        self._inner.pause_writing()

    def resume_writing(self) -> None:
        self._inner.resume_writing()


def _repair_head(head: bytes) -> bytes:
    """Remove malformed lines, and keep at most one length."""
    length_name = ANNOUNCED_LENGTH.encode() if _CONNECTION_CLOSE.search(head) else b"Content-Length"
    has_length = _TRANSFER_ENCODING.search(head) is not None
    lines = []
    for line in head.splitlines(keepends=True):
        if line.lower().startswith(b"content-length:"):
            length = _VALID_LENGTH.match(line)
            if length and not has_length:
                lines.append(b"%b: %b\r\n" % (length_name, length[1]))
                has_length = True
        elif not lines or _VALID_LINE.match(line):  # the first line is the status line
            lines.append(line)
    return b"".join(lines)
