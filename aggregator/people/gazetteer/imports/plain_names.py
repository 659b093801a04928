"""Finds the plain name in one that a list writes with a nickname or an honour, as in `Dame Ada "Addie" Lind DBE`."""

import re
from pathlib import Path

from aggregator.utils.wordlists import read_sections

_HONOURS = read_sections(Path(__file__).with_name("honours.txt"))
# The marks must stand at the edges of words, unlike the apostrophes in "O'Dell D'Arcy".
_NICKNAME = re.compile(r"""(?<!\S)(?:["“„«»][^"“”„«»]+["”“»«]|['‘‚].+?['’‘]|\([^()]+\))(?![^\s,])""")


def has_nickname(name: str) -> bool:
    """Return whether a part of the name is in quotation marks or parentheses."""
    return _NICKNAME.search(name) is not None


def find_nicknames(name: str) -> list[str]:
    """Return the parts of the name that are in quotation marks or parentheses, without those."""
    return [marked[1:-1] for marked in _NICKNAME.findall(name)]


def is_honour(word: str) -> bool:
    """Return whether a word is an honour that follows a name."""
    return word in _HONOURS["after"]


def find_plain_name(name: str) -> str | None:
    """Return the name without nicknames and honours. It is None if there are none, or if only one word remains."""
    words = _NICKNAME.sub("", name).split()
    while words and is_honour(words[-1].rstrip(",")):
        words.pop()
    if words and words[0] in _HONOURS["before"]:
        del words[0]
    plain_name = " ".join(words).rstrip(",").replace(" ,", ",")
    return plain_name if len(words) > 1 and plain_name != name else None
