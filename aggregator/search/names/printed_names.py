"""Decides when a name in a filter has to be searched for as text, because tags would miss its stories."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace

from aggregator.index import Index, Search
from aggregator.index.query.analysis import split_words
from aggregator.index.query.nodes import Constant, Exact, Preferring, all_of, any_of
from aggregator.index.query.printed_names import exclude_removed, match_in_headline
from aggregator.index.query.unknown_names import is_full_name
from aggregator.model import Story
from aggregator.people import Gazetteer
from aggregator.people.spelling.fold import key
from aggregator.search.names.name_words import is_ordinary
from aggregator.search.words.titles import is_title_case
from aggregator.utils.wordlists import load_dictionary

MIN_HEADLINES = 2  # a word that only one headline has may be a misprint
MAX_READ_HEADLINES = 20
_NEIGHBOURS = re.compile(r"(?<!\w)(\w+) (?=(\w+))")  # two words with only a space between them


def is_plain_english(name: str) -> bool:
    """Return whether a name consists of ordinary words, or is a word of the dictionary."""
    return is_ordinary(key(name)) or key(name) in load_dictionary()


def is_shared_alias(word: str, gazetteer: Gazetteer, index: Index) -> bool:
    """Return whether headlines use an alias of one word as the whole name of somebody else.

    The alias keeps its meaning if a story is about a person who has it, or has their tag and the word in its headline.
    It also does if the headlines mostly have the word as a part of other names.
    """
    ids = gazetteer.lookup_ids(word)
    is_main_name = any(key(word) == key(person.name) for person in gazetteer.lookup(word))
    if not ids or word in ids or is_main_name or not _is_one_word(word) or is_plain_english(word):
        return False
    printed = all_of(match_in_headline(word), exclude_removed(ids))
    printed_or_about = Constant(any_of([printed, *(Exact("about", id) for id in ids)]), 0)
    tagged_first = Constant(any_of(Exact("celebrity", id) for id in ids), 1)
    stories = _read_headlines(Search(Preferring(printed_or_about, (tagged_first,))), index)
    if any(person.id in ids for story in stories for person in story.people):
        return False
    in_other_names = sum(_is_part_of_name(word, story) for story in stories)
    return len(stories) - in_other_names >= max(MIN_HEADLINES, in_other_names + 1)


def is_headline_name(word: str, similar_ids: Sequence[str], index: Index) -> bool:
    """Return whether headlines print an unlisted word as a name, and mostly not for the people whom it resembles."""
    if not _may_be_name(word):
        return False
    stories = _read_headlines(Search(match_in_headline(word), "newest"), index)
    return _use_word_as_name(stories, word, similar_ids)


def print_name_in_headlines(stories: Iterable[Story], name: str, similar_ids: Sequence[str]) -> bool:
    """Return whether enough of these stories have an unlisted name in their headline. See `is_headline_name`."""
    printing = [story for story in stories if _has_words(story.title, name)]
    if is_full_name(name):
        return len(printing) >= MIN_HEADLINES
    return _may_be_name(name) and _use_word_as_name(printing, name, similar_ids)


def _may_be_name(word: str) -> bool:
    return _is_one_word(word) and not is_ordinary(key(word))


def _use_word_as_name(stories: Sequence[Story], word: str, similar_ids: Sequence[str]) -> bool:
    if key(word) in load_dictionary() and any(word.lower() in split_words(story.title) for story in stories):
        return False
    tagged = sum(any(person.id in similar_ids for person in story.people) for story in stories)
    return len(stories) - tagged >= max(MIN_HEADLINES, tagged)


def _has_words(text: str, words: str) -> bool:
    return f" {key(words)} " in f" {key(text)} "


def _read_headlines(search: Search, index: Index) -> list[Story]:
    """Return the first matching stories, with their people and names, but without their texts."""
    search = replace(search, limit=MAX_READ_HEADLINES, deduplicated=False, is_only_page=True)
    search = replace(search, headlines_only=True, extra_fields=("people", "names"))
    return [hit.story for hit in index.search(search).hits]


def _is_part_of_name(word: str, story: Story) -> bool:
    """Return whether a headline prints a word within a longer name. The tagger misses some, so capitals count too."""
    word = key(word)
    names = [person.name for person in story.people] + [person.name for person in story.names]
    if any(key(name) != word and _has_words(name, word) and _has_words(story.title, name) for name in names):
        return True
    capitalises_all = is_title_case(story.title)
    for first, second in _NEIGHBOURS.findall(story.title):
        if key(first) == word and second[0].isupper() and not (capitalises_all and is_plain_english(second)):
            return True
        is_first_name = first[0].isupper() and not first.isupper()  # bands are written in capitals: "TARN Zelda"
        if key(second) == word and is_first_name and not is_plain_english(first):
            return True
    return False


def _is_one_word(text: str) -> bool:
    return len(text.split()) == 1 and any(map(str.isalpha, key(text)))
