"""Detects when a text introduces someone else who has a celebrity's name."""

from collections.abc import Collection

from aggregator.people.english import OFFICES
from aggregator.people.matching.matcher import NameHit
from aggregator.people.matching.spellings import HOUSEHOLD_FAME
from aggregator.people.resolving.passage import StoryPassage

MAX_DESCRIPTION_CHARS = 90  # how far after a name to look for a party, an employer or an occupation
_REGNAL_NUMBERS = frozenset({"i", "ii", "iii", "iv", "v", "vi"})


def is_namesake(passage: StoryPassage, hit: NameHit, occupations: Collection[str], fame: int) -> bool:
    """Whether the words around a name rule out the celebrity who has these occupations and this level of fame."""
    if _holds_office(passage, hit, occupations, fame) or _has_regnal_number(passage, hit):
        return True
    following = passage.original_after(hit.end, MAX_DESCRIPTION_CHARS)
    if _describes_other_occupation(passage, following, occupations):
        return True
    return " " in hit.name and bool(passage.rules.AFFILIATION.match(following))


def _holds_office(passage: StoryPassage, hit: NameHit, occupations: Collection[str], fame: int) -> bool:
    """Whether an entertainer's name has a public office before it or a political party after it."""
    if not passage.rules.ENTERTAINERS.issuperset(occupations):
        return False
    prev_start, prev_end = passage.word_before(hit.start)
    prev_word = passage.text.words[prev_start:prev_end]
    has_title = prev_word in passage.rules.OTHER_TITLES and passage.gap(prev_end, hit.start) in (" ", ". ")
    if has_title and fame < HOUSEHOLD_FAME:  # a household name may really hold the office: actors have been governors
        return True
    return bool(passage.rules.PARTY.match(passage.original_after(hit.end, MAX_DESCRIPTION_CHARS)))


def _has_regnal_number(passage: StoryPassage, hit: NameHit) -> bool:
    """Whether a Roman numeral follows the name: "Prince Aldous II"."""
    next_start, next_end = passage.word_after(hit.end)
    next_word = passage.text.words[next_start:next_end]
    if next_word not in _REGNAL_NUMBERS or passage.gap(hit.end, next_start) != " ":
        return False
    if not passage.is_capital(next_start):
        return False
    # A single letter may be the pronoun "I", so it counts only before "of".
    return len(next_word) > 1 or passage.text.words[slice(*passage.word_after(next_end))] == "of"


def _describes_other_occupation(passage: StoryPassage, following: str, occupations: Collection[str]) -> bool:
    """Whether the text after a name gives a different occupation: "Jane Oddlestone, a dentist in Ely"."""
    rules = passage.rules
    match = rules.APPOSITION.match(following)
    if not match:
        return False
    fitting_words: set[str] = set()
    for occupation in occupations:
        fitting_words.update(occupation.split(), rules.OCCUPATION_TOPICS.get(occupation, ()))
    if "politician" in occupations:
        fitting_words |= OFFICES
    for word in match["description"].lower().split():
        if word in rules.APPOSITION_STOP_WORDS or word in fitting_words:
            return False
        if word in rules.OTHER_OCCUPATIONS:
            return True
    return False
