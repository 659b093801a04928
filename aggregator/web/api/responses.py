"""Describes the responses of endpoints for OpenAPI: an example of a successful one, and the possible errors."""

import json
from pathlib import Path
from typing import Any

_ERROR_DESCRIPTIONS = {
    400: "A parameter has a value that can't be understood.",
    401: "The API key is missing or unknown; `detail` says how to create one.",
    403: "The API key lacks the required scope.",
    404: "Not found; `detail` suggests similar names, if there are any.",
    408: "The request body took too long to arrive.",
    409: "The request contradicts what is stored; `detail` says how.",
    413: "The request body is too large.",
    422: "A parameter is missing, too long or of the wrong type.",
    429: "Too many requests; Retry-After says when to try again.",
    503: "The index is unavailable; try again later.",
}
_PROBLEM_SCHEMA = {
    "type": "object",
    "required": ["status", "title", "detail"],
    "properties": {"status": {"type": "integer"}, "title": {"type": "string"}, "detail": {"type": "string"}},
}
_HEAD_TOO_LARGE = {  # the server refuses such a request before the application sees it
    "description": "The URL and the headers are too long.",
    "content": {"text/plain": {"schema": {"type": "string"}}},
}

FILE = Path(__file__).parent / "examples.json"  # written from the demo's stories by `python -m tests.web.examples`
EXAMPLES: dict[str, Any] = json.loads(FILE.read_text(encoding="utf-8"))


def documented(example: str, *errors: int, also: int = 200) -> dict[int | str, dict[str, Any]]:
    """Build an endpoint's OpenAPI `responses`, with an example of success and the possible errors.

    example: a key of EXAMPLES. errors: statuses besides the usual ones. also: a second status for success.
    """
    success = {"content": {"application/json": {"example": EXAMPLES[example]}}}
    return {200: success, also: success, **error_responses(*errors)}


def error_responses(*errors: int) -> dict[int | str, dict[str, Any]]:
    """Build the OpenAPI descriptions of the errors that any endpoint can return, and of these further statuses."""
    content = {"application/problem+json": {"schema": _PROBLEM_SCHEMA}}
    statuses = sorted({400, 422, 429, 503, *errors})
    problems: dict[int | str, dict[str, Any]] = {
        status: {"description": _ERROR_DESCRIPTIONS[status], "content": content} for status in statuses
    }
    return {**problems, 431: _HEAD_TOO_LARGE}
