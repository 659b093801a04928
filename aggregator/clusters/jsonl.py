"""Groups stories from a JSON Lines file into events, for `aggregator clusters`."""

from collections.abc import Iterator
from typing import Any, BinaryIO

from aggregator.clusters.assigner import assign_events
from aggregator.clusters.profiles import profile
from aggregator.clusters.window import ClusterInput
from aggregator.errors import BadInput
from aggregator.people import Tagger
from aggregator.people.spelling.language import detect_language
from aggregator.utils import jsonlines


def assign_lines(file: BinaryIO, tagger: Tagger) -> Iterator[str]:
    """Read all lines {id, title, text, published?, language?}, then yield a line {id, cluster} for each, in order.

    An invalid line yields {id, line, error}, with a null id if it has none. The other lines are not affected.
    """
    stories: dict[str, ClusterInput] = {}
    results = [_read_line(line, stories, tagger) for line in jsonlines.load(file)]
    event_ids = assign_events(stories.values())
    for result in results:
        if "error" not in result:
            result["cluster"] = _decode_id(event_ids[_encode_id(result["id"])])
        yield jsonlines.dump(result)


def _read_line(line: jsonlines.Line, stories: dict[str, ClusterInput], tagger: Tagger) -> dict[str, Any]:
    """Add the line's story to *stories*. Returns its result, still without the cluster."""
    story_id = None
    try:
        if line.fields is None:
            raise BadInput(line.error)
        story_id = _check_id(line.fields.get("id"))
        key = _encode_id(story_id)
        if key in stories:
            raise BadInput(f"id: {story_id!r} was on an earlier line; give each story its own id")
        title, text = jsonlines.get_text(line.fields, "title"), jsonlines.get_text(line.fields, "text")
        declared = line.fields.get("language")
        published = jsonlines.get_datetime(line.fields, "published")
    except BadInput as error:
        return {"id": story_id, "line": line.number, "error": str(error)}
    language = declared if declared and isinstance(declared, str) else detect_language(f"{title}\n{text}")
    stories[key] = ClusterInput(key, profile(title, text, tagger.tag(title, text).people, language), published)
    return {"id": story_id}


def _check_id(value: object) -> str | int:
    if not isinstance(value, str | int) or isinstance(value, bool):
        raise BadInput("id: it is missing or invalid; use a string or an integer")
    return value


def _encode_id(story_id: str | int) -> str:
    """Encode a story id as a string, with a prefix that keeps 1 and "1" apart."""
    return f"n{story_id}" if isinstance(story_id, int) else f"t{story_id}"


def _decode_id(key: str) -> str | int:
    return int(key[1:]) if key[0] == "n" else key[1:]
