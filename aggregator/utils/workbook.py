"""Reads the sheets of an Excel or OpenDocument workbook."""

import errno
import re
import warnings
import zlib
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, closing, contextmanager
from datetime import datetime, time
from functools import partial
from pathlib import Path
from tempfile import TemporaryFile, gettempdir
from typing import IO, Any
from zipfile import ZIP_DEFLATED, BadZipFile, ZipFile

from lxml.etree import XMLSyntaxError
from openpyxl import load_workbook
from openpyxl.utils import get_column_letter, range_boundaries
from openpyxl.utils.exceptions import InvalidFileException

from aggregator.errors import BadInput
from aggregator.utils import opendocument
from aggregator.utils.cell_links import CellLinks, SheetDetails, read_sheet_details, with_link
from aggregator.utils.sheets import Cells, MergedCell, Sheet

CHUNK_BYTES = 1 << 16
# A row that states its number, and has no cell or only cells without a value.
_EMPTY_ROW = re.compile(
    rb'<(?P<prefix>\w+:|)row(?=[^<>]* r=")[^<>]*(?:/>|>(?:\s*<(?P=prefix)c\b[^<>]*/>)*\s*</(?P=prefix)row>)'
)


@contextmanager
def open_sheets(path: Path, max_text_bytes: int | None = None) -> Iterator[list[Sheet]]:
    """Open all sheets, including the hidden ones. A link is a LinkedText. Raises BadInput.

    max_text_bytes: a workbook with a longer text is refused before it is parsed.
    """
    with ExitStack() as stack:
        try:
            if max_text_bytes:
                _check_text_lengths(path, max_text_bytes)
            stream_sheets = opendocument.stream_sheets if opendocument.is_spreadsheet(path) else _stream_excel_sheets
            sheets = stack.enter_context(stream_sheets(path))
        except (BadZipFile, InvalidFileException, KeyError, ValueError, OSError, XMLSyntaxError, zlib.error) as error:
            if isinstance(error, OSError) and error.errno == errno.ENOSPC:
                raise BadInput(
                    f"{str(path)!r} cannot be unpacked, because {gettempdir()!r} is full; free some disk space"
                ) from error
            raise BadInput(f"{str(path)!r} is not a readable workbook; save it as .xlsx or CSV") from error
        yield sheets


@contextmanager
def _stream_excel_sheets(path: Path) -> Iterator[list[Sheet]]:
    with TemporaryFile() as copy:
        _copy_without_empty_rows(path, copy)
        details = read_sheet_details(copy)
        with warnings.catch_warnings(action="ignore"):  # about styles and validation rules, which we don't read
            book = load_workbook(copy, read_only=True, data_only=True)
        with closing(book):
            yield [_build_sheet(sheet, details.get(sheet.title, SheetDetails())) for sheet in book.worksheets]


def _copy_without_empty_rows(path: Path, target: IO[bytes]) -> None:
    """Copy a workbook for openpyxl, which keeps the height and style of every row in memory, even when it streams.

    A sheet in which all rows were formatted lists a million. One that straddles two chunks stays, which is harmless.
    """
    with ZipFile(path) as book, ZipFile(target, "w", ZIP_DEFLATED, compresslevel=1) as copy:
        for name in dict.fromkeys(book.namelist()):
            with book.open(name) as part, copy.open(name, "w", force_zip64=True) as copied_part:
                for chunk in iter(partial(part.read, CHUNK_BYTES), b""):
                    copied_part.write(_EMPTY_ROW.sub(b"", chunk))


def _build_sheet(sheet: Any, details: SheetDetails) -> Sheet:
    merged_cells = list(_parse_merged_cells(details.merged_ranges))
    return Sheet(sheet.title, _read_rows(sheet, details.links), merged_cells, sheet.sheet_state != "visible")


def _parse_merged_cells(ranges: Iterable[str]) -> Iterator[MergedCell]:
    for first_column, first_row, _, last_row in map(range_boundaries, ranges):
        if first_column and first_row and last_row and last_row > first_row:
            yield MergedCell(first_row, last_row, first_column - 1)


def _check_text_lengths(path: Path, max_bytes: int) -> None:
    """Raise BadInput if the XML has a longer stretch without a tag. A parser would hold all of it in memory."""
    with ZipFile(path) as book:
        for name in book.namelist():
            if name.endswith(".xml") and _has_long_text(book, name, max_bytes):
                raise BadInput(
                    f"{str(path)!r} has a cell that is longer than the limit of {max_bytes:,} bytes; shorten it"
                )


def _has_long_text(book: ZipFile, name: str, max_bytes: int) -> bool:
    text_bytes = 0
    with book.open(name) as part:
        for chunk in iter(partial(part.read, CHUNK_BYTES), b""):
            pieces = chunk.split(b"<")
            if text_bytes + len(pieces[0]) > max_bytes:
                return True
            text_bytes = len(pieces[-1]) if len(pieces) > 1 else text_bytes + len(chunk)
    return False


def _read_rows(sheet: Any, links: CellLinks) -> Iterator[Cells]:
    """Yield the rows of an Excel sheet as text. Each row ends with its last cell, so rows differ in length."""
    sheet.reset_dimensions()  # some programs declare a wrong size, and openpyxl would read no further
    for row, values in enumerate(sheet.iter_rows(values_only=True), 1):
        cells = [_cell_text(value) for value in values]
        if links:
            cells = [with_link(text, links.get(f"{get_column_letter(n)}{row}")) for n, text in enumerate(cells, 1)]
        yield cells


def _cell_text(value: object) -> str:
    """Format a cell as a spreadsheet displays it: an integer without a decimal point, a date as YYYY-MM-DD."""
    match value:
        case None:
            return ""
        case float() if value.is_integer():
            return str(int(value))
        case datetime() if value.time() == time():
            return str(value.date())
    return str(value)
