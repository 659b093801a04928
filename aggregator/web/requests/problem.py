"""Error responses in the format of RFC 9457, and the errors of write requests."""

import json
from collections.abc import Mapping
from dataclasses import asdict, dataclass

from starlette.responses import Response

from aggregator.errors import AggregatorError

MEDIA_TYPE = "application/problem+json"


@dataclass(frozen=True, slots=True)
class Problem:
    """title: the kind of problem. detail: what went wrong, and what to do about it."""

    status: int
    title: str
    detail: str

    def response(self, headers: Mapping[str, str] | None = None) -> Response:
        """Return the problem as a JSON response."""
        return Response(json.dumps(asdict(self)), self.status, dict(headers or {}), MEDIA_TYPE)


class Conflict(AggregatorError):
    """The request contradicts what is stored."""


class WriteFailed(AggregatorError):
    """The server could not store a change. Its log has the reason."""
