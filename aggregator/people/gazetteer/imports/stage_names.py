"""Decides how much evidence an imported alias of one word needs in a story."""

from collections.abc import Iterable
from enum import Enum, auto
from functools import cache

from aggregator.people import english
from aggregator.people.gazetteer.entry import IN_STORY
from aggregator.people.gazetteer.imports.foreign import PersonRow
from aggregator.people.gazetteer.imports.lookup import PeopleLookup
from aggregator.people.gazetteer.imports.occupations import TOPICS
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.vocabulary import is_dictionary_word, load_vocabulary
from aggregator.people.word_lists import WordLists

MIN_COINED_CHARS = 4  # a shorter word may be an abbreviation
BESIDE_FULL_NAME = (IN_STORY,)
_OTHER_LANGUAGES = ("de", "es", "fr", "it", "pt")


class AliasNeed(Enum):
    """What a story must have for an alias of one word to count."""

    NOTHING = auto()
    FULL_NAME_OR_WORK = auto()
    FULL_NAME = auto()

    @classmethod
    def from_conditions(cls, conditions: tuple[str, ...]) -> "AliasNeed":
        """Classify a result of `choose_conditions`."""
        if not conditions:
            return cls.NOTHING
        return cls.FULL_NAME if conditions == BESIDE_FULL_NAME else cls.FULL_NAME_OR_WORK


def choose_conditions(alias: str, row: PersonRow, occupations: Iterable[str], lookup: PeopleLookup) -> tuple[str, ...]:
    """Return the conditions for an alias of one word. A coined word needs none.

    A word that people, brands or places may have needs words about the person's work. An ordinary word, a common first
    name and the aliases of a public data set, which nobody has chosen as stage names, need the full name.
    """
    word = key(alias)
    is_from_data_set = row.sitelinks is not None
    if is_from_data_set or _is_common(word):
        return BESIDE_FULL_NAME
    is_part_of_name = word in key(row.name).replace(" ", "")
    may_be_shared = is_part_of_name or lookup.is_part_of_name(word) or _is_known_name(word)
    if not may_be_shared and len(word) >= MIN_COINED_CHARS:
        return ()
    topics = {topic for occupation in occupations for topic in TOPICS.get(occupation, ())}
    return (IN_STORY, *sorted(topics))


def _is_common(word: str) -> bool:
    vocabulary = load_vocabulary()
    is_first_name = word in english.FIRST_NAMES or vocabulary.may_be_given(word)
    is_ordinary = vocabulary.is_ordinary(word) or is_dictionary_word(word) or word in _load_foreign_words()
    return word.isdigit() or is_first_name or is_ordinary


def _is_known_name(word: str) -> bool:
    lists = (english.SURNAMES, english.PLACES, load_vocabulary().non_person_names)
    return any(word in names for names in lists)


@cache
def _load_foreign_words() -> frozenset[str]:
    sections = (section for language in _OTHER_LANGUAGES for section in WordLists(language).sections.values())
    return frozenset(key(word) for section in sections for word in section)
