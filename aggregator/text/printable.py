"""Makes text of pages and users safe to show: terminals obey nothing in it, and the reading order stays."""

import re

_SEQUENCE = re.compile(r"\x1b(?:\[[0-?]*[ -/]*[@-~]|[\]PX^_][^\x07\x1b]*(?:\x07|\x1b\\)?|[ -/]*[0-~])")  # ECMA-48
_CONTROL = re.compile(
    "[\x00-\x1f\x7f-\x9f\u200e\u200f\u202a-\u202e\u2066-\u2069\ud800-\udfff]+"
)  # also marks that turn the reading order, and surrogates

_MARKS = "’‘“”–—…\u00a0"
# The signs of ASCII are taken out of the bytes of a text. That takes a tenth of the time of a pattern.
_SIGNS = bytes(code for code in range(0x80) if not chr(code).isalnum())
_OTHER_SIGNS = re.compile(r"[^\x00-\x7f\w]")


def plain(text: str) -> str:
    """The text on one line, without control characters and escape sequences."""
    return " ".join(_CONTROL.sub(" ", _SEQUENCE.sub("", text)).split())


def unmarked(text: str) -> str:
    """The text with spaces for typographic marks. Most texts have nothing else beyond ASCII, which is read faster."""
    for mark in _MARKS:
        text = text.replace(mark, " ")
    return text


def letters(text: str) -> str:
    """A name or a title in a form for comparisons: only its letters and digits, without case."""
    small = text.lower() if text.isascii() else _OTHER_SIGNS.sub("", text.casefold())
    return small.encode().translate(None, _SIGNS).decode()


def words(text: str, kept: bytes = b"") -> list[bytes]:
    """The runs of letters and digits of a text, in UTF-8. kept: signs of ASCII that count as letters."""
    spaced = unmarked(text)
    spaced = spaced if spaced.isascii() else _OTHER_SIGNS.sub(" ", spaced)
    signs = _SIGNS.translate(None, kept)
    return spaced.encode().translate(bytes.maketrans(signs, b" " * len(signs))).split()
