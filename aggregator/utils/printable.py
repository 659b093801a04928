"""Sanitises untrusted text for display, and normalises text for comparisons."""

import re

_ESCAPE_SEQUENCE = re.compile(
    r"\x1b(?:\[[0-?]*[ -/]*[@-~]|[\]PX^_][^\x07\x1b]*(?:\x07|\x1b\\)?|[ -/]*[0-~])"
)  # ECMA-48
_CONTROL = re.compile(
    "[\x00-\x1f\x7f-\x9f\u200e\u200f\u202a-\u202e\u2066-\u2069\ud800-\udfff]+"
)  # also bidirectional overrides, and surrogates

_TYPOGRAPHIC_MARKS = "’‘“”–—…\u00a0"
# Removing ASCII punctuation with `bytes.translate` takes a tenth of the time of a regular expression.
_ASCII_PUNCTUATION = bytes(code for code in range(0x80) if not chr(code).isalnum())
_OTHER_PUNCTUATION = re.compile(r"[^\x00-\x7f\w]")


def sanitize(text: str) -> str:
    """Return the text on one line, without control characters and terminal escape sequences."""
    if not text.isprintable():
        text = _CONTROL.sub(" ", _ESCAPE_SEQUENCE.sub("", text))
    return " ".join(text.split())


def blank_typographic_marks(text: str) -> str:
    """Replace curly quotes, dashes and the like with spaces. Most texts are then ASCII, which is faster to process."""
    for mark in _TYPOGRAPHIC_MARKS:
        text = text.replace(mark, " ")
    return text


def comparison_key(text: str) -> str:
    """Return only the letters and digits of a name or title, in lower case."""
    lower = text.lower() if text.isascii() else _OTHER_PUNCTUATION.sub("", text.casefold())
    return lower.encode().translate(None, _ASCII_PUNCTUATION).decode()


def split_words(text: str, word_characters: bytes = b"") -> list[bytes]:
    """Return the runs of letters and digits in a text, as UTF-8 bytes.

    word_characters: ASCII punctuation that counts as letters.
    """
    text = blank_typographic_marks(text)
    if not text.isascii():
        text = _OTHER_PUNCTUATION.sub(" ", text)
    separators = _ASCII_PUNCTUATION.translate(None, word_characters)
    return text.encode().translate(bytes.maketrans(separators, b" " * len(separators))).split()


def replace_surrogates(text: str) -> str:
    """Replace each lone surrogate, which cannot be encoded as UTF-8, with a question mark."""
    try:
        text.encode()
    except UnicodeEncodeError:
        return text.encode(errors="replace").decode()
    return text
