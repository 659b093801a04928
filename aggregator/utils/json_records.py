"""Reads the records of a JSON file in any common layout: JSON Lines, a list, or an object that holds lists."""

import json
import re
from collections.abc import Callable, Iterable, Iterator
from io import BytesIO
from itertools import islice
from pathlib import Path
from typing import Any

from aggregator.errors import BadInput
from aggregator.utils import jsonlines
from aggregator.utils.encodings import decode_text, detect_encoding
from aggregator.utils.json_layout import IsRecord, Outline, RecordFinder, RecordOutline
from aggregator.utils.json_lists import read_json_list

MAX_DOCUMENT_BYTES = 64 << 20  # that are read at once; a larger file must be JSON Lines or a list
SAMPLE_LINES = 20  # of such a file, one of which is a record if it is JSON Lines

_STRING_OR_LAST_COMMA = re.compile(r'("(?>(?:[^"\\]++|\\.)*)"?)|,(?=\s*[\]}])')


def read_json_records(
    path: Path,
    is_record: IsRecord,
    report: Callable[[str], object] = lambda note: None,
    outline: Outline = lambda record: RecordOutline(),
) -> Iterator[jsonlines.Line]:
    """Yield the numbered records of a file. A bad record does not stop the others.

    is_record: whether an object is a record rather than a container of records.
    report: gets notes on which parts of a document are used. outline: helps to choose among them.
    Raises OSError, and BadInput for a damaged encoding, or for a document that is too large or is not valid JSON.
    """
    is_large = path.stat().st_size > MAX_DOCUMENT_BYTES
    with path.open("rb") as file:
        first_lines = islice(jsonlines.load(file), SAMPLE_LINES if is_large else 1)
        if any(line.fields is not None and is_record(line.fields) for line in first_lines):
            file.seek(0)
            yield from jsonlines.load(file)  # streamed, because such a file may have any length
            return
    yield from _read_large_list(path) if is_large else _read_document(path, RecordFinder(is_record, outline), report)


def _read_large_list(path: Path) -> Iterator[jsonlines.Line]:
    encoding = detect_encoding(path)
    with path.open(encoding=encoding.charset, errors=encoding.errors) as file:
        if not file.read(1024).lstrip().startswith("["):
            raise BadInput(
                f"{str(path)!r} is larger than the limit of {MAX_DOCUMENT_BYTES:,} bytes for a JSON object; save it as "
                f"a list of records, or as JSON Lines in UTF-8, with at most {jsonlines.MAX_LINE_BYTES:,} bytes in each"
            )
        file.seek(0)
        try:
            yield from _number_records(read_json_list(file))
        except ValueError as error:
            raise BadInput(f"{str(path)!r} cannot be read to its end ({error}); correct it there") from None


def _read_document(path: Path, finder: RecordFinder, report: Callable[[str], object]) -> Iterator[jsonlines.Line]:
    text = decode_text(path.read_bytes(), repr(str(path)), report)
    try:
        value = _parse_json(text)
    except (ValueError, RecursionError) as error:
        lines = list(jsonlines.load(BytesIO(text.encode("utf-8", "replace"))))
        if sum(line.fields is None for line in lines) > max(1, len(lines) / 2):  # a document, and not JSON Lines
            raise BadInput(f"{str(path)!r} is not valid JSON ({error}); correct it there") from None
        yield from lines
        return
    if len(text) > jsonlines.MAX_LINE_BYTES and isinstance(value, dict) and finder.is_record(value):
        yield jsonlines.Line(1, None, f"it is longer than the limit of {jsonlines.MAX_LINE_BYTES:,} bytes; shorten it")
        return
    yield from _number_records(finder.find(value, report))


def _parse_json(text: str) -> Any:
    """Parse JSON that may have a comma after a last item. Removing those takes much memory, so it comes second."""
    try:
        return json.loads(text)
    except ValueError:
        return json.loads(_STRING_OR_LAST_COMMA.sub(r"\1", text))


def _number_records(records: Iterable[Any]) -> Iterator[jsonlines.Line]:
    for number, record in enumerate(records, 1):
        if isinstance(record, dict):
            yield jsonlines.Line(number, record)
        else:
            yield jsonlines.Line(number, None, "it is not a JSON object")
