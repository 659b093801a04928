"""Reads the sheets of an Excel or OpenDocument workbook."""

import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, time
from pathlib import Path
from zipfile import BadZipFile

from lxml.etree import XMLSyntaxError
from openpyxl import load_workbook
from openpyxl.utils.exceptions import InvalidFileException

from aggregator.errors import BadInput
from aggregator.text import opendocument

Cells = list[str]


@contextmanager
def open_sheets(path: Path) -> Iterator[list[Iterator[Cells]]]:
    """For each visible sheet, an iterator over its rows as text. Raises BadInput."""
    book = None
    try:
        if opendocument.is_spreadsheet(path):
            sheets = [iter(rows) for rows in opendocument.read_sheets(path)]
        else:
            with warnings.catch_warnings(action="ignore"):  # about styles and validation rules, which we don't read
                book = load_workbook(path, read_only=True, data_only=True)
            visible = [sheet for sheet in book.worksheets if sheet.sheet_state == "visible"]
            sheets = [map(_row_text, sheet.iter_rows(values_only=True)) for sheet in visible]
    except (BadZipFile, InvalidFileException, KeyError, ValueError, OSError, XMLSyntaxError) as error:
        raise BadInput(f"{str(path)!r} is not a readable workbook; save it as .xlsx or CSV") from error
    try:
        yield sheets
    finally:
        if book is not None:
            book.close()


def _row_text(values: tuple[object, ...]) -> Cells:
    return [_cell_text(value) for value in values]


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
