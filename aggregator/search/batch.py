"""Fills a temporary index with the stories of a file, and reads a file of queries."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import islice
from typing import Any

from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.model import Story
from aggregator.people import Tagger
from aggregator.text import jsonlines
from aggregator.text.days import parse_iso_datetime
from aggregator.text.jsonlines import Line

BATCH = 500  # stories in one write


@dataclass(frozen=True, slots=True)
class Asked:
    """A query of a file. qid: None if the line could not be read; `error` then gives the reason."""

    qid: object
    query: str = ""
    error: str = ""


def fill(index: Index, lines: Iterable[Line], tagger: Tagger) -> tuple[int, tuple[str, ...]]:
    """Tag stories {id, title, text or body, published?} with their people, and store them.

    Returns the number of stories, and a sentence for each line that is no story.
    """
    faults: list[str] = []
    stories = _stories(lines, tagger, faults)
    count = 0
    while batch := tuple(islice(stories, BATCH)):
        index.put(batch)
        count += len(batch)
    index.refresh()
    return count, tuple(faults)


def queries(lines: Iterable[Line]) -> Iterator[Asked]:
    """The query of each line {qid, query}."""
    for line in lines:
        try:
            fields = _fields(line, "qid")
            yield Asked(fields["qid"], jsonlines.get_text(fields, "query"))
        except BadInput as error:
            yield Asked(None, error=str(error))


def _stories(lines: Iterable[Line], tagger: Tagger, faults: list[str]) -> Iterator[Story]:
    for line in lines:
        try:
            yield _story(line, tagger)
        except BadInput as error:
            faults.append(str(error))


def _story(line: Line, tagger: Tagger) -> Story:
    fields = _fields(line, "id")
    title, body = (
        jsonlines.get_text(fields, "title"),
        jsonlines.get_text(fields, "text" if "text" in fields else "body"),
    )
    key, read = str(fields["id"]), datetime.now(UTC)
    tagging = tagger.tag(title, body)
    return Story(
        id=key,
        url=key,
        canonical_url=key,
        site="",
        fetched=read,
        first_seen=read,
        title=title,
        published=_published(line, jsonlines.get_text(fields, "published")),
        body=body,
        people=tagging.people,
        mentions=tagging.mentions,
        names=tagging.names,
        text_hash=key,  # unique, so that no story counts as a copy of another
    )


def _fields(line: Line, name: str) -> Mapping[str, Any]:
    if line.fields is None:
        raise BadInput(line.error)
    if not isinstance(line.fields.get(name), str | int) or not str(line.fields[name]):
        raise BadInput(f"line {line.number} has no {name}; write a string or a number")
    return line.fields


def _published(line: Line, text: str) -> datetime | None:
    if not text:
        return None
    try:
        return parse_iso_datetime(text)
    except ValueError:
        raise BadInput(f"line {line.number}: published: {text[:80]!r} is no date; write it as 2026-11-05") from None
