"""Folded text: lower case, no accents, no punctuation, with the way back to the original."""

import re
import unicodedata
from bisect import bisect_left
from collections.abc import Collection
from dataclasses import dataclass
from functools import cached_property, lru_cache

from aggregator.text.printable import blank_typographic_marks

_STROKES = {"ø": "o", "ł": "l", "đ": "d", "ð": "d", "ß": "s", "æ": "a", "œ": "o", "þ": "t", "ı": "i"}
_WIDTHLESS = re.compile("[\u0300-\u036f\u00ad\u200b-\u200f\u2060\ufeff]")  # accents of their own, soft hyphens, joiners
_ADDED = re.compile(r"\[(?<=\w \[)(?=[A-Z][\w'’-]*\])")  # what an editor adds to a name: "Kristen [Stewart]"
_NOT_A_WORD = re.compile(r"[\W_]")
_OTHER_SCRIPT = re.compile(r"[^\W\d_\u0000-\u036f\u1d00-\u1eff]")  # a letter that no Latin word holds
_NOT_ASCII = re.compile(r"[^\x00-\x7f]+")
_NOT_A_WORD_OF_MANY = re.compile(r"[^\w \n]|_")  # of many names, a line each


def _base(letter: str) -> str:
    """*letter* in lower case without its accent: always one character, so that offsets stay."""
    plain = unicodedata.normalize("NFKD", letter)[0].lower()
    plain = _STROKES.get(plain, plain)
    return plain if len(plain) == 1 else letter


# Latin and its extensions; every other script is lowered letter by letter.
_BASES = {code: _base(chr(code)) for code in (*range(0x250), *range(0x1E00, 0x1F00))}
_BASES |= dict.fromkeys((0x2B9, 0x2BB, 0x2BC, 0x2BD), "'")  # letters that are typed for an apostrophe
_ASCII = {code: " " if _NOT_A_WORD.match(chr(code)) else chr(code).lower() for code in range(0x80)}


@dataclass(frozen=True)
class Folded:
    """A text made ready for matching.

    original: as it was given. words: folded, every other character a space, one space around it.
    _origin: the offset in the original of each folded character and, last, of the end; None if they are the same.
    """

    original: str
    words: str
    _origin: tuple[int, ...] | None = None

    @cached_property
    def parts(self) -> list[str]:
        """The words as single spaces separate them: several spaces make empty ones."""
        return self.words.split(" ")

    @cached_property
    def vocabulary(self) -> frozenset[str]:
        """The different words."""
        return frozenset(self.parts) - {""}

    def span(self, start: int, end: int) -> tuple[int, int]:
        """The offsets in the original of words[start:end]. The space around the words lies on its edges."""
        size = len(self.words) - 2
        first = start - 1 if 0 < start <= size else size if start else 0  # `min` and `max` would take twice as long
        last = end - 1 if 0 < end <= size else size if end else 0
        if self._origin is None:
            return first, last
        return self._origin[first], self._origin[last - 1] + 1 if last else 0

    def letter(self, place: int) -> str:
        """The original of the letter words[place]; empty for the space around the words."""
        if self._origin is None:
            return self.original[place - 1 : place]
        first, last = self.span(place, place + 1)
        return self.original[first:last]

    def between(self, end: int, start: int) -> str:
        """The original characters between a word that ends at *end* and one that begins at *start*."""
        if self._origin is None:
            return self.original[end - 1 : start - 1]
        return self.original[self.span(end - 1, end)[1] : self.span(start, start + 1)[0]]

    def place(self, offset: int) -> int:
        """Where original[offset] stands in the words."""
        return offset + 1 if self._origin is None else bisect_left(self._origin, offset) + 1

    def lies_in_original(self, start: int, end: int) -> str:
        """The original spelling of words[start:end]."""
        first, last = self.span(start, end)
        return self.original[first:last]


def _lower(text: str) -> str:
    lowered = text.translate(_BASES)
    other = lowered.lower()
    # A letter whose lower case is longer than itself would shift all that follows.
    return other if len(other) == len(lowered) else "".join(c if len(c.lower()) != 1 else c.lower() for c in lowered)


def _worded(text: str) -> str:
    """A text in lower case without accents, and a space for whatever is no letter; one character for each."""
    return _NOT_A_WORD.sub(" ", _lower(text))


_sign = lru_cache(maxsize=1 << 12)(_worded)  # of one character: quotation marks and dashes, most often


def _beyond_ascii(run: re.Match[str]) -> str:
    """A run of characters beyond ASCII, folded. A letter of another script ends the Latin word that it touches."""
    words = _sign(run[0]) if len(run[0]) == 1 else _worded(run[0])
    if words.isascii():
        return words
    if _OTHER_SCRIPT.match(run[0][0]) and run.string[max(0, run.start() - 1) : run.start()].isalnum():
        words = f" {words[1:]}"
    if _OTHER_SCRIPT.match(run[0][-1]) and run.string[run.end() : run.end() + 1].isalnum():
        words = f"{words[:-1]} "
    return words


def fold(text: str) -> Folded:
    """*text* folded; combining accents and characters of no width are passed over."""
    return _folded(text, set())


@lru_cache(maxsize=4)
def fold_once(text: str) -> Folded:
    """The same for a title or a body, which one stage after the other matches its names with.

    A bracket within a name is passed over, too.
    """
    return _folded(text, {found.start() for found in _ADDED.finditer(text)})


def _folded(text: str, hidden: set[int]) -> Folded:
    """*text* folded without the characters at the offsets in *hidden*, and without those that have no width."""
    visible = blank_typographic_marks(text)
    if not visible.isascii():
        hidden |= {found.start() for found in _WIDTHLESS.finditer(visible)}
    shown = [place for place in range(len(text)) if place not in hidden] if hidden else None
    if shown is not None:
        visible = "".join([visible[place] for place in shown])
    # What is beyond ASCII goes first, run by run: a table of ASCII alone is read ten times as fast.
    words = visible if visible.isascii() else _NOT_ASCII.sub(_beyond_ascii, visible)
    words = words.translate(_ASCII) if words.isascii() else _worded(words)
    return Folded(text, f" {words} ", None if shown is None else (*shown, len(text)))


@lru_cache(maxsize=1 << 17)  # every name is asked for several times while a gazetteer is being made
def key(name: str) -> str:
    """The form by which names are looked up: folded words, one space between them."""
    plain = name.lower().split() if is_plain(name) else fold(name).words.split()
    return " ".join(plain)


def folds(names: Collection[str]) -> list[str]:
    """The words of many names as `fold` has them, without the spaces around them: in a fifth of the time."""
    others = "\n".join([name for name in names if not name.isascii()])
    latin = iter(_WIDTHLESS.sub("", others).translate(_BASES).split("\n"))
    lines = "\n".join([name.lower() if name.isascii() else _small(name, next(latin)) for name in names])
    folded = [line.strip() for line in _NOT_A_WORD_OF_MANY.sub(" ", lines).split("\n")]
    is_line_each = len(folded) == len(names) and not any(latin)  # no name has two lines
    return folded if is_line_each else [fold(name).words.strip() for name in names]


def _small(name: str, latin: str) -> str:
    """A name in small letters: as the table of Latin letters gives it, if that has all of them."""
    return latin if latin.isascii() else fold(name).words.strip()


def single_spaced(words: str) -> str:
    """Folded words with one space between them: of the words of a name, its key."""
    return " ".join(words.split()) if "  " in words else words


def is_plain(name: str) -> bool:
    """Whether nothing but blanks and letters of ASCII is in a name, as in most: it is folded by making it small."""
    return name.isascii() and name.replace(" ", "").isalpha()
