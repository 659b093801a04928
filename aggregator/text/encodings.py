"""Detects the encoding of a user's text file: by its byte order mark, or else UTF-8 or Windows-1252."""

import codecs
import re
from collections.abc import Iterable
from dataclasses import dataclass
from itertools import islice
from pathlib import Path
from typing import BinaryIO

from aggregator.errors import BadInput
from aggregator.text.jsonlines import read_lines

WINDOWS_1252 = "windows-1252"
WINDOWS_FALLBACK = "stray-windows-1252"  # an error handler that decodes bytes that are not UTF-8 as Windows-1252
BYTE_ORDER_MARKS = (  # the longer ones first: that of UTF-32 starts like that of UTF-16
    (codecs.BOM_UTF32_LE, "utf-32"),
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
)
CHUNK_BYTES = 1 << 16
MAX_SAMPLE_LINES = 200  # lines that are not UTF-8 from which the encoding is guessed
_NON_ASCII = re.compile(rb"[\x80-\xff]+")
_NON_LATIN_RUN = re.compile(rb"[\x80-\xff]{3,}")  # three accented Latin letters in a row are rare
# Latin letters of another encoding, decoded as Windows-1252: "Ren‚e", "RenŽe", "Wa³êsa".
_MOJIBAKE = re.compile(
    "(?<=[a-z])(?:\ufffd|[\u201a\u201e\u201d\u00a1-\u00a9\u00ab-\u00b6\u00b8-\u00df\u00d7\u00f7\u0160\u0152\u017d\u0178](?=[a-z\u00e0-\u00ff]))"
)


def _decode_as_windows_1252(error: UnicodeError) -> tuple[str, int]:
    if not isinstance(error, UnicodeDecodeError):
        raise error
    return error.object[error.start : error.end].decode(WINDOWS_1252, "replace"), error.end


codecs.register_error(WINDOWS_FALLBACK, _decode_as_windows_1252)


@dataclass(frozen=True, slots=True)
class Encoding:
    """charset, errors: the arguments for `open`. warning: what had to be assumed; empty if nothing."""

    charset: str
    errors: str = "replace"
    warning: str = ""


@dataclass(frozen=True, slots=True)
class _InvalidUtf8:
    """line, word: where a file is first not UTF-8. fits_windows_1252: all such lines are plausible in that encoding."""

    line: int
    word: str
    fits_windows_1252: bool


def detect_encoding(path: Path) -> Encoding:
    """The encoding of a text file. Raises OSError, and BadInput with the line number if none fits."""
    with path.open("rb") as file:
        if charset := detect_wide_charset(file.read(1024)):
            return Encoding(charset)
        file.seek(0)
        if _is_utf8_file(file):
            return Encoding("utf-8-sig")
        file.seek(0)
        invalid = _find_invalid_utf8(read_lines(file))
    if invalid is None:
        return Encoding("utf-8-sig")
    line, word = invalid.line, invalid.word
    if not invalid.fits_windows_1252:
        raise BadInput(f"{str(path)!r}: line {line} is neither UTF-8 nor Windows-1252 ({word!r}); save it as UTF-8")
    warning = f"line {line} is not UTF-8, and read as Windows-1252: {word!r}; if that is wrong, save as UTF-8"
    return Encoding("utf-8-sig", WINDOWS_FALLBACK, warning)


def decode_text(data: bytes) -> str | None:
    """Decode text, reading bytes that are not UTF-8 as Windows-1252. None if it must be in another encoding."""
    if charset := detect_wide_charset(data[:1024]):
        return data.decode(charset, "replace")
    invalid = _find_invalid_utf8(data.splitlines())
    if invalid and not invalid.fits_windows_1252:
        return None
    return data.decode("utf-8-sig", WINDOWS_FALLBACK)


def detect_wide_charset(start: bytes) -> str:
    """UTF-16 or UTF-32 if the first bytes have its mark, or zeros between Latin letters. Otherwise empty."""
    for mark, charset in BYTE_ORDER_MARKS:
        if start.startswith(mark):
            return charset
    if start.count(0) > len(start) // 4:
        return "utf-16-be" if start[:1] == b"\0" else "utf-16-le"
    return ""


def _is_utf8_file(file: BinaryIO) -> bool:
    """Reads in chunks, because a single line may have any length."""
    decoder = codecs.getincrementaldecoder("utf-8")()
    try:
        while chunk := file.read(CHUNK_BYTES):
            decoder.decode(chunk)
        decoder.decode(b"", final=True)
    except UnicodeDecodeError:
        return False
    return True


def _find_invalid_utf8(lines: Iterable[bytes]) -> _InvalidUtf8 | None:
    invalid_lines = ((number, line) for number, line in enumerate(lines, 1) if not _is_utf8(line))
    sample = list(islice(invalid_lines, MAX_SAMPLE_LINES))
    if not sample:
        return None
    invalid_bytes = b"\n".join(_only_invalid_bytes(line) for _, line in sample)
    bytes_in_runs = sum(map(len, _NON_LATIN_RUN.findall(invalid_bytes)))
    is_latin = 2 * bytes_in_runs <= sum(map(len, _NON_ASCII.findall(invalid_bytes)))
    has_mojibake = any(_MOJIBAKE.search(line.decode("utf-8", WINDOWS_FALLBACK)) for _, line in sample)
    number, line = sample[0]
    return _InvalidUtf8(number, _first_invalid_word(line), is_latin and not has_mojibake)


def _is_utf8(line: bytes) -> bool:
    try:
        line.decode("utf-8")
    except UnicodeDecodeError:
        return False
    return True


def _only_invalid_bytes(line: bytes) -> bytes:
    """The bytes that are not UTF-8, with a space in place of every other character."""
    escaped = line.decode("utf-8", "surrogateescape")
    return bytes(ord(character) & 0xFF if "\udc80" <= character <= "\udcff" else 0x20 for character in escaped)


def _first_invalid_word(line: bytes) -> str:
    word = next((word for word in line.split() if not _is_utf8(word)), b"")
    return word.decode("utf-8", WINDOWS_FALLBACK)[:40]
