"""Finds the subject of a verb such as "says" or "denies", and what kind of speaker it is."""

import re
from dataclasses import dataclass
from typing import Literal

from aggregator.claims.cues import compile_cues, cue_pattern
from aggregator.claims.quotable import Sentence

SubjectKind = Literal["name", "pronoun", "representative", "lawyer", "relative", "other"]

MAX_SUBJECT_WORDS = 10

_CLAUSE_START = re.compile(r"""[:;|?!] | [-–—] |\.\.\. ?|… ?|, |^"~*",? """)
_APPOSITION = re.compile(r", (?:\d\d?|who [^,]{1,120}),? $")
_AUXILIARIES = re.compile(rf"(?:(?:{cue_pattern('grammar', 'auxiliaries')}|\b\w{{4,}}ly\b|\bon \w+day\b) ){{1,3}}$")
_NEGATED = re.compile(rf"(?:{cue_pattern('grammar', 'negations')}|n't|\b(?:was|were|been|be|being|gets?))$")
_REPRESENTATIVE = re.compile(rf"{cue_pattern('speakers', 'representatives')}(?!\.)")
_LAWYER = re.compile(rf"{cue_pattern('speakers', 'lawyers')}(?! general)")
_RELATIVE = compile_cues("speakers", "relatives", "acquaintances")
_NOT_A_PERSON = compile_cues("speakers", "not persons", "not names", "sources")
_PRONOUN = re.compile(
    rf"(?:and |but )?(?:he|she|they|the (?:\S+ ){{0,6}}(?:{cue_pattern('speakers', 'descriptions')}|\d\d-year-old))"
)
_NAME = r"[A-ZÀ-Þ][\w.'’-]*(?: (?:[A-ZÀ-Þ][\w.'’-]*|de|van|von|and|&))*"
_ENDS_WITH_NAME = re.compile(rf"(?<!\S){_NAME}$")
_SHORT_NAME = re.compile(r"[A-ZÀ-Þ][\w.'’-]*(?: [A-ZÀ-Þ][\w.'’-]*){0,2}")
_NAMED_REPRESENTATIVE = re.compile(rf"{_NAME}['’]s? \w+|(?:An?|The|an?|the) \w+ (?:for|of) {_NAME}")


@dataclass(frozen=True, slots=True)
class Subject:
    """Who does what a verb says.

    kind: "pronoun" includes descriptions such as "the singer"; a "relative" is named, as in "her sister Ida".
    text: as printed. start: its offset in the sentence.
    """

    kind: SubjectKind
    text: str
    start: int

    @property
    def speaker(self) -> str:
        """The subject if it is nothing but a name or a named person's representative, otherwise empty.

        Part of a longer subject would often be the wrong person: "Husband of Odalys Merrowick".
        """
        if self.kind == "name" and _SHORT_NAME.fullmatch(self.text):
            return self.text
        if self.kind in ("representative", "lawyer") and _NAMED_REPRESENTATIVE.fullmatch(self.text):
            return self.text
        return ""


def find_subject(sentence: Sentence, verb_start: int) -> Subject | None:
    """The subject of the verb at this offset. None if there is none, or if the verb is negated or passive."""
    before = sentence.narration[:verb_start]
    before = _APPOSITION.sub("", _AUXILIARIES.sub("", before)).rstrip()
    if _NEGATED.search(before):
        return None
    start = max((boundary.end() for boundary in _CLAUSE_START.finditer(before)), default=0)
    words = before[start:]
    if not words or len(words.split()) > MAX_SUBJECT_WORDS:
        return None
    text = sentence.text[start : len(before)]
    return Subject(_classify(words, text), text, start)


def _classify(words: str, text: str) -> SubjectKind:
    if _REPRESENTATIVE.search(words):
        return "representative"
    if _LAWYER.search(words):
        return "lawyer"
    if _NOT_A_PERSON.search(words):
        return "other"
    if _PRONOUN.fullmatch(words):
        return "pronoun"
    if not _ENDS_WITH_NAME.search(text):
        return "other"
    relatives = list(_RELATIVE.finditer(words))
    if not relatives:
        return "name"
    is_named = relatives[-1].end() < len(words) and " of " not in words
    return "relative" if is_named else "other"
