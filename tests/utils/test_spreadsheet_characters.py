"""No character keeps a workbook from being written, or from being opened in Excel."""

import pytest

from aggregator.utils.spreadsheet import MAX_CELL_CHARS, TRUNCATION_MARK, Link, build_workbook
from tests.support.rosters import read_sheets


@pytest.mark.parametrize("character", ["\ufffe", "\uffff", "\ud83d", "\x00", "\x1b"], ids=ascii)
def test_a_character_that_xml_forbids_is_left_out(character: str) -> None:
    link = Link(f"a{character} ferry 🚢", f"https://quay.example/{character}")
    content, _ = build_workbook([["text", "link"], [link.text, link]])
    assert read_sheets(content)["stories"] == [{"text": "a ferry 🚢", "link": "a ferry 🚢"}]


@pytest.mark.parametrize("start", ["", "a"])
def test_a_long_cell_is_cut_as_excel_counts_and_between_characters(start: str) -> None:
    content, truncated = build_workbook([["text"], [start + "🚢" * 17_000]])
    text = read_sheets(content)["stories"][0]["text"]
    assert truncated == 1
    assert MAX_CELL_CHARS - 1 <= len(text.encode("utf-16-le")) // 2 <= MAX_CELL_CHARS
    assert text.endswith(f"🚢{TRUNCATION_MARK}")
