"""Finds whom an English headline accuses of a crime. An accuser, a victim and a witness are not accused."""

import re

from aggregator.claims.cues import compile_cues, cue_pattern
from aggregator.happenings.grammar import Headline

_CRIME = compile_cues("accusations", "crimes", "other crimes")
_ACT = cue_pattern("accusations", "acts")
_AUXILIARIES = rf"(?:{cue_pattern('accusations', 'before accusation')} )*"
# What follows the name in "NAME, 50, is accused of", "NAME: actor faces" and "NAME denies".
_CHARGE_AFTER_NAME = re.compile(
    rf"(?:, [^,]+,|:(?: [\w-]+){{1,3}}?)? {_AUXILIARIES}\W?(?:accused (?:of|by)|fac(?:es?|ing)|hit with|den(?:y|ies))\b"
)
_ACT_AFTER_NAME = re.compile(rf"(?: ha[sd]| allegedly)* \W?{_ACT} (?!(?:by|in|at|on|as|during)\b)")
_ACCUSES = re.compile(r"\baccus(?:es?|ing) (?:(?!of\b)\S+ ){0,3}$")


def names_crime(headline: Headline) -> bool:
    """Return whether the headline has a word for a crime, outside the parts that only give background."""
    return any(not headline.is_background(crime.start()) for crime in _CRIME.finditer(headline.text))


def find_accused(headline: Headline) -> frozenset[str]:
    """Return the ids of the people whom the headline accuses of a crime."""
    accused = set()
    text = headline.text
    for names in headline.name_groups():
        people = headline.named(*names.span())
        charge = _CHARGE_AFTER_NAME.match(text, names.end())
        is_in_relative_clause = "who" in text[: names.start()].split()
        is_subject = charge and not is_in_relative_clause and people <= headline.subject(charge.end())
        is_object = _ACCUSES.search(text, 0, names.start()) and text.startswith(" of ", names.end())
        if (is_subject or is_object or _ACT_AFTER_NAME.match(text, names.end())) and _CRIME.search(text, names.end()):
            accused |= people
    return frozenset(accused)
