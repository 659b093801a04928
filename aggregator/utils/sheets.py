"""A sheet of a workbook, whatever the format of its file."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

Cells = list[str]
NumberedRow = tuple[int, Cells]


class MergedCell(NamedTuple):
    """A cell that covers several rows. Rows count from 1. position: that of its first column, from 0."""

    first_row: int
    last_row: int
    position: int


@dataclass(frozen=True, slots=True)
class Sheet:
    """Iterating over a sheet yields its rows as text, once. A merged cell has its text only in its first row."""

    name: str
    rows: Iterator[Cells]
    merged_cells: Sequence[MergedCell] = ()
    is_hidden: bool = False

    def __iter__(self) -> Iterator[Cells]:
        return self.rows


def has_text(cells: Iterable[str]) -> bool:
    """Return whether any cell has more than white space."""
    return any(cell.strip() for cell in cells)


def fill_merged_cells(rows: Iterable[NumberedRow], merged_cells: Iterable[MergedCell]) -> Iterator[NumberedRow]:
    """Yield the rows with the text of each merged cell in all its rows.

    An empty row stays empty: a record whose cells are all merged over two rows is still one record.
    """
    starting: dict[int, list[MergedCell]] = {}
    for merged in merged_cells:
        starting.setdefault(merged.first_row, []).append(merged)
    latest: dict[int, tuple[int, str]] = {}  # by position, the last row and the text of a merged cell
    for line, cells in rows:
        if not has_text(cells):
            continue
        for merged in starting.get(line, ()):
            if merged.position < len(cells):
                latest[merged.position] = merged.last_row, cells[merged.position]
        filled = list(cells)
        for position, (last_row, text) in latest.items():
            if line <= last_row:
                filled += [""] * (position + 1 - len(filled))
                filled[position] = text
        yield line, filled


def describe_unread_sheets(sheets: Iterable[Sheet]) -> str:
    """Return the note about sheets that an import leaves out."""
    names = ", ".join(repr(sheet.name[:60]) + (" (hidden)" if sheet.is_hidden else "") for sheet in sheets)
    return f"sheets that are not read: {names}. To import one, save it as a file of its own"
