"""Middleware for security headers, caching headers and conditional requests."""

from email.utils import parsedate_to_datetime
from hashlib import blake2b
from typing import Any

from starlette.datastructures import Headers, MutableHeaders
from starlette.requests import HTTPConnection
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from aggregator.web.requests import sessions

POLICY = (
    "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'self'; img-src 'self'; form-action 'self'; "
    "base-uri 'none'; frame-ancestors 'none'"
)
SECURITY_HEADERS = {
    "Content-Security-Policy": POLICY,
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "same-origin",  # so that outlets don't learn what was searched for
    "Cross-Origin-Opener-Policy": "same-origin",
}
SECRET_FOLDERS = ("/unsubscribe/", "/confirm/", "/feeds/watches/")  # the rest of such a path is a secret
MAX_AGE_S = 30  # crawls add stories every minute


def hide_secret(path: str) -> str:
    """Return a request's path as it may be logged, which is without the secret of a link."""
    for folder in SECRET_FOLDERS:
        if folder in path:
            return f"{path.partition(folder)[0]}{folder}..."
    return path


def _choose_security_headers(path: str) -> dict[str, str]:
    """Return the security headers for a request's path, which may begin with the prefix of WEB_ADDRESS.

    A page with a secret in its path doesn't send that even to this site, whose proxy logs the header Referer.
    """
    if any(folder in path for folder in SECRET_FOLDERS):
        return SECURITY_HEADERS | {"Referrer-Policy": "strict-origin"}  # "no-referrer" would hide a form's Origin too
    return SECURITY_HEADERS


class SecurityHeadersMiddleware:
    """Adds the security headers that a response doesn't set itself."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        async def send_with_headers(message: Message) -> None:
            if message["type"] == "http.response.start":
                headers = MutableHeaders(scope=message)
                for name, value in _choose_security_headers(scope["path"]).items():
                    headers.setdefault(name, value)
            await send(message)

        await self._app(scope, receive, send_with_headers)


class ETagMiddleware:
    """Adds ETag and Cache-Control to 200 responses, and answers conditional requests with 304. Also implements HEAD."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http" or scope["method"] not in ("GET", "HEAD"):
            await self._app(scope, receive, send)
            return
        response = _BufferedResponse()
        await self._app({**scope, "method": "GET"}, receive, response.send)
        start, body = response.start, b"".join(response.chunks)
        if sessions.COOKIE in HTTPConnection(scope).cookies:  # or "Back" would show the page after signing out
            MutableHeaders(scope=start).setdefault("Cache-Control", "no-store")
        if start["status"] == 200:
            request_headers, headers = Headers(scope=scope), MutableHeaders(scope=start)
            headers["ETag"] = f'W/"{blake2b(body, digest_size=12).hexdigest()}"'  # weak, as the body may be compressed
            headers.setdefault("Cache-Control", _cache_control(request_headers))
            if _is_not_modified(request_headers, headers):
                start, body = {**start, "status": 304}, b""
                del MutableHeaders(scope=start)["content-length"]
        await send(start)
        await send({"type": "http.response.body", "body": b"" if scope["method"] == "HEAD" else body})


class _BufferedResponse:
    """Collects a response in memory. All of the application's responses are small."""

    def __init__(self) -> None:
        self.start: dict[str, Any] = {}
        self.chunks: list[bytes] = []

    async def send(self, message: Message) -> None:
        if message["type"] == "http.response.start":
            self.start = dict(message)
        else:
            self.chunks.append(message.get("body", b""))


def _cache_control(request: Headers) -> str:
    """Return the Cache-Control value for the response to a request with these headers.

    Shared caches must not store a response to a request with an API key or a cookie.
    """
    if "authorization" in request:
        return "no-store"
    return "private, no-cache" if "cookie" in request else f"public, max-age={MAX_AGE_S}"


def _is_not_modified(request: Headers, response: Headers) -> bool:
    if "if-none-match" in request:
        tags = {tag.strip().removeprefix("W/") for tag in request["if-none-match"].split(",")}
        return tags == {"*"} or response["etag"].removeprefix("W/") in tags
    try:  # only feeds have Last-Modified
        return parsedate_to_datetime(request["if-modified-since"]) >= parsedate_to_datetime(response["last-modified"])
    except KeyError, ValueError, TypeError:  # a date is missing, invalid, or has no time zone
        return False
