"""Reads a JSON list in pieces, so that its length doesn't matter."""

import json
import re
from collections.abc import Iterator
from typing import Any, TextIO

from aggregator.text.jsonlines import MAX_LINE_BYTES

CHUNK_CHARS = 1 << 20
MAX_ITEM_CHARS = MAX_LINE_BYTES
_SEPARATOR = re.compile(r"[\s,]*")
_ITEM_END = re.compile(r"\s*[,\]]")


def read_json_list(file: TextIO) -> Iterator[Any]:
    """Yield the items of the list that a file consists of. Raises ValueError, with a reason that names the item."""
    decoder = json.JSONDecoder()
    text, position, number = file.read(CHUNK_CHARS).lstrip().removeprefix("["), 0, 1
    while True:
        separator = _SEPARATOR.match(text, position)
        position = separator.end() if separator else position
        if text.startswith("]", position):
            _check_nothing_follows(text[position + 1 :] + file.read(CHUNK_CHARS))
            return
        try:
            item, end = decoder.raw_decode(text, position)
        except (ValueError, RecursionError):
            end = None
        if end is not None and _ITEM_END.match(text, end):  # otherwise a number may go on in the next chunk
            yield item
            position, number = end, number + 1
            continue
        if len(text) - position > MAX_ITEM_CHARS:
            raise ValueError(f"record {number} is not JSON, or longer than the limit of {MAX_ITEM_CHARS:,} characters")
        chunk = file.read(CHUNK_CHARS)
        if not chunk:
            raise ValueError(f"record {number} is not JSON, or the list is not closed")
        text, position = text[position:] + chunk, 0


def _check_nothing_follows(rest: str) -> None:
    if rest.strip():
        raise ValueError("the end of the list is followed by more text")
