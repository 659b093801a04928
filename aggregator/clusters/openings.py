"""Finds where the text of a story begins, after its repeated headline, byline, key points, place and date."""

import re

from aggregator.people.boilerplate import DATELINE, MACHINE, PHOTO_CREDIT, SUMMARY, UI_LABEL
from aggregator.utils.printable import comparison_key
from aggregator.utils.sentences import iter_spans

SEARCH_CHARS = 4_000  # the story must start within this part of the body
MAX_FRONT_MATTER_CHARS = 120  # a longer line is part of the story even if it doesn't end like a sentence
BULLETS = ("- ", "•", "* ")
_SENTENCE_END = re.compile(r"""[.!?…。！？؟۔।]["'”’»)\]]*$""")
_CAPITAL = r"[^\W\d_a-zß-öø-ÿ]"
_BYLINE = re.compile(  # "By Ada Lind and Bo Ek, Showbiz Reporters for The Post."
    rf"(?:(?:words|written|reported|text) )?(?:by|von|par|por|di|door|av|af)\s"
    rf"(?:(?:(?-i:{_CAPITAL})[\w.'’-]*|and|und|et|y|e|for|the|of|at|in|de|van|der|&)[\s,|]*){{1,12}}\.?",
    re.I,
)
_DATELINE_PREFIX = re.compile(  # "LOS ANGELES, Dec. 20 (AP) — ", "RENO, Nev. — ", "London (dpa) - ", "(AP) "
    rf"(?:(?:{_CAPITAL}{{2}}[A-ZÀ-ÖØ-Þ.,'’/ -]{{2,40}}?(?:, \w{{2,12}}\.?(?: \d{{1,2}})?)?(?:\s*\([^()]{{2,40}}\))?"
    rf"|{_CAPITAL}[\w.,'’/ -]{{2,40}}\s\([^()]{{2,40}}\))\s*[—–-]{{1,2}}\s+"
    rf"|(?:[A-Z][A-Z. ]{{3,30}}(?:, \w{{2,12}}\.? )?)?\((?:[A-Z]{{2,4}}|Reuters)\)[\s—–-]{{0,4}})"
    rf"(?=[\"'“‘«]?{_CAPITAL})"
)
_NOTE_PREFIX = re.compile(
    r"\[\w*\s?[Ww]arning\b[^]]{0,80}\]\s+|\d\d?:\d\d [AP]M [A-Z]{2,4} [—–-]{1,2}\s+"
    r"|(?i:exclusive|updated?)(?: \([^()]{2,40}\))?:\s+"
)
_BREAK_IN_SENTENCE = re.compile(r"(?<=,)\n|\n(?=[a-zß-öø-ÿ])")


def strip_dateline(text: str) -> str:
    """Remove the place and the agency, the time of an update or a content warning from the start of a text."""
    dateline = _DATELINE_PREFIX.match(text) or _NOTE_PREFIX.match(text)
    return text[dateline.end() :] if dateline else text


def skip_front_matter(body: str, title: str) -> str:
    """Return the start of the body on one line, without a repeated headline, byline, place or date."""
    return " ".join(opening_paragraphs(body, title))


def opening_paragraphs(body: str, title: str) -> list[str]:
    """Return the first paragraphs of the body, without a repeated headline, byline, place or date.

    A dateline is also removed if it follows a standfirst.
    """
    unwrapped = _BREAK_IN_SENTENCE.sub(" ", body[:SEARCH_CHARS])
    lines = [" ".join(line.split()) for line in unwrapped.splitlines() if line.strip()]
    first = next((number for number, line in enumerate(lines) if _is_prose(line, title)), 0)
    text = "\n".join(map(strip_dateline, lines[first:]))
    start = len(text)
    for span in iter_spans(text):
        start = span.start  # if all sentences are front matter, the last one stays
        if not _is_front_matter(text[span.start : span.end], title):
            break
    return strip_dateline(text[start:]).splitlines()


def _is_prose(line: str, title: str) -> bool:
    if line.startswith(BULLETS) or (SUMMARY.search(line) and MACHINE.search(line) and not MACHINE.search(title)):
        return False
    if len(line) > MAX_FRONT_MATTER_CHARS:
        return True
    return _SENTENCE_END.search(line) is not None and not _is_front_matter(line, title)


def _is_front_matter(sentence: str, title: str) -> bool:
    """Return whether a sentence is the headline, a byline, a date, a picture credit or the label of a button."""
    if title and comparison_key(sentence) == comparison_key(title):
        return True
    return any(pattern.fullmatch(sentence) for pattern in (_BYLINE, DATELINE, PHOTO_CREDIT, UI_LABEL))
