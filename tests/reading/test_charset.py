import pytest

from aggregator.reading import Reading, charset
from aggregator.reading.charset import DecodedText, decode, decode_page, repair_mojibake
from tests.support.pages import make_article, make_page

WORDS = "Zoë Müller trägt Prada – „schön“, sagt sie. "


@pytest.mark.parametrize(
    ("body", "headers"),
    [
        (WORDS.encode("utf-8"), {}),
        (WORDS.encode("utf-8-sig"), {"content-type": "text/html; charset=iso-8859-1"}),
        (WORDS.encode("cp1252"), {"content-type": "text/html; charset=ISO-8859-1"}),
        (WORDS.encode("cp1252"), {}),
        (b"<meta charset='windows-1252'>" + WORDS.encode("cp1252"), {}),
        (WORDS.encode("utf-8"), {"content-type": "text/html; charset=windows-1252"}),
        (WORDS.encode("utf-8"), {"content-type": "text/html; charset=klingon"}),
        (WORDS.encode("utf-16"), {}),
    ],
)
def test_a_page_is_decoded_and_its_mojibake_is_repaired(body: bytes, headers: dict[str, str]) -> None:
    assert WORDS.strip() in decode(body * 5 if not body.startswith((b"\xff", b"\xef")) else body, headers)


def test_other_alphabets_are_detected_without_a_declaration() -> None:
    words = "Певица купила маяк на северном берегу и учится ходить под парусом. " * 8
    assert decode(words.encode("cp1251"), {}) == words


def test_a_few_broken_bytes_do_not_change_the_declared_charset() -> None:
    body = (WORDS * 40).encode() + b"\x81" + (WORDS * 40).encode()
    text = decode(body, {"content-type": "text/html; charset=utf-8"})
    assert text.count("\ufffd") == 1
    assert "Müller" in text


def test_repaired_lines_are_counted() -> None:
    mojibake = WORDS.encode("utf-8").decode("cp1252")
    assert repair_mojibake(DecodedText(f"{mojibake}\nwhole\n{mojibake}", "utf-8")).repaired_lines == 2


def test_opening_a_page_records_its_charset() -> None:
    reading = Reading.open(
        make_page(make_article().encode("cp1252", "replace"), headers={"content-type": "text/html; charset=cp1252"})
    )
    assert [(note.value, note.source) for note in reading.notes if note.field == "charset"] == [("cp1252", "response")]


def repair_text(text: str) -> str:
    return repair_mojibake(DecodedText(text, "utf-8")).text


def test_mojibake_is_repaired_and_other_text_is_unchanged() -> None:
    mojibake = WORDS.encode("utf-8").decode("cp1252")
    assert "Zoë Müller" in repair_text(f"{mojibake}\n{mojibake}\n&quot;kept&quot; ﬁne ‘quotes’")
    assert repair_text("&quot;kept&quot; ﬁne ‘quotes’") == "&quot;kept&quot; ﬁne ‘quotes’"


def test_a_single_suspicious_word_is_not_repaired() -> None:
    assert repair_text("the Ã© sign") == "the Ã© sign"


@pytest.mark.parametrize("separator", [" ", "\n"])
def test_a_very_long_text_is_repaired_to_its_end(separator: str) -> None:
    text = f"Zoë Müller’s café – déjà vu, „schön“ Łódź{separator}" * 10_000
    assert repair_text(text.encode().decode("latin-1")) == text


def test_the_repair_of_endless_different_sequences_is_bounded(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(charset, "MAX_REPAIRED_CHARS", 8)
    assert repair_text("ZoÃ« MÃ¼ller cafÃ© ZoÃ«") == "Zoë Müller cafÃ© Zoë"


def test_the_name_of_a_saved_page_may_have_any_bytes() -> None:
    assert decode_page(WORDS.encode(), {}, "caf\udce9.html").text == WORDS
