"""Reads the sheets of an Excel or OpenDocument workbook."""

import errno
import warnings
import zlib
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from datetime import datetime, time
from functools import partial
from pathlib import Path
from tempfile import gettempdir
from typing import Any
from zipfile import BadZipFile, ZipFile

from lxml.etree import XMLSyntaxError
from openpyxl import load_workbook
from openpyxl.utils import get_column_letter
from openpyxl.utils.exceptions import InvalidFileException

from aggregator.errors import BadInput
from aggregator.text import opendocument
from aggregator.text.cell_links import CellLinks, read_links, with_link

Cells = list[str]
CHUNK_BYTES = 1 << 16


@contextmanager
def open_sheets(path: Path, max_text_bytes: int | None = None) -> Iterator[list[Iterator[Cells]]]:
    """For each visible sheet, an iterator over its rows as text. A link is a LinkedText. Raises BadInput.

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
def _stream_excel_sheets(path: Path) -> Iterator[list[Iterator[Cells]]]:
    with warnings.catch_warnings(action="ignore"):  # about styles and validation rules, which we don't read
        book = load_workbook(path, read_only=True, data_only=True)
    with closing(book):
        visible = [sheet for sheet in book.worksheets if sheet.sheet_state == "visible"]
        links = read_links(path)
        yield [_read_rows(sheet, links.get(sheet.title, {})) for sheet in visible]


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
    """Each row ends with its last cell, so rows differ in length."""
    sheet.reset_dimensions()  # some programs declare a wrong size, and openpyxl would read no further
    for row, values in enumerate(sheet.iter_rows(values_only=True), 1):
        cells = [_cell_text(value) for value in values]
        if links:
            cells = [with_link(text, links.get(f"{get_column_letter(n)}{row}")) for n, text in enumerate(cells, 1)]
        yield cells


def _cell_text(value: object) -> str:
    """A cell as a spreadsheet displays it: an integer without a decimal point, a date as YYYY-MM-DD."""
    match value:
        case None:
            return ""
        case float() if value.is_integer():
            return str(int(value))
        case datetime() if value.time() == time():
            return str(value.date())
    return str(value)
