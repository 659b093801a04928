"""Serves the pages under a path prefix, if WEB_ADDRESS has one (https://example.org/news)."""

import re
from urllib.parse import urlsplit, urlunsplit

from starlette.datastructures import MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

_LOCAL_LINK = re.compile(rb'((?:href|src|action)=")/(?!/)')  # can't match text, where quotation marks are escaped


class PathPrefixMiddleware:
    """Adds the prefix to links and redirects, and strips it from requests if the proxy hasn't already.

    path: the prefix, with a leading slash and no trailing one.
    """

    def __init__(self, app: ASGIApp, path: str) -> None:
        self._app = app
        self._prefix = path

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        pending_start: Message | None = None  # held back until the new length of an HTML body is known

        async def send_with_prefix(message: Message) -> None:
            nonlocal pending_start
            if message["type"] == "http.response.start":
                headers = MutableHeaders(scope=message)
                if "location" in headers:
                    headers["location"] = self._add_prefix(headers["location"])
                if headers.get("content-type", "").startswith("text/html"):
                    pending_start = message
                    return
            elif pending_start:
                body = _LOCAL_LINK.sub(rb"\1" + self._prefix.encode() + b"/", message.get("body", b""))
                message = {**message, "body": body}
                MutableHeaders(scope=pending_start)["content-length"] = str(len(body))
                await send(pending_start)
                pending_start = None
            await send(message)

        if self._has_prefix(scope["path"]):
            scope["path"] = scope["path"].removeprefix(self._prefix) or "/"  # in place, because the metrics read it
            scope["raw_path"] = scope["path"].encode()
        await self._app(scope, receive, send_with_prefix)

    def _has_prefix(self, path: str) -> bool:
        return f"{path}/".startswith(f"{self._prefix}/")

    def _add_prefix(self, url: str) -> str:
        """Return a redirect's URL without scheme and host, and with the path prefix if it lacks it.

        All redirects are local. The router adds a host, which behind a proxy is not the public one.
        """
        parts = urlsplit(url)._replace(scheme="", netloc="")
        if self._has_prefix(parts.path):
            return urlunsplit(parts)
        return urlunsplit(parts._replace(path=f"{self._prefix}{parts.path}"))
