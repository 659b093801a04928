"""The word lists in `data/words.txt`, and the pieces from which the patterns of this folder are built."""

import re
from pathlib import Path

from aggregator.utils.wordlists import read_sections

WORD_LISTS = read_sections(Path(__file__).with_name("data") / "words.txt")


def either(*patterns: str) -> str:
    """Return a regular expression group that matches any one of the patterns."""
    return f"(?:{'|'.join(patterns)})"


def any_of(words: str) -> str:
    """Return a regular expression group that matches any one of these space-separated words.

    An underscore in a word stands for whitespace.
    """
    return either(*(word.replace("_", r"\s+") for word in words.split()))


def one_from(heading: str) -> str:
    """Return a regular expression group that matches any entry of the word list with this heading."""
    return either(*(entry.replace(" ", r"\s+") for entry in WORD_LISTS[heading]))


OUTLET_NOUN = one_from("outlet nouns")
JOURNALISTS = one_from("journalists")
ADVERB = one_from("adverbs")
TELL = one_from("telling verbs")
SPEECH = one_from("speaking verbs")

FILLER_WORD = rf"""(?:(?!{one_from("not fillers")}\b)[^\s.;:!?“”\"]+\s+)"""
"""A word between a verb and its preposition: "spoke openly to", but not "said goodbye to"."""

_QUALIFIERS = rf"(?:{one_from('words before a name')}\s+)*"
_JOURNALIST_OF = r"(?:(?:[A-Z][\w.’'-]*\s+){0,3}(?:on|of|at|from|for|with)\s+(?:the\s+)?)?"
_DESCRIPTION = rf"(?:(?:[\w’'&-]+\s+){{0,3}}?(?:{OUTLET_NOUN}|{JOURNALISTS})(?:[’']s)?\s+{_JOURNALIST_OF})?"
_PERSON_OF = r"(?:[A-Z][\w.]*\s+[A-Z][\w.’-]*\s+(?:of|from|at)\s+(?:the\s+)?)?"
_OWNER = r"(?:[A-Z][\w.]*(?:\s+[A-Z][\w.]*)?[’']s?\s+)?"
BEFORE_NAME = rf"{_QUALIFIERS}{_DESCRIPTION}{_PERSON_OF}{_OWNER}[“\"‘'(]?"
"""Words between a cue and the name: "told the gossip site TMZ", "told NBC's Today"."""

SPEAKS = re.compile(rf"\b(?:{TELL}|{SPEECH})\b|[“\"]", re.I)
"""Words and marks that show that somebody speaks."""
