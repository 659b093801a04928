"""Reads a JSON list in pieces, so that its length doesn't matter."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, TextIO

from aggregator.utils.jsonlines import MAX_LINE_BYTES

CHUNK_CHARS = 1 << 20
MAX_ITEM_CHARS = MAX_LINE_BYTES
_SEPARATOR = re.compile(r"[\s,]*")
_ITEM_END = re.compile(r"\s*[,\]]")
_NEXT_OBJECT = re.compile(r"\}\s*,\s*\{")


@dataclass(frozen=True, slots=True)
class BadItem:
    """Stands for an item that can't be read. reason: continues "record 3 ...". is_last: nothing after it is read."""

    reason: str
    is_last: bool


def read_json_list(file: TextIO) -> Iterator[Any]:
    """Yield the items of the list that a file consists of. Raises ValueError, with a reason that names the item."""
    start = file.read(CHUNK_CHARS).lstrip().removeprefix("[")
    for number, item in enumerate(read_items(file, start, MAX_ITEM_CHARS, ends_file=True), 1):
        if isinstance(item, BadItem):
            raise ValueError(f"record {number} {item.reason}")
        yield item


def read_items(file: TextIO, text: str, max_item_chars: int, *, ends_file: bool = False) -> Iterator[Any]:
    """Yield the items of a list. After a `BadItem`, it goes on with the next object if there is one.

    text: what has already been read after the opening bracket.
    ends_file: raise ValueError if more text follows the list.
    """
    decoder = json.JSONDecoder()
    position = 0
    while True:
        separator = _SEPARATOR.match(text, position)
        position = separator.end() if separator else position
        if text.startswith("]", position):
            if ends_file and (text[position + 1 :] + file.read(CHUNK_CHARS)).strip():
                raise ValueError("the end of the list is followed by more text")
            return
        try:
            item, end = decoder.raw_decode(text, position)
        except ValueError, RecursionError:
            end = None
        if end is not None and _ITEM_END.match(text, end):  # otherwise a number may go on in the next chunk
            yield item
            position = end
            continue

        is_too_long = len(text) - position > max_item_chars
        if not is_too_long and (chunk := file.read(CHUNK_CHARS)):
            text, position = text[position:] + chunk, 0
            continue
        if end is not None and isinstance(item, dict) and not ends_file:  # only a comma or the last bracket is missing
            yield item
            position = end
            continue
        next_object = _NEXT_OBJECT.search(text, position)
        cause = f"longer than the limit of {max_item_chars:,} characters" if is_too_long else "the list is not closed"
        yield BadItem(f"is not JSON, or {cause}", is_last=next_object is None)
        if next_object is None:
            return
        position = next_object.end() - 1
