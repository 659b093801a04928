"""Reads the records of a JSON file in any common layout: JSON Lines, a list, or an object that holds the list."""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from io import BytesIO
from pathlib import Path
from typing import Any

from aggregator.errors import BadInput
from aggregator.text import jsonlines
from aggregator.text.encodings import decode_text

MAX_DEPTH = 3  # levels of nested objects that are searched for the list

_STRING_OR_LAST_COMMA = re.compile(r'("(?>(?:[^"\\]|\\.)*)"?)|,(?=\s*[\]}])')

IsRecord = Callable[[Mapping[str, Any]], bool]


def read_json_records(path: Path, is_record: IsRecord) -> Iterator[jsonlines.Line]:
    """The numbered records of a file. A bad record does not stop the others.

    is_record: whether an object is a record rather than a container of records.
    Raises OSError, and BadInput for an unknown encoding or a document that is not valid JSON.
    """
    with path.open("rb") as file:
        first_line = next((line for line in file if line.strip()), b"")
        file.seek(0)
        fields = jsonlines.parse_line(1, first_line).fields
        if fields is not None and is_record(fields):
            yield from jsonlines.load(file)  # streamed, because such a file may have any length
            return
        text = decode_text(file.read())
    if text is None:
        raise BadInput(f"{str(path)!r} is neither UTF-8 nor Windows-1252; save it as UTF-8")
    try:
        records = _find_records(json.loads(_STRING_OR_LAST_COMMA.sub(r"\1", text)), is_record)
    except (ValueError, RecursionError) as error:
        lines = list(jsonlines.load(BytesIO(text.encode("utf-8", "replace"))))
        if sum(line.fields is None for line in lines) > max(1, len(lines) / 2):  # a document, and not JSON Lines
            raise BadInput(f"{str(path)!r} is not valid JSON ({error}); correct it there") from None
        yield from lines
        return
    for number, record in enumerate(records, 1):
        if isinstance(record, dict):
            yield jsonlines.Line(number, record)
        else:
            yield jsonlines.Line(number, None, "it is not a JSON object")


def _find_records(value: Any, is_record: IsRecord, depth: int = 0) -> list[Any]:
    """The longest list of records in a value. If there is none, the value is the only record."""
    if isinstance(value, list):
        return value
    if not isinstance(value, dict) or is_record(value) or depth == MAX_DEPTH:
        return [value]
    candidates = []
    for child in value.values():
        records = _find_records(child, is_record, depth + 1)
        if records and isinstance(records[0], dict) and is_record(records[0]):
            candidates.append(records)
    return max(candidates, key=len, default=[value])
