import pytest

from aggregator.reading import Reading
from aggregator.reading.charset import DecodedText, decode, decode_page, repair_mojibake
from tests.pages import article, page

WORDS = "Zoë Müller trägt Prada – „schön“, sagt sie. "


@pytest.mark.parametrize(
    ("body", "headers"),
    [
        (WORDS.encode("utf-8"), {}),
        (WORDS.encode("utf-8-sig"), {"content-type": "text/html; charset=iso-8859-1"}),
        (WORDS.encode("cp1252"), {"content-type": "text/html; charset=ISO-8859-1"}),
        (WORDS.encode("cp1252"), {"content-type": "text/html; charset=utf-8"}),
        (b"<meta charset='windows-1252'>" + WORDS.encode("cp1252"), {}),
        (WORDS.encode("utf-8"), {"content-type": "text/html; charset=windows-1252"}),
        (WORDS.encode("utf-8"), {"content-type": "text/html; charset=klingon"}),
        (WORDS.encode("utf-16"), {}),
    ],
)
def test_the_charset_is_found_though_the_page_may_lie(body: bytes, headers: dict[str, str]) -> None:
    assert WORDS.strip() in decode(body * 5 if not body.startswith((b"\xff", b"\xef")) else body, headers)


def test_other_alphabets_are_detected_without_a_declaration() -> None:
    words = "Певица купила маяк на северном берегу и учится ходить под парусом. " * 8
    assert decode(words.encode("cp1251"), {}) == words


def test_a_few_broken_bytes_do_not_change_the_declared_charset() -> None:
    body = (WORDS * 40).encode() + b"\x81" + (WORDS * 40).encode()
    text = decode(body, {"content-type": "text/html; charset=utf-8"})
    assert text.count("\ufffd") == 1
    assert "Müller" in text


@pytest.mark.parametrize(
    ("body", "headers", "charset", "source"),
    [
        (WORDS.encode("utf-8-sig"), {}, "utf-8", "byte order mark"),
        (WORDS.encode("utf-8"), {"content-type": "text/html; charset=utf-8"}, "utf-8", "header"),
        (b"<meta charset='utf-8'>" + WORDS.encode("utf-8"), {}, "utf-8", "meta"),
        (WORDS.encode("utf-8"), {"content-type": "text/html; charset=windows-1252"}, "utf-8", "strict utf-8"),
        (WORDS.encode("cp1252"), {"content-type": "text/html; charset=windows-1252"}, "cp1252", "header"),
        (("Певица купила маяк на северном берегу. " * 9).encode("cp1251"), {}, "cp1251", "detection"),
    ],
)
def test_it_is_told_who_said_the_charset(body: bytes, headers: dict[str, str], charset: str, source: str) -> None:
    found = decode_page(body, headers)
    assert found.charset == charset
    assert found.source == source
    assert found.broken == 0


def test_broken_bytes_and_mended_lines_are_counted() -> None:
    body = (WORDS * 40).encode() + b"\x81" + (WORDS * 40).encode()
    assert decode_page(body, {"content-type": "text/html; charset=utf-8"}).broken == 1
    spoilt = WORDS.encode("utf-8").decode("cp1252")
    assert repair_mojibake(DecodedText(f"{spoilt}\nwhole\n{spoilt}", "utf-8", "header")).repaired_lines == 2


def test_a_reading_notes_its_charset() -> None:
    reading = Reading.open(
        page(article().encode("cp1252", "replace"), headers={"content-type": "text/html; charset=cp1252"})
    )
    assert [(note.value, note.source) for note in reading.notes if note.field == "charset"] == [("cp1252", "header")]


def mend(text: str) -> str:
    return repair_mojibake(DecodedText(text, "utf-8", "header")).text


def test_evident_mojibake_is_undone_and_nothing_else_is_touched() -> None:
    spoilt = WORDS.encode("utf-8").decode("cp1252")
    assert "Zoë Müller" in mend(f"{spoilt}\n{spoilt}\n&quot;kept&quot; ﬁne ‘quotes’")
    assert mend("&quot;kept&quot; ﬁne ‘quotes’") == "&quot;kept&quot; ﬁne ‘quotes’"


def test_a_single_odd_word_is_left_as_it_is() -> None:
    assert mend("the Ã© sign") == "the Ã© sign"


def test_mending_is_bounded_and_the_rest_is_kept() -> None:
    spoilt = "Zoë Müller ".encode().decode("cp1252")
    text = mend(spoilt * 40_000)
    assert text.startswith("Zoë Müller")
    assert text.endswith(spoilt)


@pytest.mark.parametrize("charset", ["iso-8859-1", "windows-1251"])
def test_one_letter_cut_in_two_does_not_make_a_page_in_utf_8_another(charset: str) -> None:
    body = "Певица купила маяк".encode()
    headers = {"content-type": f"text/html; charset={charset}"}
    assert decode(body + b" \xd0", headers).startswith("Певица купила маяк ")


def test_a_byte_that_was_pasted_from_windows_is_read_as_its_letter() -> None:
    body = (WORDS * 40).encode() + "Fjällräven – é".encode("cp1252") + (WORDS * 40).encode()
    assert "Fjällräven – é" in decode(body, {"content-type": "text/html; charset=utf-8"})
