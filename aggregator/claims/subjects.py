"""Finds the subject of a verb such as "says" or "denies", and what kind of speaker it is."""

import re
from dataclasses import dataclass
from typing import Literal

from aggregator.claims.cues import compile_cues, cue_pattern
from aggregator.claims.quotable import Sentence
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.vocabulary import load_vocabulary

SubjectKind = Literal["name", "pronoun", "representative", "lawyer", "relative", "capitalised", "other"]

MAX_SUBJECT_WORDS = 10
OPENING_WORDS = 3  # of a headline: a name, and the noun that follows if it is a possessive

_CLAUSE_START = re.compile(r"""[:;|?!] | [-–—] |\.\.\. ?|… ?|, |^"~*",? """)
_APPOSITION = re.compile(r", (?:\d\d?|who [^,]{1,120}),? $")
_AUXILIARIES = re.compile(
    rf"(?:(?:{cue_pattern('grammar', 'auxiliaries')}|\b(?!family)\w{{4,}}ly\b|\bon \w+day\b) ){{1,3}}$"
)
_NEGATED = re.compile(rf"(?:{cue_pattern('grammar', 'negations')}|n't|\b(?:was|were|been|be|being|gets?))$")
_REPRESENTATIVE = re.compile(rf"{cue_pattern('speakers', 'representatives')}(?!\.)")
_LAWYER = re.compile(rf"{cue_pattern('speakers', 'lawyers')}(?! general)")
_RELATIVE = compile_cues("speakers", "relatives", "acquaintances")
_NEVER_A_SPEAKER = compile_cues("speakers", "outsiders", "not names", "sources")
_NOT_A_PERSON = compile_cues("speakers", "not persons")
_FUNCTION_WORDS = ("the", "a", "an", "his", "her", "their", "they")
_PRONOUN = re.compile(
    rf"(?:and |but )?(?:he|she|the (?:\S+ ){{0,6}}(?:{cue_pattern('speakers', 'descriptions')}|\d\d-year-old))"
)
_NAME = r"[A-ZÀ-Þ][\w.'’-]*(?: (?:[A-ZÀ-Þ][\w.'’-]*|de|van|von|and|&))*"
_SHORT_NAME = re.compile(r"[A-ZÀ-Þ][\w.'’-]*(?: [A-ZÀ-Þ][\w.'’-]*){0,2}")
_POSSESSIVE = re.compile(r"['’][sS]? ")
_NAMED_REPRESENTATIVE = re.compile(rf"{_NAME}['’]s? \w+|(?:An?|The|an?|the) \w+ (?:for|of) {_NAME}")


@dataclass(frozen=True, slots=True)
class Subject:
    """Who does what a verb says.

    kind: "pronoun" includes descriptions such as "the singer". A "relative" is named, as in "her sister Ida".
        "capitalised" may be the name of an organisation, or ordinary words in a headline.
    text: as printed.
    """

    kind: SubjectKind
    text: str

    @property
    def speaker(self) -> str:
        """The subject if it is nothing but a name or a named person's representative, otherwise empty.

        Part of a longer subject would often be the wrong person: "Husband of Odalys Merrowick".
        """
        if self.kind == "name" and _SHORT_NAME.fullmatch(self.text) and _is_only_a_name(self.text):
            return self.text
        if self.kind in ("representative", "lawyer") and _NAMED_REPRESENTATIVE.fullmatch(self.text):
            return self.text
        return ""


def find_subject(sentence: Sentence, verb_start: int) -> Subject | None:
    """Return the subject of the verb at this offset, or None if it has none or is negated or passive."""
    before = sentence.narration[:verb_start]
    before = _APPOSITION.sub("", _strip_auxiliaries(before, sentence.text)).rstrip()
    if _NEGATED.search(before):
        return None
    start = max((boundary.end() for boundary in _CLAUSE_START.finditer(before)), default=0)
    words = before[start:]
    if not words or len(words.split()) > MAX_SUBJECT_WORDS:
        return None
    text = sentence.text[start : len(before)]
    return Subject(_classify(words, text), text)


def starts_with_name(headline: Sentence) -> bool:
    """Return whether a headline begins with a full name, or with a single name and a verb ("Umber leaves the show")."""
    words = headline.text.replace(",", " ").split()[:2]
    if len(words) == 2 and words[1].islower() and words[1].endswith("s"):
        return _classify(words[0].lower(), words[0]) == "name" and not _is_ordinary(words[0])
    return is_full_name(words)


def starts_with_person(headline: Sentence) -> bool:
    """Return whether the subject of a headline seems to be a person, and not their relative, a court or a document."""
    opening = " ".join(headline.narration.split()[:OPENING_WORDS])
    return not any(words.search(opening) for words in (_RELATIVE, _NEVER_A_SPEAKER, _NOT_A_PERSON))


def is_full_name(words: list[str]) -> bool:
    """Return whether the words are a given name and a surname, and not a possessive as in "Ida Umber's sister"."""
    if len(words) != 2 or _NOT_A_PERSON.fullmatch(words[1].lower()):
        return False
    return _is_given_name(words[0]) and _ends_with_name(" ".join(words))


def _strip_auxiliaries(before: str, text: str) -> str:
    """Remove "has", "finally" and the like from the end, but not a name that looks like an adverb: "Ida Connelly"."""
    auxiliaries = _AUXILIARIES.search(before)
    if auxiliaries is None:
        return before
    first_word = text[auxiliaries.start() :].split()[0]
    if first_word[0].isupper() and first_word.endswith("ly") and not _is_ordinary(first_word):
        return before[: auxiliaries.start() + len(first_word)]
    return before[: auxiliaries.start()]


def _classify(words: str, text: str) -> SubjectKind:
    if _REPRESENTATIVE.search(words):
        return "representative"
    if _LAWYER.search(words):
        return "lawyer"
    if _NEVER_A_SPEAKER.search(words):
        return "other"
    if _PRONOUN.fullmatch(words):
        return "pronoun"
    if _NOT_A_PERSON.search(words) and (" of " in words or not is_full_name(text.split()[-2:])):
        return "other"
    relatives = list(_RELATIVE.finditer(words))
    if not _ends_with_name(text):
        is_proper_noun = all(word[0].isupper() for word in text.split()) and words not in _FUNCTION_WORDS
        return "capitalised" if is_proper_noun and not relatives else "other"
    if not relatives:
        return "name"
    is_named = relatives[-1].end() < len(words) and " of " not in words
    return "relative" if is_named else "other"


def _ends_with_name(text: str) -> bool:
    """Return whether the last word of the text is a person's name, and not a possessive.

    Capitals prove nothing in a headline, so an ordinary word is a name only if it is a given name or follows one,
    as in "Ida Swift".
    """
    *others, last = text.split()
    if len(text) == 1 or not last[0].isupper() or last.endswith(("'s", "’s", "'", "’")):
        return False
    return not _is_ordinary(last) or any(map(_is_given_name, [*others[-1:], last]))


def _is_only_a_name(text: str) -> bool:
    first, *others = text.split()
    if _POSSESSIVE.search(text):
        return False
    if not others or _is_given_name(first):
        return True
    return not _is_ordinary(first) and not is_full_name(others)  # "Tearful Ida Umber"


def _is_ordinary(word: str) -> bool:
    return load_vocabulary().is_ordinary(key(word))


def _is_given_name(word: str) -> bool:
    return load_vocabulary().may_be_given(key(word))
