"""Splits CSV text into rows, so that a stray quotation mark affects only its own line."""

import csv
import re
from collections import deque
from collections.abc import Iterable, Iterator
from itertools import islice

MAX_FAILURES = 3  # rows that may break on the same later line; trying more would take quadratic time


def split_rows(lines: Iterable[str], separator: str) -> Iterator[tuple[int, list[str] | str]]:
    """Yield for each CSV row the number of its last line, and its cells or the reason why it cannot be read."""
    source = iter(lines)
    ahead: deque[str] = deque()  # the lines that were read, from the start of the next row
    number = 0
    failures: deque[int] = deque(maxlen=MAX_FAILURES)  # the lines at which the latest invalid rows broke
    while ahead or _read_ahead(source, ahead):
        is_hopeless = len(failures) == MAX_FAILURES and number + 1 < min(failures)
        length, is_valid = _measure_row([ahead[0]] if is_hopeless else _peek(source, ahead), separator)
        if is_valid:
            number += length
            yield number, _split([ahead.popleft() for _ in range(length)], separator)
        else:
            if length > 1:
                failures.append(number + length)
            number += 1
            is_too_long = sum(map(len, islice(ahead, length))) > csv.field_size_limit()
            row = _split_invalid_line(ahead.popleft(), separator)
            if is_too_long and isinstance(row, str):
                row = (
                    f"has a quotation mark that is not closed within the limit of {csv.field_size_limit():,} characters"
                )
            yield number, row


def _read_ahead(source: Iterator[str], ahead: deque[str]) -> bool:
    """Read one more line from the source into *ahead*. Return False at the end of the file."""
    length = len(ahead)
    ahead.extend(islice(source, 1))
    return len(ahead) > length


def _peek(source: Iterator[str], ahead: deque[str]) -> Iterator[str]:
    yield from ahead
    while _read_ahead(source, ahead):
        yield ahead[-1]


def _measure_row(lines: Iterable[str], separator: str) -> tuple[int, bool]:
    """Return how many lines were read for the first CSV row, and whether that row is valid.

    Spaces may follow a closing quote.
    """
    padding = re.compile(rf'(?<=") +(?=[{re.escape(separator)}\r\n]|$)')
    trimmed = (padding.sub("", line) if '" ' in line else line for line in lines)
    reader = csv.reader(trimmed, delimiter=separator, skipinitialspace=True, strict=True)
    try:
        next(reader)
    except csv.Error:
        return reader.line_num, False
    return reader.line_num, True


def _split(lines: list[str], separator: str) -> list[str] | str:
    try:
        return next(csv.reader(lines, delimiter=separator, skipinitialspace=True))
    except csv.Error as error:
        return f"is not valid CSV ({error})"


def _split_invalid_line(line: str, separator: str) -> list[str] | str:
    """Split a line with stray quotation marks into cells, or return the reason why it cannot be read.

    A quotation mark that does not enclose its cell is text, as in a headline that starts with a title.
    """
    line = line.rstrip("\r\n")
    cells = _split([f"{line}\n"], separator)
    if isinstance(cells, str):
        return cells
    plain_cells = line.split(separator)
    if separator == "\t":  # plain TSV has no quoting at all
        return plain_cells
    if cells[-1].endswith("\n"):
        return 'has a quotation mark that is not closed; close it, and write "" for one inside a cell'
    if len(cells) != len(plain_cells):
        return cells
    return [cell if plain.rstrip().endswith('"') else plain for cell, plain in zip(cells, plain_cells, strict=True)]
