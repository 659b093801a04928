"""Rows of CSV files and of workbooks."""

import csv
import io

from hypothesis import given, strategies
from openpyxl import load_workbook

from aggregator.utils.spreadsheet import build_workbook, format_csv_row


@given(strategies.lists(strategies.text('a é,;\t"\r\n'), min_size=1))
def test_a_row_is_read_back_with_the_same_values(cells):
    assert list(csv.reader(io.StringIO(format_csv_row(cells), newline=""))) == [cells]


def test_only_cells_that_a_spreadsheet_would_split_are_quoted():
    assert format_csv_row(["Ada; Bo", "a\tb", "a, b", "Ada Quill", ""]) == '"Ada; Bo","a\tb","a, b",Ada Quill,\r\n'


def test_no_text_in_a_workbook_becomes_a_formula_or_an_error():
    texts = ["=1+1", "#N/A", "\x01=1+1", "plain"]
    book = load_workbook(io.BytesIO(build_workbook([texts])[0]))
    assert [cell.data_type for cell in book.active[1]] == ["s"] * len(texts)
