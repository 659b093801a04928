"""Remembers in a cookie when a reader last visited the front page."""

import re
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from fastapi import Request, Response

COOKIE = "visit"
COOKIE_MAX_AGE_S = 400 * 24 * 3600  # the longest that browsers allow
VISIT_GAP = timedelta(minutes=30)  # a shorter pause doesn't start a new visit, so reloading loses nothing
_TIMES = re.compile(r"([0-9]{1,10})-([0-9]{1,10})")


@dataclass(frozen=True, slots=True)
class Visit:
    """previous: when the visit before this one ended; None if this is the first. now: the time of this request."""

    previous: datetime | None
    now: datetime


def read_visit(request: Request, now: datetime) -> Visit:
    """Read the time of the reader's previous visit from the request's cookie.

    A missing or invalid cookie counts as a first visit.
    """
    match = _TIMES.fullmatch(request.cookies.get(COOKIE, ""))
    if match is None:
        return Visit(None, now)
    previous, latest = (min(now, datetime.fromtimestamp(int(seconds), UTC)) for seconds in match.groups())
    if now - latest > VISIT_GAP:
        return Visit(latest, now)
    return Visit(previous if previous.timestamp() else None, now)


def record_visit(request: Request, response: Response, visit: Visit) -> None:
    if "prefetch" in request.headers.get("sec-purpose", ""):
        return
    value = f"{int(visit.previous.timestamp()) if visit.previous else 0}-{int(visit.now.timestamp())}"
    is_secure = request.url.scheme == "https"
    response.set_cookie(COOKIE, value, max_age=COOKIE_MAX_AGE_S, httponly=True, samesite="lax", secure=is_secure)
