"""Says whom one word was taken for, in responses that lack the notes of a search."""

import json
from collections.abc import Iterable

from fastapi import Request, Response

from aggregator.web.context import AppContext
from aggregator.web.requests.dependencies import CurrentContext
from aggregator.web.requests.parameters import MAX_VALUES

NOTES_HEADER = "Search-Notes"
MAX_HEADER_CHARS = 2_500  # by default, nginx refuses a response whose headers exceed 4 KiB


def list_word_notes(context: AppContext, names: Iterable[str]) -> list[str]:
    """Return sentences that tell the reader whom the names in a request's filters were taken for.

    Only a single word that stands for a longer name gets one, and a value that was split into two names.
    """
    meanings = (context.interpret_pair(name) or context.interpret_word(name) for name in dict.fromkeys(names))
    return [meaning.note for meaning in meanings if meaning]


def build_notes_header(notes: list[str]) -> dict[str, str]:
    """Return the header with as many of the notes as fit, as a JSON list. Without notes there is no header."""
    while len(json.dumps(notes)) > MAX_HEADER_CHARS:
        notes = notes[:-1]
    return {NOTES_HEADER: json.dumps(notes)} if notes else {}


def add_notes_header(request: Request, response: Response, context: CurrentContext) -> None:
    """Add a response header with notes on whom the one-word names in the request's filters were taken for.

    This is a FastAPI dependency for an endpoint that takes filters and returns a list.
    """
    names = [*request.query_params.getlist(field)[:MAX_VALUES] for field in ("celebrity", "about")]
    response.headers.update(build_notes_header(list_word_notes(context, names)))
