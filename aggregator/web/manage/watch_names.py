"""Makes a short name for a watch. It starts the subject of each alert, where it must leave room for the news."""

import re
from collections.abc import Collection, Sequence

MAX_CHARS = 30  # a phone shows about 40 of a subject


def make_short_name(people: Sequence[str], words: str, phrases: Collection[str] = ()) -> str:
    """Return a name such as "Odessa Quill +3: divorce". It is longer than MAX_CHARS only to keep a name whole.

    people: names. words: a search or a headline. phrases: the names and titles in the words, which are never cut.
    """
    whole = ": ".join(part for part in (", ".join(people), words) if part)
    if len(whole) <= MAX_CHARS:
        return whole
    if not people:
        return _shorten(words, phrases, MAX_CHARS)
    who = f"{people[0]} +{len(people) - 1}" if len(people) > 1 else people[0]
    if not words:
        return who
    return f"{who}: {_shorten(words, phrases, MAX_CHARS - len(who) - len(': '))}"


def _shorten(text: str, phrases: Collection[str], max_chars: int) -> str:
    """Cut a text between words, and not inside a phrase. The first word or phrase always stays."""
    if len(text) <= max_chars:
        return text
    longest_first = sorted(phrases, key=len, reverse=True)
    patterns = [rf"\S*{re.escape(phrase)}\S*" for phrase in longest_first]
    first, *others = re.findall("|".join([*patterns, r"\S+"]), text, re.IGNORECASE)
    short: str = first
    for part in others:
        if len(f"{short} {part}…") > max_chars:
            return f"{short.rstrip(',;:')}…"
        short = f"{short} {part}"
    return short
