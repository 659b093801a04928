"""Near-duplicates: almost the same text at another address, told from two reports of one event."""

import math
import re
from array import array
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Self
from zlib import crc32

from aggregator.model import CopyKind
from aggregator.text import printable

GRAM = 8  # words in a row: two writers seldom share so many
RUN = 3  # words in a row that every edit leaves, and that templates share, too
SHARED = 0.1  # least share of the grams of a copy; less is a quotation
HALF = 0.5  # least share of words that copies have in common; two reports of one event have 0.4
NEAR_DUPLICATE = 0.5  # least likeness of a copy
MUCH = 0.75  # of the longer text's words: a copy with fewer is an excerpt
MAX_WORDS = 20_000  # compared; the longest live blogs

_NAME = re.compile(r"(?<=[^\W_.!?:\"“”‘'’\n] )[A-Z][^\W\d_]+")  # a capital in the middle of a sentence

# Logistic regression on 6,373 pairs of whole texts, 85 of headlines with summaries and 60 of texts made by one form, as
# `likeness` weighs them: grams, runs, names, resemblance. `benchmarks.duplicates` measures it.
WEIGHTS = (24.56, -14.94, 3.17, 17.35)
BIAS = -15.89
SAME_NEWS = 0.85  # resemblance; a greater one says no more about who wrote it


def keys(text: str) -> tuple[int, ...]:
    """One number that changes with the words of a text, the same on every machine. Empty for a text without a word."""
    words = printable.words(text.lower())
    return (crc32(b" ".join(words)),) if words else ()


def likeness(one: "Text", other: "Text", resemblance: float) -> float:
    """How probable it is, 0..1, that one text was made from the other: NEAR_DUPLICATE and more is a copy.

    resemblance: of the telling words of both stories, with their titles (`aggregator.clusters.window.resemblance`). It
    is small where two stories share only what their outlet puts under everything: an appeal, a plug, a form.

    Symmetric; what the shorter text holds counts, so that an excerpt is a copy, too. A copy keeps long runs of words
    and names; a template keeps short runs and changes what is in its gaps; two writers on one event share names only.
    """
    if _contained(one.vocabulary, other.vocabulary) < HALF:
        return 0.0
    grams = _contained(one.grams, other.grams)
    if grams < SHARED:
        return 0.0
    names = _contained(one.names, other.names) if one.names and other.names else grams
    features = grams, _contained(one.runs, other.runs), names, min(resemblance, SAME_NEWS)
    return 1 / (1 + math.exp(-BIAS - sum(weight * value for weight, value in zip(WEIGHTS, features, strict=True))))


def copy_kind(first: str, later: str, *, is_same_site: bool) -> CopyKind:
    """What a later copy is: an excerpt is much shorter than the first, an update much longer or by the same site."""
    one, other = len(first.split()), len(later.split())
    if other < MUCH * one:
        return "excerpt"
    return "update" if is_same_site or one < MUCH * other else "copy"


@dataclass(frozen=True)
class Text:
    """A text to be compared. Its parts are made when they are needed: most stories are compared with no other.

    Each part is a set of hashes, in an array because a set takes nine times the memory.
    """

    original: str

    @classmethod
    def of(cls, text: str) -> Self:
        """A text of which the first MAX_WORDS words count."""
        return cls(text)

    @cached_property
    def vocabulary(self) -> "array[int]":
        """The different words in small letters, as spaces separate them."""
        return _hashes(self.original.lower().split())

    @property
    def words(self) -> tuple[bytes, ...]:
        """The first MAX_WORDS words."""
        return tuple(printable.words(self.original.lower())[:MAX_WORDS])

    @cached_property
    def runs(self) -> "array[int]":
        """RUN words in a row."""
        return _rows(self.words, RUN)

    @cached_property
    def grams(self) -> "array[int]":
        """GRAM words in a row."""
        return _rows(self.words, GRAM)

    @cached_property
    def names(self) -> "array[int]":
        """Words with a capital in the middle of a sentence."""
        return _hashes(_NAME.findall(self.original))


def _rows(words: tuple[bytes, ...], size: int) -> "array[int]":
    """Every *size* words in a row, or all words if there are fewer."""
    size = min(size, len(words)) or 1
    return _hashes(zip(*(words[place:] for place in range(size)), strict=False))


def _hashes(parts: Iterable[object]) -> "array[int]":
    """The different hashes; of this process alone, but fast."""
    return array("q", {*map(hash, parts)})


def _contained(one: "array[int]", other: "array[int]") -> float:
    """The share of the smaller set that the other set has, too."""
    return len({*one}.intersection(other)) / (min(len(one), len(other)) or 1)
