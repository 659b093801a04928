"""Reads OpenDocument spreadsheets, the format of LibreOffice."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO
from zipfile import ZipFile

from lxml import etree

from aggregator.errors import BadInput
from aggregator.utils.cell_links import LinkedText, with_link
from aggregator.utils.sheets import MergedCell, Sheet

MIME_TYPE = b"application/vnd.oasis.opendocument.spreadsheet"
MAX_CONTENT_BYTES = 256 << 20  # of the unpacked XML of all sheets
MAX_REPEATS = 1_000  # of one cell or row; a sheet ends with up to a million empty ones
_TABLE = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_SHEET, _ROW = f"{_TABLE}table", f"{_TABLE}table-row"
_OFFICE = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}"
_LINK_TARGET = "{http://www.w3.org/1999/xlink}href"
_TEXT = "{urn:oasis:names:tc:opendocument:xmlns:text:1.0}"
_STYLE = "{urn:oasis:names:tc:opendocument:xmlns:style:1.0}"
_SHEET_PROPERTIES = f"{_STYLE}table-properties"
# Comments and drawings are stored inside the cell to which they are attached.
_ATTACHMENTS = (f"{_OFFICE}annotation", "{urn:oasis:names:tc:opendocument:xmlns:drawing:1.0}*")
_WHITE_SPACE = {f"{_TEXT}line-break": "\n", f"{_TEXT}tab": "\t", f"{_TEXT}s": " "}


def is_spreadsheet(path: Path) -> bool:
    """Return whether a ZIP file is an OpenDocument spreadsheet. Raises BadZipFile."""
    with ZipFile(path) as file:
        if "mimetype" not in file.namelist():
            return False
        with file.open("mimetype") as part:
            return part.read(len(MIME_TYPE)) == MIME_TYPE


@contextmanager
def stream_sheets(path: Path) -> Iterator[list[Sheet]]:
    """Open all sheets. Only one row at a time is in memory.

    All sheets are in one XML file. It is parsed once, into a temporary file, so that the sheets can be read in any
    order, and so that damage is found before the first row is used.
    Raises BadInput if the sheets are too large, and BadZipFile, KeyError or lxml's XMLSyntaxError for a damaged file.
    """
    with ZipFile(path) as file, TemporaryFile() as spool:
        if file.getinfo("content.xml").file_size > MAX_CONTENT_BYTES:
            raise BadInput(
                f"{str(path)!r} is larger than the limit of {MAX_CONTENT_BYTES:,} bytes when it is unpacked; "
                "save it as .xlsx or CSV"
            )
        with file.open("content.xml") as content:  # read in pieces, so that unpacking stops at the declared size
            sheets = list(_spool_sheets(content, spool))
        yield sheets


def _spool_sheets(content: IO[bytes], spool: IO[bytes]) -> Iterator[Sheet]:
    """Write each row as a line of JSON, and yield the sheets, which can be read once all are written."""
    hidden_styles = set()
    merged_cells: list[MergedCell] = []
    start, line = 0, 1
    for element in _stream_elements(content):
        if element.tag == _ROW:
            cells = [_encode_cell(cell) for cell in element]
            row_count = _repeat_count(element, "rows", is_empty=not any(text for text, _, _ in cells))
            spool.write(json.dumps((cells, row_count), ensure_ascii=False).encode() + b"\n")
            merged_cells += _find_merged_cells(element, [count for _, _, count in cells], line)
            line += row_count
        elif element.tag == _SHEET:
            rows = _read_spooled_rows(spool, start, spool.tell())
            is_hidden = element.get(f"{_TABLE}style-name", "") in hidden_styles
            yield Sheet(element.get(f"{_TABLE}name", ""), rows, merged_cells, is_hidden)
            start, line, merged_cells = spool.tell(), 1, []
        elif element.get(f"{_TABLE}display") == "false":
            style = next(element.iterancestors())
            hidden_styles.add(style.get(f"{_STYLE}name"))


def _stream_elements(content: IO[bytes]) -> Iterator[etree._Element]:
    """Yield each row, sheet and style of a sheet when it ends, and free it afterwards."""
    tags = (_SHEET, _ROW, _SHEET_PROPERTIES)
    # huge_tree allows cells of over 10 MB.
    for _, element in etree.iterparse(content, tag=tags, resolve_entities=False, no_network=True, huge_tree=True):
        if next(element.iterancestors(_ROW), None) is not None:
            continue  # a table inside a cell is a part of that cell's text
        yield element
        element.clear()
        parent = element.getparent()
        while parent is not None and element.getprevious() is not None:
            del parent[0]


def _encode_cell(cell: etree._Element) -> tuple[str, str | None, int]:
    """Return the text of a cell, the target of its link, and the number of columns that repeat it."""
    text = _cell_text(cell)
    target = text.target if isinstance(text, LinkedText) else None
    return text, target, _repeat_count(cell, "columns", is_empty=not text)


def _find_merged_cells(row: etree._Element, repeat_counts: list[int], line: int) -> Iterator[MergedCell]:
    position = 0
    for cell, count in zip(row, repeat_counts, strict=True):
        height = int(cell.get(f"{_TABLE}number-rows-spanned") or 1)
        if height > 1:
            yield MergedCell(line, line + height - 1, position)
        position += count


def _read_spooled_rows(spool: IO[bytes], offset: int, end: int) -> Iterator[list[str]]:
    while offset < end:
        spool.seek(offset)  # another sheet may have been read in between
        encoded_cells, row_count = json.loads(spool.readline())
        offset = spool.tell()
        cells = []
        for text, target, count in encoded_cells:
            cells += [with_link(text, target)] * count
        yield from [cells] * row_count


def _repeat_count(element: etree._Element, direction: str, *, is_empty: bool) -> int:
    """Return how many equal rows or cells an element represents.

    A long run of empty ones only pads the sheet, and counts as one.
    """
    count = int(element.get(f"{_TABLE}number-{direction}-repeated") or 1)
    if is_empty and count > MAX_REPEATS:
        return 1
    return min(count, MAX_REPEATS)


def _cell_text(cell: etree._Element) -> str:
    """Return a cell's text: a date as YYYY-MM-DD, a number without formatting, or else the cell's paragraphs."""
    value = cell.get(f"{_OFFICE}date-value") or cell.get(f"{_OFFICE}value")
    if value:
        return value.replace("T", " ").removesuffix(" 00:00:00").removesuffix(".0")
    if not len(cell):
        return ""
    etree.strip_elements(cell, *_ATTACHMENTS, with_tail=False)
    for space in cell.iter(*_WHITE_SPACE):
        space.text = _WHITE_SPACE[str(space.tag)]
    text = "\n".join("".join(map(str, paragraph.itertext())) for paragraph in cell.iter(f"{_TEXT}p"))
    return with_link(text, next((link.get(_LINK_TARGET) for link in cell.iter(f"{_TEXT}a")), None))
