"""Decoding of local text files."""

import pytest

from aggregator.reading.files import text_page
from tests.support.newsroom import NOON

RUSSIAN = "Певица покинула маяк прошлой ночью, и никто не знает, почему она это сделала."


@pytest.mark.parametrize("text", ["Renée Bellwether left the café. – “Why?”", RUSSIAN, "東京で灯台が点灯した。"])
@pytest.mark.parametrize("stray", [b"\xe9", b"\x92", b"\xff"])
def test_a_stray_byte_does_not_corrupt_the_rest_of_the_text(text: str, stray: bytes) -> None:
    page = text_page(text.encode() + b"\n\nA caf" + stray + b" opened there.", "pasted.txt", NOON)
    markup = page.body.decode()
    assert text.replace("&", "&amp;") in markup
    assert "opened there." in markup


def test_the_charset_of_a_text_file_is_detected() -> None:
    page = text_page(f"{RUSSIAN}\n\n{RUSSIAN}".encode("cp1251"), "pasted.txt", NOON)
    assert "Певица покинула маяк" in page.body.decode()
