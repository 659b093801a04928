"""Reads and writes JSON Lines, which have one JSON value on each line."""

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any, BinaryIO

from aggregator.errors import BadInput
from aggregator.utils.days import parse_iso_datetime

MAX_LINE_BYTES = 16 * 1024 * 1024  # a story has a few KB
_UNSAFE = re.compile("[\x7f-\x9f\u2028\u2029]")  # terminal control codes, and separators that some programs split at
_SURROGATE = re.compile("[\ud800-\udfff]")  # these cannot be encoded in UTF-8


@dataclass(frozen=True, slots=True)
class Line:
    """A parsed line. number: from 1. fields: None if it is not a JSON object; `error` then says why."""

    number: int
    fields: Mapping[str, Any] | None
    error: str = ""


def dump(value: Any) -> str:
    """Serialise a value as one line of JSON, without a line feed.

    Control characters and line separators are escaped.
    """
    text = json.dumps(value, ensure_ascii=False, separators=(", ", ": "))
    return _UNSAFE.sub(lambda match: f"\\u{ord(match[0]):04x}", _SURROGATE.sub("\ufffd", text))


def load(file: BinaryIO) -> Iterator[Line]:
    """Parse the non-empty lines of a file. A bad line does not stop the others."""
    for number, raw in enumerate(read_lines(file), 1):
        if raw.strip(b" \t\r\n\xef\xbb\xbf"):
            yield parse_line(number, raw)


def read_lines(file: BinaryIO) -> Iterator[bytes]:
    """Yield the lines of a file as bytes. A line that is too long is truncated, and then fails to parse."""
    while raw := file.readline(MAX_LINE_BYTES):
        rest = raw
        while len(rest) == MAX_LINE_BYTES and not rest.endswith(b"\n"):
            rest = file.readline(MAX_LINE_BYTES)
        yield raw


def get_text(fields: Mapping[str, Any], name: str) -> str:
    """Return a string field, or an empty string if it is missing. Raises BadInput for any other value."""
    value = fields.get(name)
    if value is None:
        return ""
    if not isinstance(value, str):
        raise BadInput(f"{name}: {json.dumps(value)[:80]} is not text; write a string")
    return value


def get_datetime(fields: Mapping[str, Any], name: str) -> datetime | None:
    """Return a timestamp field as a datetime, or None if it is missing. Raises BadInput for any other value."""
    value = get_text(fields, name)
    try:
        return parse_iso_datetime(value) if value else None
    except ValueError:
        raise BadInput(f"{name}: {value!r} is not a timestamp; write it as 2026-11-05T10:00:00Z") from None


def parse_line(number: int, raw: bytes) -> Line:
    """Parse the JSON object on the line with this number."""
    try:
        value = json.loads(raw.decode("utf-8-sig"))
    except (ValueError, RecursionError) as error:
        if len(raw) == MAX_LINE_BYTES and not raw.endswith(b"\n"):  # `read_lines` has truncated it
            return Line(number, None, f"line {number} is longer than the limit of {MAX_LINE_BYTES:,} bytes; shorten it")
        if isinstance(error, UnicodeDecodeError):
            return Line(number, None, f"line {number} is not UTF-8; write one JSON object per line")
        return Line(number, None, f"line {number} is not JSON ({error}); write one JSON object per line")
    if not isinstance(value, dict):
        return Line(number, None, f'line {number} is not a JSON object; write for example {{"id": 1}}')
    return Line(number, value)
