"""Makes the session of the current request available to every page, for its navigation."""

from contextvars import ContextVar
from dataclasses import dataclass

from starlette.requests import HTTPConnection
from starlette.types import ASGIApp, Receive, Scope, Send

from aggregator.errors import IndexUnavailable
from aggregator.web.context import AppContext
from aggregator.web.requests import sessions


@dataclass(slots=True)
class _SessionCookie:
    """The cookie of one request. session: the one that it stands for, once that has been read."""

    token: str
    session: sessions.Session | None = None


_COOKIE: ContextVar[_SessionCookie | None] = ContextVar("session_cookie", default=None)


class SessionCookieMiddleware:
    """Remembers the session cookie for the duration of a request."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        cookies = HTTPConnection(scope).cookies if scope["type"] == "http" else {}
        token = _COOKIE.set(_SessionCookie(cookies.get(sessions.COOKIE, "")))
        try:
            await self._app(scope, receive, send)
        finally:
            _COOKIE.reset(token)


def load_request_session(context: AppContext) -> sessions.Session | None:
    """Return the session of the current request, which is read from the index only once. Raises IndexUnavailable."""
    cookie = _COOKIE.get()
    if cookie is None:
        return None
    if cookie.session is None:
        cookie.session = sessions.load_session(context.index, cookie.token, context.now().now)
    return cookie.session


def current_session(context: AppContext) -> sessions.Session | None:
    """Return the session of the current request, or None if it has none or the index is unavailable.

    Use this only for what a page shows. A route that needs a session depends on `RequireSession`.
    """
    try:
        return load_request_session(context)
    except IndexUnavailable:  # the page may still come from the cache
        return None
