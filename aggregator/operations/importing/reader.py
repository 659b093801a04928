"""Reads the records of a file that is imported, which is a table or JSON."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

from aggregator.errors import BadInput
from aggregator.index.takedowns import normalise_url
from aggregator.operations.importing.fields import FIELD_NAMES, FULL_URL, REQUIRED_FIELDS, find_field, map_fields
from aggregator.operations.importing.guesses import (
    find_address_column,
    find_date_columns,
    parse_address,
    parse_past_date,
)
from aggregator.operations.importing.records import read_exported_state
from aggregator.operations.importing.values import is_missing
from aggregator.reading.dates.given import detect_day_first
from aggregator.utils import json_records, tables
from aggregator.utils.json_layout import RecordOutline
from aggregator.utils.printable import sanitize

MAX_NAMED_COLUMNS = 5  # in a note
MAX_UNUSED_FIELDS = 30  # in the note about a JSON file
_FIELDS_OF_READ = {"canonical_url", "dropped", "published_source"}  # by which its output is recognised
_MARKS_AND_SPACES = b"\xef\xbb\xbf\xff\xfe \t\r\n"  # the byte order marks of UTF-8 and UTF-16, and white space


@dataclass(frozen=True, slots=True)
class _FileRecord:
    """One record of a file.

    place: such as "line 3". fields: what a story is built from. cells: all values, by the names in the file.
    error: why the record cannot be read.
    """

    place: str
    fields: Mapping[str, Any]
    cells: Mapping[str, Any]
    error: str

    def text(self, column: str) -> str:
        return str(self.cells.get(column) or "").strip()


class ImportReader:
    """Finds out how a file gives its addresses and dates, and then reads it. Raises BadInput if it cannot be read.

    is_day_first: whether a date such as 05/11/2026 begins with the day, or None if the file doesn't show that.
    """

    def __init__(self, path: Path, now: datetime) -> None:
        self._path = path
        self._now = now
        self._is_table = _is_table(path)
        self._is_record = _has_required_fields
        self._url_column = ""  # these two are set only if they were recognised by their content
        self._date_column = ""
        if not self._has_known_urls():
            self._is_record = _has_title_and_no_stories
            self._url_column = find_address_column(record.cells for record in self._scan())
        self._date_candidates = find_date_columns((record.cells for record in self._scan()), now)
        if len(self._date_candidates) == 1:
            (self._date_column,) = self._date_candidates
        self.is_day_first = detect_day_first(map(self._date_text, self._scan()))

    @property
    def is_date_guessed(self) -> bool:
        """Whether the dates come from a column that was recognised only by its content."""
        return bool(self._date_column)

    def is_news_without_date(self, fields: Mapping[str, Any]) -> bool:
        """Return whether a record is news even without a date.

        That holds for the output of `aggregator read`, and for our JSON export, which marks history. No table does.
        """
        return not self._is_table and (fields.keys() >= _FIELDS_OF_READ or bool(read_exported_state(fields)))

    def read(self, report: Callable[[str], object]) -> Iterator[tuple[str, Mapping[str, Any] | str]]:
        """Yield the place of each record, such as "line 3", and its fields or why they cannot be read.

        report: gets a note for each assumption that is made about the file.
        """
        if self._url_column:
            report(f"the urls are taken from the column {self._url_column[:60]!r}")
        if self._date_column:
            report(f"the dates are taken from the column {self._date_column[:60]!r}")
        elif self._date_candidates:
            names = ", ".join(repr(name[:60]) for name in self._date_candidates[:MAX_NAMED_COLUMNS])
            report(f"several columns have dates, so none of them is used: {names}")
        unused: dict[str, None] = {}  # in the order of the file
        for record in self._scan(report):
            if not self._is_table and len(unused) <= MAX_UNUSED_FIELDS:
                unused |= dict.fromkeys(self._find_unused_fields(record))
            yield record.place, record.error or self._with_guessed_fields(record)
        if unused:
            report(_describe_unused(list(unused)))

    def _find_unused_fields(self, record: _FileRecord) -> list[str]:
        """Return the unknown fields that have a value. Our own export has none, as its other fields are computed."""
        if read_exported_state(record.fields):
            return []
        used = (self._url_column, self._date_column, "_embedded")
        filled = [name for name, value in record.cells.items() if not is_missing(value)]
        return [name for name in filled if name not in used and not find_field(name)]

    def _with_guessed_fields(self, record: _FileRecord) -> Mapping[str, Any]:
        """Return a record's fields and its values in the guessed columns. One that doesn't fit there is left out."""
        fields = dict(record.fields)
        if self._url_column and parse_address(record.text(self._url_column)):
            fields["url"] = record.text(self._url_column)
        if self._date_column and parse_past_date(record.text(self._date_column), self._now, self.is_day_first):
            fields["published"] = record.text(self._date_column)
        return fields

    def _has_known_urls(self) -> bool:
        with suppress(BadInput):  # large JSON Lines are refused until their records are recognised
            return any(map_fields(record.fields)["url"] for record in self._scan())
        return False

    def _date_text(self, record: _FileRecord) -> str:
        if self._date_column:
            return record.text(self._date_column)
        return str(map_fields(record.fields)["published"] or "")

    def _scan(self, report: tables.Warn = lambda note: None) -> Iterator[_FileRecord]:
        """Read the file from its start."""
        return self._scan_table(report) if self._is_table else self._scan_json(report)

    def _scan_table(self, report: tables.Warn) -> Iterator[_FileRecord]:
        guessed = {name: (name,) for name in (self._url_column, self._date_column) if name}  # so they count as used
        for row in tables.read_table(self._path, {**FIELD_NAMES, **guessed}, REQUIRED_FIELDS, report):
            fields = {field: texts[0] for field, texts in row.fields.items()}
            fields["url"] = _row_url(row)
            yield _FileRecord(f"line {row.line}", fields, row.cells, row.error)

    def _scan_json(self, report: tables.Warn) -> Iterator[_FileRecord]:
        for record in json_records.read_json_records(self._path, self._is_record, report, self._outline):
            fields = record.fields or {}
            cells = {name: _unwrap_single(value) for name, value in fields.items()}
            yield _FileRecord(f"record {record.number}", fields, cells, record.error)

    def _outline(self, fields: Mapping[str, Any]) -> RecordOutline:
        values = map_fields(fields)
        url = values["url"] or fields.get(self._url_column) or ""
        return RecordOutline(normalise_url(str(url)), len(str(values["body"] or "")), bool(values["published"]))


def _unwrap_single(value: Any) -> Any:
    return value[0] if isinstance(value, list) and len(value) == 1 else value


def _describe_unused(names: list[str]) -> str:
    shown = ", ".join(sanitize(name[:60]) for name in names[:MAX_UNUSED_FIELDS])
    rest = " and others" if len(names) > MAX_UNUSED_FIELDS else ""
    return f"fields that are not used: {shown}{rest}"


def _is_table(path: Path) -> bool:
    """Return whether a file is a table rather than JSON. One that starts with a bracket is JSON, whatever its name."""
    try:
        with path.open("rb") as file:
            start = file.read(1024)
    except OSError as error:
        raise BadInput(f"{str(path)!r} cannot be read ({error.strerror}). Give a JSON Lines file or a table") from error
    start = start.replace(b"\0", b"")  # in UTF-16, every second byte of ASCII text is zero
    start = start.lstrip(_MARKS_AND_SPACES)
    if not start or start.startswith((b"{", b"[")):
        return False
    return "json" not in path.suffix.lower()


def _row_url(row: tables.Row) -> str:
    """Return the URL of a row. In a workbook, it may be the target of a link in the cell of the URL or of the title.

    A full URL that the cell shows comes first, because a cell keeps its old link when somebody edits its text.
    """
    text = row.text("url")
    if FULL_URL.fullmatch(text):
        return text
    return row.links.get("url") or text or row.links.get("title", "")


def _has_required_fields(fields: Mapping[str, Any]) -> bool:
    values = map_fields(fields)
    return all(values[name] for name in REQUIRED_FIELDS)


def _has_title_and_no_stories(fields: Mapping[str, Any]) -> bool:
    """Return whether an object may be a story whose address has an unknown name, and is not a feed with a title."""
    for value in fields.values():
        if isinstance(value, list) and any(isinstance(item, dict) and "title" in item for item in value):
            return False
    return bool(map_fields(fields)["title"])
