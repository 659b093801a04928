"""Reads OpenDocument spreadsheets, the format of LibreOffice."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import pairwise
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO
from zipfile import ZipFile

from lxml import etree

from aggregator.errors import BadInput
from aggregator.text.cell_links import LinkedText, with_link

MIME_TYPE = b"application/vnd.oasis.opendocument.spreadsheet"
MAX_CONTENT_BYTES = 256 << 20  # of the unpacked XML of all sheets
MAX_REPEATS = 1_000  # of one cell or row; a sheet ends with up to a million empty ones
_TABLE = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_SHEET, _ROW = f"{_TABLE}table", f"{_TABLE}table-row"
_OFFICE = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}"
_LINK_TARGET = "{http://www.w3.org/1999/xlink}href"
_TEXT = "{urn:oasis:names:tc:opendocument:xmlns:text:1.0}"


def is_spreadsheet(path: Path) -> bool:
    """Whether a ZIP file is such a spreadsheet. Raises BadZipFile."""
    with ZipFile(path) as file:
        if "mimetype" not in file.namelist():
            return False
        with file.open("mimetype") as part:
            return part.read(len(MIME_TYPE)) == MIME_TYPE


@contextmanager
def stream_sheets(path: Path) -> Iterator[list[Iterator[list[str]]]]:
    """For each sheet, an iterator over its rows as text. Only one row at a time is in memory.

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
            sheet_ends = _spool_rows(content, spool)
        yield [_read_spooled_rows(spool, start, end) for start, end in pairwise((0, *sheet_ends))]


def _spool_rows(content: IO[bytes], spool: IO[bytes]) -> list[int]:
    """Write each row as a line of JSON, and return the offset at which each sheet ends."""
    sheet_ends = []
    # huge_tree allows cells of over 10 MB.
    events = etree.iterparse(content, tag=(_SHEET, _ROW), resolve_entities=False, no_network=True, huge_tree=True)
    for _, element in events:
        if next(element.iterancestors(_ROW), None) is not None:
            continue  # a table inside a cell is a part of that cell's text
        if element.tag == _SHEET:
            sheet_ends.append(spool.tell())
        else:
            spool.write(_encode_row(element))
        element.clear()
        parent = element.getparent()
        while parent is not None and element.getprevious() is not None:
            del parent[0]
    return sheet_ends


def _encode_row(row: etree._Element) -> bytes:
    cells = []
    for cell in row:
        text = _cell_text(cell)
        target = text.target if isinstance(text, LinkedText) else None
        cells.append((text, target, _repeat_count(cell, "columns", is_empty=not text)))
    row_count = _repeat_count(row, "rows", is_empty=not any(text for text, _, _ in cells))
    return json.dumps((cells, row_count), ensure_ascii=False).encode() + b"\n"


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
    """How many equal rows or cells an element represents. A long run of empty ones only pads the sheet."""
    count = int(element.get(f"{_TABLE}number-{direction}-repeated") or 1)
    if is_empty and count > MAX_REPEATS:
        return 1
    return min(count, MAX_REPEATS)


def _cell_text(cell: etree._Element) -> str:
    """A date as YYYY-MM-DD, a number without formatting, or else the paragraphs of the cell."""
    value = cell.get(f"{_OFFICE}date-value") or cell.get(f"{_OFFICE}value")
    if value:
        return value.replace("T", " ").removesuffix(" 00:00:00").removesuffix(".0")
    text = "\n".join("".join(map(str, paragraph.itertext())) for paragraph in cell.iter(f"{_TEXT}p"))
    return with_link(text, next((link.get(_LINK_TARGET) for link in cell.iter(f"{_TEXT}a")), None))
