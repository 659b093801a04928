"""Rows of CSV files."""

import csv
import io

from hypothesis import given, strategies

from aggregator.utils.spreadsheet import format_csv_row


@given(strategies.lists(strategies.text('a é,;\t"\r\n'), min_size=1))
def test_a_row_is_read_back_with_the_same_values(cells):
    assert list(csv.reader(io.StringIO(format_csv_row(cells), newline=""))) == [cells]


def test_only_cells_that_a_spreadsheet_would_split_are_quoted():
    assert format_csv_row(["Ada; Bo", "a\tb", "a, b", "Ada Quill", ""]) == '"Ada; Bo","a\tb","a, b",Ada Quill,\r\n'
