"""Limits the size of a request body, and the time that it may take to arrive."""

import asyncio

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from aggregator.web.requests.problem import Problem

MAX_BODY_BYTES = 16 * 1024  # the API accepts no more than a name, a query and a few words
MAX_DRAFT_BYTES = 256 * 1024  # the form of a digest sends each note twice, as it was and as it is
BODY_TIMEOUT_S = 10.0
_METHODS_WITHOUT_BODY = ("GET", "HEAD")


class BodyLimitMiddleware:
    """Reads the complete body before it passes a request on. Responds with 413 or 408 if it is too large or slow."""

    def __init__(self, app: ASGIApp, timeout_s: float = BODY_TIMEOUT_S) -> None:
        self._app, self._timeout_s = app, timeout_s

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http" or scope["method"] in _METHODS_WITHOUT_BODY:
            await self._app(scope, receive, send)
            return
        limit_bytes = MAX_DRAFT_BYTES if "/editor/" in scope["path"] else MAX_BODY_BYTES
        try:
            async with asyncio.timeout(self._timeout_s):
                body = await _read_body(receive, limit_bytes)
        except TimeoutError:
            detail = f"The request body must arrive within {self._timeout_s:g} s; send it again."
            await Problem(408, "Too slow", detail).response()(scope, receive, send)
            return
        if body is None:
            detail = f"The request body may have {limit_bytes} bytes at most; send less."
            await Problem(413, "Too large", detail).response()(scope, receive, send)
            return
        buffered: list[Message] = [{"type": "http.request", "body": body, "more_body": False}]

        async def receive_buffered() -> Message:
            return buffered.pop() if buffered else await receive()

        await self._app(scope, receive_buffered, send)


async def _read_body(receive: Receive, limit_bytes: int) -> bytes | None:
    """Return the request's body, or None if it is too large. After a disconnect, return the part that arrived."""
    body = b""
    while True:
        message = await receive()
        body += message.get("body", b"")
        if len(body) > limit_bytes:
            return None
        if not message.get("more_body", False):
            return bytes(body)
