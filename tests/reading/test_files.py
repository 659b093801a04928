"""Decoding of local text files."""

from aggregator.reading.files import text_page
from tests.support.newsroom import NOON


def test_a_text_that_is_not_unicode_is_read_with_a_note() -> None:
    notes = []
    page = text_page("Renée left the café.".encode("cp1252"), "pasted.txt", NOON, notes.append)
    assert "Renée left the café." in page.body.decode()
    assert notes == [
        "pasted.txt: line 1 is not UTF-8, and read as Windows-1252: 'Renée'; if that is wrong, save as UTF-8"
    ]
