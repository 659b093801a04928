"""FastAPI dependencies for pages that change shared things: the submitted form, and the session that may send it."""

import hmac
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Annotated
from urllib.parse import parse_qs, urlencode

from fastapi import Depends, HTTPException, Request

from aggregator.web.requests.api_keys import Scope
from aggregator.web.requests.current_session import load_request_session
from aggregator.web.requests.dependencies import CurrentContext, limit_key_rate
from aggregator.web.requests.origin import require_same_origin
from aggregator.web.requests.sessions import Session

CSRF_FIELD = "csrf_token"
_NOT_SIGNED_IN = "You are not signed in, so nothing was changed. Sign in and try again"


@dataclass(frozen=True, slots=True)
class SubmittedForm:
    """The fields of a URL-encoded form. A missing field is empty."""

    values: Mapping[str, list[str]]

    def __getitem__(self, name: str) -> str:
        return self.values.get(name, [""])[0].strip()

    def getlist(self, name: str) -> tuple[str, ...]:
        return tuple(self.values.get(name, ()))


async def _read_form(request: Request) -> SubmittedForm:
    return SubmittedForm(parse_qs((await request.body()).decode(errors="replace")))


Form = Annotated[SubmittedForm, Depends(_read_form)]


def _load_session(context: CurrentContext) -> Session | None:
    return load_request_session(context)


OptionalSession = Annotated[Session | None, Depends(_load_session)]


def require_own_form(session: OptionalSession, form: Form) -> None:
    """Raise HTTPException 403 unless the submitted form was shown to the one who sends it.

    This is a FastAPI dependency. A form of a session has that session's CSRF token, and a visitor's form has none.
    """
    if session is None and form[CSRF_FIELD]:
        raise HTTPException(403, _NOT_SIGNED_IN)
    if session and not hmac.compare_digest(form[CSRF_FIELD].encode(), session.csrf_token.encode()):
        raise HTTPException(403, "This form is from another session. Reload its page and try again")


class RequireSession:
    """A dependency that returns the request's session, and protects a POST against other sites.

    Without a suitable session, a GET is redirected to the sign-in page. Raises HTTPException 403 or 429.
    scope: what the key must allow; None accepts any key.
    """

    def __init__(self, scope: Scope | None) -> None:
        self._scope = scope

    def __call__(self, request: Request, context: CurrentContext, session: OptionalSession, form: Form) -> Session:
        is_write = request.method != "GET"
        is_allowed = session is not None and (self._scope is None or self._scope in session.key.may)
        if not is_allowed and not is_write:
            target = f"{request.url.path}?{request.url.query}".removesuffix("?")
            raise HTTPException(303, "Sign in first", {"Location": f"/sign-in?{urlencode({'next': target})}"})
        if session is None:
            raise HTTPException(403, _NOT_SIGNED_IN)
        if not is_allowed:
            raise HTTPException(403, f"This needs a key with the permission {self._scope!r}. Sign in with another key")
        if is_write:
            require_same_origin(request, context)
            require_own_form(session, form)
            limit_key_rate(request, session.key)
        return session


AnySession = Annotated[Session, Depends(RequireSession(None))]
WatchSession = Annotated[Session, Depends(RequireSession("watch"))]
ReviewSession = Annotated[Session, Depends(RequireSession("review"))]
