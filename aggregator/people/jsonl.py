"""Tags stories that are given as JSON Lines, for use by other programs."""

import json
from collections.abc import Iterable, Iterator
from typing import Any

from aggregator.errors import BadInput
from aggregator.people.tagger import Tagger
from aggregator.utils import jsonlines

_FORMAT_HINT = "Each line must be a JSON object with id, title and text."


def tag_lines(lines: Iterable[str], tagger: Tagger) -> Iterator[str]:
    """Tag each input line {id, title, text}, and yield a line {id, celebrities: [{id, name, qid, role}]} for it.

    The input id is a string or an integer. An invalid line yields {id, line, error}, with a null id if it has no
    valid one, and processing continues. Blank lines are skipped.
    """
    for line_number, line in enumerate(lines, 1):
        if line.strip():
            yield jsonlines.dump(_tag_line(line, line_number, tagger))


def _tag_line(line: str, line_number: int, tagger: Tagger) -> dict[str, Any]:
    try:
        story = _parse_story(line)
    except BadInput as error:
        message, story_id = error.args
        return {"id": story_id, "line": line_number, "error": message}
    tagging = tagger.tag(story["title"] or "", story["text"] or "")
    people = [
        {"id": person.id, "name": person.name, "qid": person.qid, "role": person.role} for person in tagging.people
    ]
    unknown = [{"id": None, "name": name.name, "qid": None, "role": name.role} for name in tagging.names]
    return {"id": story["id"], "celebrities": people + unknown}


def _parse_story(line: str) -> dict[str, Any]:
    """Return the id, title and text. Raises BadInput with two arguments: the message, and the story's id or None."""
    try:
        value = json.loads(line)
    except (ValueError, RecursionError) as error:
        raise BadInput(f"Invalid JSON: {error}. {_FORMAT_HINT}", None) from error
    if not isinstance(value, dict):
        raise BadInput(f"Expected an object, got {type(value).__name__}. {_FORMAT_HINT}", None)
    story = {field: value.get(field) for field in ("id", "title", "text")}
    if story["id"] is None:
        raise BadInput(f"The id is missing. {_FORMAT_HINT}", None)
    if not isinstance(story["id"], str | int):  # a float could be NaN, which would make the output invalid JSON
        raise BadInput(f"The id must be a string or an integer, not {type(story['id']).__name__}.", None)
    for field in ("title", "text"):
        if not isinstance(story[field], str | None):
            raise BadInput(f"The {field} must be a string, not {type(story[field]).__name__}.", story["id"])
    return story
