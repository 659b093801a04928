"""Decides how much evidence an imported alias of one word needs in a story."""

from collections.abc import Iterable

from aggregator.people import english
from aggregator.people.gazetteer.entry import IN_STORY
from aggregator.people.gazetteer.imports.foreign import PersonRow
from aggregator.people.gazetteer.imports.occupations import TOPICS
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.vocabulary import is_dictionary_word, load_vocabulary

MIN_COINED_CHARS = 4  # a shorter word may be an abbreviation
BESIDE_FULL_NAME = (IN_STORY,)


def choose_conditions(alias: str, row: PersonRow, occupations: Iterable[str]) -> tuple[str, ...]:
    """Return the conditions for an alias of one word. A coined word needs none.

    A word that other people or places may have needs words about the person's work. An ordinary word, a common first
    name and the aliases of a public data set, which nobody has chosen as stage names, need the full name.
    """
    word = key(alias)
    is_from_data_set = row.sitelinks is not None
    if is_from_data_set or _is_common(word):
        return BESIDE_FULL_NAME
    is_part_of_name = word in key(row.name).replace(" ", "")
    may_be_shared = is_part_of_name or word in english.SURNAMES or word in english.PLACES
    if not may_be_shared and len(word) >= MIN_COINED_CHARS:
        return ()
    topics = {topic for occupation in occupations for topic in TOPICS.get(occupation, ())}
    return (IN_STORY, *sorted(topics))


def _is_common(word: str) -> bool:
    vocabulary = load_vocabulary()
    is_first_name = word in english.FIRST_NAMES or vocabulary.may_be_given(word)
    return word.isdigit() or is_first_name or vocabulary.is_ordinary(word) or is_dictionary_word(word)
