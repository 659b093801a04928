"""Finds the happenings in an English headline, by the patterns in `data/headlines.txt`."""

import re
from collections.abc import Iterable
from functools import partial

from aggregator.happenings.kinds import BROADER, HAPPENINGS
from aggregator.happenings.patterns import section_pattern

MAX_TITLE_CHARS = 300
_pattern = partial(section_pattern, "headlines.txt")
_QUOTES = str.maketrans("‘’“”", "''\"\"")
# The title of a show or song, in quotes and capitalised: 'Married at First Sight', "Dead to Me".
# One word in capitals is only emphasis: 'SUED'.
_QUOTED_TITLE = re.compile(
    r"""(?<!\w)['"](?=[A-Z])(?![A-Z]{4,}['"])(?>(?:[A-Z0-9][^\s'"]*(?:'[a-z]+)?|[a-z]{1,3}\b|[&\s]){1,11})['"](?!\w)"""
)


def normalise_headline(title: str) -> str:
    """The headline in lower case, with "_" for each quoted title, figure of speech, and genre or scene of a film."""
    text = title[:MAX_TITLE_CHARS].translate(_QUOTES)
    text = _QUOTED_TITLE.sub("_", text).lower()
    if _pattern("production").search(text) and not _pattern("not production").search(text):
        text = _pattern("genres and scenes").sub("_", text)
    return _pattern("figures of speech").sub("_", text)


def lower_headline(title: str) -> str:
    """The headline in lower case and with straight quotation marks, but with all its words."""
    return title[:MAX_TITLE_CHARS].translate(_QUOTES).lower()


def detect_happenings(title: str, among: Iterable[str] = HAPPENINGS) -> tuple[str, ...]:
    """The happenings of a headline, in the order of HAPPENINGS. A narrower kind comes with its broader one.

    among: the kinds to look for.
    """
    text = normalise_headline(title)
    is_fiction = _pattern("fiction").search(text) is not None
    kinds = set()
    for kind in among:
        if is_fiction and HAPPENINGS[kind].is_personal:
            continue
        if _pattern(kind).search(text) and not _pattern(f"not {kind}").search(text):
            kinds |= {kind, BROADER.get(kind, kind)}
    return tuple(kind for kind in HAPPENINGS if kind in kinds)
