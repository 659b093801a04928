"""The opening of a story: enough to decide whether to read it, never the whole text."""

import re

from aggregator.text.boilerplate import DATELINE, PHOTO_CREDIT, UI_LABEL
from aggregator.text.printable import comparison_key

SENTENCES = 2
MAX_CHARS = 320  # the length of two long sentences
MAX_SHARE = 0.5  # most of the body's words that an excerpt may have
LOOKED_AT = 4_000  # characters of a body in which it begins
LONGEST_SHORT = 12  # characters in which an abbreviation ends
LONGEST_FRONT = 120  # characters of a line that may stand before the story without being a sentence
_END = re.compile(r"""(?<=[.!?…])["'”’»)\]]*\s+(?=["'“‘«(¿¡]*[^\W_a-zß-öø-ÿ])""")
_OPEN = re.compile(  # abbreviations: their full stop ends no sentence
    r"(?:\b(?:Mr|Mrs|Ms|Mx|Dr|Prof|Rev|Sen|Rep|Gov|Gen|Lt|Sgt|St|Jr|Sr|vs|No|Inc|Ltd|Co|etc|approx|Jan|Feb|Mar|Apr|Jun|Jul"
    r"|Aug|Sept?|Oct|Nov|Dec|a\.m|p\.m|e\.g|i\.e)|\b[^\W\d_])\.$"
)
_ENDED = re.compile(r"""[.!?…。！？؟۔।]["'”’»)\]]*$""")
_CAPITAL = r"[^\W\d_a-zß-öø-ÿ]"
_BYLINE = re.compile(  # "By Ada Lind and Bo Ek, Showbiz Reporters for The Post."
    rf"(?:(?:words|written|reported|text) )?(?:by|von|par|por|di|door|av|af)\s"
    rf"(?:(?:(?-i:{_CAPITAL})[\w.'’-]*|and|und|et|y|e|for|the|of|at|in|de|van|der|&)[\s,|]*){{1,12}}\.?",
    re.I,
)
_PLACE = re.compile(  # "LOS ANGELES, Dec. 20 (AP) — ", "London (dpa) - "
    rf"(?:{_CAPITAL}{{2}}[A-ZÀ-ÖØ-Þ.,'’/ -]{{2,40}}?(?:, \w{{3,9}}\.? \d{{1,2}})?(?:\s*\([^()]{{2,40}}\))?"
    rf"|{_CAPITAL}[\w.,'’/ -]{{2,40}}\s\([^()]{{2,40}}\))\s*[—–-]{{1,2}}\s+(?=[\"'“‘«]?{_CAPITAL})"
)


def excerpt(body: str, title: str = "") -> str:
    """The first sentences of a body on one line, without what stands before the story. title: that of the story.

    If even the first sentence is too much of the body, it is cut after a word, with "…".
    """
    allowed = int(len(body.split()) * MAX_SHARE)
    sentences = _sentences(_story(body, title))
    for number in range(SENTENCES, 0, -1):
        told = " ".join(sentences[:number])
        if len(told.split()) <= allowed and len(told) <= MAX_CHARS:
            return told
    kept = " ".join(sentences[0].split()[:allowed])
    if len(kept) > MAX_CHARS:
        kept = kept[:MAX_CHARS].rsplit(" ", 1)[0]
    return f"{kept.rstrip(' ,;:.–—-')} …" if kept else ""


def _story(body: str, title: str) -> str:
    """The body on one line, from its first sentence on: without headline, byline, place and date."""
    lines = [line for line in (" ".join(line.split()) for line in body[:LOOKED_AT].splitlines()) if line]
    first = next((n for n, line in enumerate(lines) if _begins(line, title)), 0)
    sentences = _sentences(without_place(" ".join(lines[first:])))
    while len(sentences) > 1 and _is_front(sentences[0], title):
        del sentences[0]
    return without_place(" ".join(sentences))


def without_place(text: str) -> str:
    """The text without the place and the agency at its beginning."""
    place = _PLACE.match(text)
    return text[place.end() :] if place else text


def _begins(line: str, title: str) -> bool:
    """Whether the story may begin with this line. A short line that is no sentence stands before it."""
    return len(line) > LONGEST_FRONT or (_ENDED.search(line) is not None and not _is_front(line, title))


def _is_front(sentence: str, title: str) -> bool:
    """Whether it is the headline, a byline, a date, the credit of a picture or a button."""
    if title and comparison_key(sentence) == comparison_key(title):
        return True
    return any(form.fullmatch(sentence) for form in (_BYLINE, DATELINE, PHOTO_CREDIT, UI_LABEL))


def opening(excerpt: str) -> str:
    """The first sentence of an excerpt."""
    return _sentences(excerpt)[0]


def _sentences(text: str) -> list[str]:
    """The first sentences, and the rest of the text as the last item."""
    found: list[str] = []
    start = 0
    for end in _END.finditer(text[: 4 * MAX_CHARS]):
        piece = text[start : end.end()].strip()
        if not _OPEN.search(piece[-LONGEST_SHORT:]):
            found.append(piece)
            start = end.end()
    return [*found, text[start:]]
