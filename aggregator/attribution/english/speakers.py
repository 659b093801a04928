"""The words for the sources of an outlet, and for denying or confirming a claim."""

import re

from aggregator.attribution.english.words import one_from

INSIDER = re.compile(rf"\b{one_from('insiders')}\b", re.I)

REPRESENTATIVE = re.compile(rf"\b{one_from('representatives')}\b", re.I)

DOCUMENT = re.compile(rf"\b{one_from('documents')}\b", re.I)

CITING_INSIDER = re.compile(
    r"\b(?:citing|quoting|quotes?|quoted|cites|with|from|by)\s+(?:\w+[\s-]+){0,3}?"
    r"(?:sources?|insiders?|friends?|pals?)\b(?!\s+of\s+(?!the\s))",
    re.I,
)

NAMED_SPEAKER = re.compile(
    rf"(?:\b{one_from('speakers')}|\b[A-Z][\w’'-]+)(?:\s*,[^,]{{0,40}},)?"
    rf"\s+(?:\w+ly\s+|has\s+|also\s+|had\s+|once\s+|later\s+)*{one_from('verbs of named speakers')}\b"
)

DENIED = re.compile(rf"\b{one_from('denials')}\b", re.I)

NOT_DENIED = re.compile(
    r"\b(?:not|never|neither|n[’']t|nor)\b[^.,;]{0,25}$|\b(?:denied\s+(?:entry|bail|access|custody))", re.I
)

CONFIRMED = re.compile(rf"\b{one_from('confirmations')}\b", re.I)

NOT_CONFIRMED = re.compile(rf"\b{one_from('doubts before a confirmation')}\b[^.,;]{{0,25}}$", re.I)

NAMED_AFTER = re.compile(r"\s+[A-Z][\w.’'-]+(?:\s+[A-Z][\w.’'-]+)*,?\s*$")
"""A name after a word for a speaker: "attorney Otto Vane"."""

POSSESSIVE = re.compile(r"(?:\b(?:his|her|their|its)|[’']s?)\s+(?:\w+\s+)?$")
"""Whose speaker it is: "her lawyer"."""

SOURCE_FROM = re.compile(r"\s+(?:\w+\s+)?(?:from|close|within|in|near|of|at|with|to|inside)\b")
"""What links an insider to a representative: "a source from her camp"."""

CLAUSE = re.compile(r"[,.!?…][”\"]\s*|;\s|\s[–—]\s|\b(?:while|but|and then|whereas|after)\s")
"""The end of a clause."""

INSIDER_SAYS = re.compile(
    rf"{INSIDER.pattern}[^.]{{0,60}}?\b(?:said|says|told|tells|claims|claimed|added|quoted|confirmed)\b", re.I
)

STATEMENT = re.compile(r"\bstatements?\b")

OPENINGS = ("", "in a", "in an")
"""Words before a cue at the beginning of a sentence. The speaker then comes after the outlet."""
