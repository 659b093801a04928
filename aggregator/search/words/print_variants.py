"""Other spellings of a word in print: "2,000" and "2000", "U.S." and "US", "bake-off" and "bakeoff"."""

import re

from aggregator.people import english

_PLAIN_NUMBER = re.compile(r"[1-9]\d{3,8}")
_NUMBER_WITH_COMMAS = re.compile(r"\d{1,3}(?:,\d{3})+")
_INITIALS = re.compile(r"[^\W\d_](?:\.[^\W\d_])+\.?")
MAX_INITIALS = 3  # letters of a word that may be initials


def alternative_spellings(word: str) -> tuple[str, ...]:
    """Return other ways to print the same number or initials, such as "2,000" for "2000"."""
    if _PLAIN_NUMBER.fullmatch(word):
        return (f"{int(word):,}",)
    if _NUMBER_WITH_COMMAS.fullmatch(word):
        return (word.replace(",", ""),)
    if _INITIALS.fullmatch(word):
        joined = word.replace(".", "")
        return () if joined.lower() in english.FUNCTION_WORDS else (joined,)
    return (".".join(word),) if 1 < len(word) <= MAX_INITIALS and word.isalpha() else ()
