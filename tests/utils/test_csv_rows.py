"""A stray quotation mark affects only its own line."""

import csv
from io import StringIO

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.utils.csv_rows import split_rows
from tests.support.effort import measure_effort

CELLS = st.text('ab",\t\n ', max_size=6).map(lambda text: text.strip(" "))


def split_text(text: str, separator: str = ",") -> list[tuple[int, list[str] | str]]:
    return list(split_rows(StringIO(text, newline=""), separator))


@given(st.lists(st.lists(CELLS, min_size=2, max_size=3), max_size=4), st.sampled_from(",\t"))
def test_the_output_of_csv_writer_round_trips(rows: list[list[str]], separator: str) -> None:
    file = StringIO(newline="")
    csv.writer(file, delimiter=separator).writerows(rows)
    assert [cells for _, cells in split_text(file.getvalue(), separator)] == rows


@given(st.lists(CELLS.map(lambda text: text.replace("\n", "") + "\n"), min_size=1, max_size=8))
def test_any_text_is_read_to_its_last_line(lines: list[str]) -> None:
    assert split_text("".join(lines))[-1][0] == len(lines)


@pytest.mark.parametrize("separator", [",", "\t"])
def test_a_headline_keeps_its_leading_quotation_marks(separator: str) -> None:
    cells = ['"Harbour Lights" star marries', "https://news.example/star"]
    assert split_text(separator.join(cells) + "\r\n", separator) == [(1, cells)]


def test_an_unclosed_quote_in_plain_tsv_is_text() -> None:
    assert split_text('"I quit, she says\ta\nNext\tb\n', "\t") == [(1, ['"I quit, she says', "a"]), (2, ["Next", "b"])]


@pytest.mark.parametrize("last", ["Last", '"Last"'])
def test_an_unclosed_quote_is_reported_at_its_own_line_and_later_rows_are_read(last: str) -> None:
    first, (line, error), *rest = split_text(f'First,a\n"Open,b\nNext,c\n{last},d\n')
    assert first == (1, ["First", "a"])
    assert line == 2
    assert "quotation mark that is not closed" in error
    assert rest == [(3, ["Next", "c"]), (4, ["Last", "d"])]


def test_spaces_may_follow_a_multiline_cell() -> None:
    assert split_text('"One\ntwo" , b\n') == [(2, ["One\ntwo ", "b"])]


def test_a_file_in_which_every_line_opens_a_quote_is_read_to_its_end() -> None:
    text = 'a","b\n' * 5000
    assert len(split_text(text)) == 5000
    assert measure_effort(lambda: split_text(text)) < 40  # reading each row to the end would take quadratic time
