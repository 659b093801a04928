"""Decides when a name in a filter has to be searched for as text, because tags would miss its stories."""

from collections.abc import Sequence

from aggregator.index import Index, Search
from aggregator.people import Gazetteer
from aggregator.people.spelling.fold import key
from aggregator.query.analysis import split_words
from aggregator.query.nodes import Everything, Exact, all_of, any_of
from aggregator.query.printed_names import exclude_removed, match_in_headline
from aggregator.search.name_words import is_ordinary
from aggregator.text.wordlists import load_dictionary

MIN_HEADLINES = 2  # a word that only one headline has may be a misprint
MAX_READ_HEADLINES = 20


def is_plain_english(name: str) -> bool:
    """Return whether a name consists of ordinary words, or is a word of the dictionary."""
    return is_ordinary(key(name)) or key(name) in load_dictionary()


def is_shared_alias(word: str, gazetteer: Gazetteer, index: Index) -> bool:
    """Return whether headlines print an alias of one word, and none of them has the tag of anybody with that alias."""
    ids = gazetteer.lookup_ids(word)
    is_main_name = any(key(word) == key(person.name) for person in gazetteer.lookup(word))
    if not ids or word in ids or is_main_name or not _is_one_word(word) or is_plain_english(word):
        return False
    printed = Search(all_of(match_in_headline(word), exclude_removed(ids)), deduplicated=False)
    total, tagged = index.count_each(printed, [Everything(), any_of(Exact("celebrity", id) for id in ids)])
    return total >= MIN_HEADLINES and not tagged


def is_headline_name(word: str, similar_ids: Sequence[str], index: Index) -> bool:
    """Return whether headlines print an unlisted word as a name, and mostly not for the people whom it resembles."""
    if not _is_one_word(word) or is_ordinary(key(word)):
        return False
    search = Search(match_in_headline(word), "newest", MAX_READ_HEADLINES, deduplicated=False)
    stories = [hit.story for hit in index.search(search).hits]
    if key(word) in load_dictionary() and any(word.lower() in split_words(story.title) for story in stories):
        return False
    tagged = sum(any(person.id in similar_ids for person in story.people) for story in stories)
    return len(stories) - tagged >= max(MIN_HEADLINES, tagged)


def _is_one_word(text: str) -> bool:
    return len(text.split()) == 1 and any(map(str.isalpha, key(text)))
