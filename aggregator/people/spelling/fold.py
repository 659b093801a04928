"""Folds text for matching: lower case, no accents, and a space for each punctuation mark.

Folding replaces one character by one character, so offsets in the folded text map back to the original.
"""

import re
import unicodedata
from bisect import bisect_left
from collections.abc import Collection
from dataclasses import dataclass
from functools import cached_property, lru_cache

from aggregator.utils.printable import blank_typographic_marks

# Letters that Unicode doesn't decompose into a base letter and an accent.
_SPECIAL_LETTERS = {"ø": "o", "ł": "l", "đ": "d", "ð": "d", "ß": "s", "æ": "a", "œ": "o", "þ": "t", "ı": "i"}
_ZERO_WIDTH = re.compile("[\u0300-\u036f\u00ad\u200b-\u200f\u2060\ufeff]")  # combining accents, soft hyphens, joiners
_EDITORS_BRACKET = re.compile(r"\[(?<=\w \[)(?=[A-Z][\w'’-]*\])")  # the opening one in "Kristen [Stewart]"
_NON_WORD_CHAR = re.compile(r"[\W_]")
_NON_WORD_CHAR_EXCEPT_NEWLINE = re.compile(r"[^\w \n]|_")
_NON_LATIN_LETTER = re.compile(r"[^\W\d_\u0000-\u036f\u1d00-\u1eff]")
_NON_ASCII_RUN = re.compile(r"[^\x00-\x7f]+")


def _base_letter(letter: str) -> str:
    """Return the letter in lower case without its accent, always as a single character."""
    base = unicodedata.normalize("NFKD", letter)[0].lower()
    base = _SPECIAL_LETTERS.get(base, base)
    return base if len(base) == 1 else letter


# Translation tables. Accents are removed from Latin letters only; other scripts are just lowercased.
_LATIN_TABLE = {code: _base_letter(chr(code)) for code in (*range(0x250), *range(0x1E00, 0x1F00))}
_LATIN_TABLE |= dict.fromkeys((0x2B9, 0x2BB, 0x2BC, 0x2BD), "'")  # modifier letters that people use as apostrophes
_ASCII_TABLE = {code: " " if _NON_WORD_CHAR.match(chr(code)) else chr(code).lower() for code in range(0x80)}


@dataclass(frozen=True)
class Folded:
    """A text together with its folded form.

    original: the text as it was given.
    words: the folded text, padded with one space at each end.
    _origin: the original offset of each folded character, then the length of the original. None if no character was
    dropped, in which case the offsets differ only by the padding.
    """

    original: str
    words: str
    _origin: tuple[int, ...] | None = None

    @cached_property
    def parts(self) -> list[str]:
        """The folded text split at every space. Consecutive spaces give empty strings."""
        return self.words.split(" ")

    @cached_property
    def vocabulary(self) -> frozenset[str]:
        """The distinct folded words."""
        return frozenset(self.parts) - {""}

    def span(self, start: int, end: int) -> tuple[int, int]:
        """Convert a span of the folded text to a span of the original. The padding maps to the original's edges."""
        length = len(self.words) - 2
        # Remove the padding and clamp to 0..length. `min` and `max` would take twice as long in this hot path.
        if start > length:
            start = length
        elif start:
            start -= 1
        if end > length:
            end = length
        elif end:
            end -= 1
        if self._origin is None:
            return start, end
        return self._origin[start], self._origin[end - 1] + 1 if end else 0

    def original_char(self, offset: int) -> str:
        """Return the original character at a folded offset, or an empty string for the padding."""
        if self._origin is None:
            return self.original[offset - 1 : offset]
        return self.original_text(offset, offset + 1)

    def between(self, end: int, start: int) -> str:
        """Return the original characters between a word that ends at *end* and one that starts at *start*."""
        if self._origin is None:
            return self.original[end - 1 : start - 1]
        return self.original[self.span(end - 1, end)[1] : self.span(start, start + 1)[0]]

    def folded_offset(self, offset: int) -> int:
        """Convert an offset in the original to an offset in the folded text."""
        return offset + 1 if self._origin is None else bisect_left(self._origin, offset) + 1

    def original_text(self, start: int, end: int) -> str:
        """Return the original spelling of `words[start:end]`."""
        original_start, original_end = self.span(start, end)
        return self.original[original_start:original_end]


def fold(text: str) -> Folded:
    """Fold a text. Combining accents and zero-width characters are dropped."""
    return _fold_without(text, set())


@lru_cache(maxsize=4)
def fold_story_text(text: str) -> Folded:
    """Fold a title or body. The result is cached, because several pipeline stages match names in the same text.

    Unlike `fold`, it also drops the bracket in "Kristen [Stewart]", so that the name matches.
    """
    return _fold_without(text, {match.start() for match in _EDITORS_BRACKET.finditer(text)})


def _fold_without(text: str, dropped_offsets: set[int]) -> Folded:
    """Fold a text, dropping the characters at these offsets and all zero-width characters."""
    visible = blank_typographic_marks(text)
    if not visible.isascii():
        dropped_offsets |= {match.start() for match in _ZERO_WIDTH.finditer(visible)}
    origin = None
    if dropped_offsets:
        offsets = [offset for offset in range(len(text)) if offset not in dropped_offsets]
        visible = "".join([visible[offset] for offset in offsets])
        origin = (*offsets, len(text))
    # Fold the non-ASCII runs first, because translating pure ASCII is ten times faster.
    words = visible if visible.isascii() else _NON_ASCII_RUN.sub(_fold_non_ascii_run, visible)
    words = words.translate(_ASCII_TABLE) if words.isascii() else _fold_chars(words)
    return Folded(text, f" {words} ", origin)


def _fold_non_ascii_run(run: re.Match[str]) -> str:
    """Fold a matched run of non-ASCII characters to lower case without accents.

    Where a non-Latin letter touches an ASCII word, it becomes a space so that the word ends there.
    """
    chars, text = run[0], run.string
    folded = _fold_one_char(chars) if len(chars) == 1 else _fold_chars(chars)
    if folded.isascii():
        return folded
    if _NON_LATIN_LETTER.match(chars[0]) and text[max(0, run.start() - 1) : run.start()].isalnum():
        folded = f" {folded[1:]}"
    if _NON_LATIN_LETTER.match(chars[-1]) and text[run.end() : run.end() + 1].isalnum():
        folded = f"{folded[:-1]} "
    return folded


def _fold_chars(text: str) -> str:
    """Fold any text, one character for one."""
    unaccented = text.translate(_LATIN_TABLE)
    lowercase = unaccented.lower()
    if len(lowercase) != len(unaccented):  # a letter grew, which would shift all later offsets, so leave it as it is
        lowercase = "".join(char.lower() if len(char.lower()) == 1 else char for char in unaccented)
    return _NON_WORD_CHAR.sub(" ", lowercase)


_fold_one_char = lru_cache(maxsize=1 << 12)(_fold_chars)  # mostly the same few quotation marks and dashes


@lru_cache(maxsize=1 << 17)  # building a gazetteer asks for every name several times
def key(name: str) -> str:
    """Return the lookup key of a name: its folded words, separated by single spaces."""
    words = name.lower().split() if is_plain(name) else fold(name).words.split()
    return " ".join(words)


def fold_names(names: Collection[str]) -> list[str]:
    """Return `fold(name).words.strip()` for each name, five times faster, by folding them as the lines of one text."""
    non_ascii_names = "\n".join([name for name in names if not name.isascii()])
    unaccented = iter(_ZERO_WIDTH.sub("", non_ascii_names).translate(_LATIN_TABLE).split("\n"))
    lowercase = [name.lower() if name.isascii() else _lowercase_name(name, next(unaccented)) for name in names]
    folded = [line.strip() for line in _NON_WORD_CHAR_EXCEPT_NEWLINE.sub(" ", "\n".join(lowercase)).split("\n")]
    if len(folded) != len(names) or any(unaccented):  # some name contains a newline
        return [fold(name).words.strip() for name in names]
    return folded


def _lowercase_name(name: str, unaccented: str) -> str:
    """Use the result of the Latin table if that covered every letter, and fold the name in full otherwise."""
    return unaccented if unaccented.isascii() else fold(name).words.strip()


def single_spaced(words: str) -> str:
    """Collapse runs of spaces. This turns a folded name into its lookup key."""
    return " ".join(words.split()) if "  " in words else words


def is_plain(name: str) -> bool:
    """Return whether a name has only ASCII letters and spaces, so that lowercasing is enough to fold it."""
    return name.isascii() and name.replace(" ", "").isalpha()
