"""The short texts of a page in reading order, among which printed bylines are searched."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from operator import itemgetter
from typing import NamedTuple

from lxml import html

from aggregator.people.spelling import fold
from aggregator.reading.byline.name_kinds import shipped_vocabulary
from aggregator.reading.data import word_set
from aggregator.reading.markup.element_names import FRAME_TAGS

MAX_RUN_CHARS = 200  # with the whitespace of the markup
MAX_NAMES_CHARS = 60  # of a line with nothing but names
LABEL_HINTS = word_set("bylines", "label hints")
BULLETS = frozenset("•·–—-")
CJK_LABEL_ENDS = frozenset("：／・")
NAME_JOINERS = frozenset({",", "and", "&", "und", "et", "y", "e", ", and", "/", "|"})
# A link with such a URL leads to stories about a person, not by them.
TOPIC_URL = re.compile("/(?:tags?|topics?|categor(?:y|ies)|sections?|thema)/")


class TextRun(NamedTuple):
    """A text node. holder: its parent element. words: its text on one line. place: its index among the elements."""

    holder: html.HtmlElement
    words: str
    place: int


@dataclass(frozen=True, slots=True)
class BylineCandidate:
    """A possible byline: its text as printed or declared, the names in it, and where it was found."""

    text: str
    names: tuple[str, ...]
    source: str
    confidence: float


def collect_runs(elements: Sequence[html.HtmlElement], start: int, *, is_far: bool = False) -> list[TextRun]:
    """Return the short texts of these elements, in reading order.

    start: the index of the first element on the page.
    is_far: the elements are far from the headline. Then only texts with a label or a given name are returned.
    """
    runs: list[tuple[float, int, TextRun]] = []
    skip_until = 0
    for index, element in enumerate(elements, start):
        if is_far and element.tag in FRAME_TAGS and next(element.iterancestors("article"), None) is None:
            skip_until = index + sum(1 for _ in element.iter())
        if index < skip_until:
            continue
        if text := _usable_text(element.text, is_far):
            runs.append((index, -index, TextRun(element, text, index)))
        if tail := _usable_text(element.tail, is_far):  # a tail follows the element's descendants
            last = index + sum(1 for _ in element.iterdescendants())
            runs.append((last + 0.5, -index, TextRun(element.getparent(), tail, last)))
    return [run for _, _, run in sorted(runs, key=itemgetter(0, 1))]


def may_be_byline(text: str, hints: frozenset[str] = LABEL_HINTS) -> bool:
    """Return whether a text starts with a bullet or has one of the hint words, and so may be a byline.

    This is a quick check. Parsing the text takes fifty times as long.
    """
    start = text[:MAX_NAMES_CHARS]
    if start[0] in BULLETS or not CJK_LABEL_ENDS.isdisjoint(start):
        return True
    normalised = start.lower().replace(":", " ") if start.isascii() else fold.fold(start).words
    return not hints.isdisjoint(normalised.split())


def _usable_text(raw: str | None, is_far: bool) -> str:
    if not raw or len(raw) >= MAX_RUN_CHARS:
        return ""
    text = " ".join(raw.split())
    if not text or text in BULLETS or (is_far and not may_be_byline(text, _labels_and_given_names())):
        return ""
    return text


@cache
def _labels_and_given_names() -> frozenset[str]:
    vocabulary = shipped_vocabulary()
    return LABEL_HINTS.union(filter(vocabulary.is_given, vocabulary.given))
