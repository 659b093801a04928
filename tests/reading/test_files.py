"""Decoding of local text files."""

from aggregator.reading.files import text_page
from tests.support.newsroom import NOON


def test_a_text_that_is_not_unicode_is_read_with_a_note() -> None:
    notes = []
    page = text_page("Renée left the café.".encode("cp1252"), "pasted.txt", NOON, notes.append)
    assert "Renée left the café." in page.body.decode()
    assert notes == [
        "pasted.txt: line 1 is not UTF-8, and the file is read as Windows-1252: 'Renée', 'café.'; "
        "if that is wrong, save it as UTF-8"
    ]
