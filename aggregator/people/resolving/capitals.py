"""Decides by its capitals whether a name of several ordinary words, such as "Open Water", is used as a name."""

import re
from itertools import islice

from aggregator.people.english import STATED_OCCUPATIONS
from aggregator.people.gazetteer.own_bands import MUSIC_KINDS
from aggregator.people.matching.matcher import NameHit
from aggregator.people.resolving.passage import MIN_LONG_WORD_CHARS, StoryPassage
from aggregator.people.resolving.rejections import is_capitalised_person_or_band
from aggregator.people.resolving.short_names import find_occurrences
from aggregator.people.resolving.state import StoryState
from aggregator.people.spelling.vocabulary import is_dictionary_word

MAX_HEADLINE_CHARS = 400  # that are searched for a word in small letters
MAX_COMPARED_OCCURRENCES = 50  # in the text, for one name in the headline

_REST_OF_TITLE = re.compile(r" of the [A-Z]")
_SMALL_WORD = re.compile(rf"(?<= )[a-z]{{{MIN_LONG_WORD_CHARS},}}\b")


def judge_capitals(story: StoryState, passage: StoryPassage, hit: NameHit, has_member: bool = False) -> bool | None:
    """Return whether the words are a name, or None if the capitals don't tell, so that other evidence must decide.

    has_member: the story names a member of the band.
    """
    if not _capitalises_every_word(passage):
        return True if _is_name_by_itself(passage, hit) else None
    if passage.field != "title":
        return None
    if story.is_headline:
        return True if _begins_headline(passage, hit) or _may_be_whole_phrase(passage, hit) else None

    body = story.passage("body")
    occurrences = list(
        islice(find_occurrences(body, passage.text.words[hit.start : hit.end]), MAX_COMPARED_OCCURRENCES)
    )
    if not occurrences:
        return _judge_headline_alone(story, passage, hit, has_member)
    capitalised = [other for other in occurrences if is_capitalised_person_or_band(body, other)]
    if not capitalised:
        return False
    next_word = passage.name_after(hit.end).name
    has_same_longer_name = all(_find_continuation(body, other) == next_word for other in capitalised)
    return True if _begins_headline(passage, hit) and not has_same_longer_name else None


def _judge_headline_alone(story: StoryState, title: StoryPassage, hit: NameHit, has_member: bool) -> bool | None:
    """Judge words in a headline in title case that the text doesn't repeat.

    Words about music decide, except where ordinary words are likely: "After A Big Night", "Dives Into Open Water".
    """
    if _begins_headline(title, hit):
        return True
    if _is_beside_music_word(title, hit):
        return None
    previous_word = title.adjacent_word_before(hit.start)
    if previous_word in title.rules.ARTICLES:
        return False
    if has_member and _may_be_whole_phrase(title, hit):
        return True
    speaks_of_band = has_member or not story.words.isdisjoint(MUSIC_KINDS)
    follows_small_word = previous_word != "and" and previous_word in title.rules.FUNCTION_WORDS
    return False if follows_small_word and not speaks_of_band else None


def _is_beside_music_word(title: StoryPassage, hit: NameHit) -> bool:
    """Return whether a word about music stands beside the name in a headline.

    Examples are "Former Open Water Drummer Dies" and "New Music From Open Water".
    """
    previous_start, _ = title.word_before(hit.start)
    neighbours = title.adjacent_word_before(previous_start), title.name_after(hit.end).name
    music_words = title.rules.TOPICS["music"] - title.rules.GENERIC_TOPIC_WORDS
    return not music_words.isdisjoint(neighbours)


def _capitalises_every_word(passage: StoryPassage) -> bool:
    """Return whether the passage capitalises ordinary words too, so that capitals don't show a name.

    This is false for "Al Fenn quits Open Water", whose style only counts as title case.
    """
    if passage.style != "title":
        return passage.style == "caps"
    small_words = _SMALL_WORD.findall(passage.text.original[:MAX_HEADLINE_CHARS])
    return passage.rules.FUNCTION_WORDS.issuperset(small_words)


def _is_name_by_itself(passage: StoryPassage, hit: NameHit) -> bool:
    """Return whether running text has the words with capitals, and not as part of a longer name."""
    if passage.style == "lower" or not is_capitalised_person_or_band(passage, hit):
        return False
    if _REST_OF_TITLE.match(passage.original_after(hit.end, len(" of the X"))):
        return False
    return not _follows_start_of_name(passage, hit) and not _find_continuation(passage, hit)


def _follows_start_of_name(passage: StoryPassage, hit: NameHit) -> bool:
    """Return whether the word before has a capital that only a longer name explains, as in "the Skerry Open Water"."""
    word = passage.adjacent_word_before(hit.start)
    start, _ = passage.word_before(hit.start)
    if not word.isalpha() or not passage.is_capital(start) or not passage.is_capital(hit.start):
        return False
    if any(word in words for words in (passage.rules.FUNCTION_WORDS, passage.rules.WEEKDAYS, STATED_OCCUPATIONS)):
        return False
    return not (passage.starts_sentence(start) and is_dictionary_word(word))


def _find_continuation(passage: StoryPassage, hit: NameHit) -> str | None:
    """Return the next word if its capital makes it a part of the name: "Open Water Swimming"."""
    word = passage.name_after(hit.end)
    if passage.gap(hit.end, word.start) != " " or not passage.is_name(word):
        return None
    is_other_word = word.name in passage.rules.FUNCTION_WORDS or word.name in passage.rules.WEEKDAYS
    return None if is_other_word else word.name


def _begins_headline(title: StoryPassage, hit: NameHit) -> bool:
    """Return whether the hit is at the start of the headline, or after a label such as "Exclusive:"."""
    start, end = title.word_before(hit.start)
    return start == end or ":" in title.gap(end, hit.start)


def _may_be_whole_phrase(title: StoryPassage, hit: NameHit) -> bool:
    """Return whether the words may stand by themselves in the headline, and not inside a longer phrase.

    They do not in "A Big Night", "Skerry Open Water" or "Open Water Swimming".
    """
    rules = title.rules
    previous_word = title.adjacent_word_before(hit.start)
    may_be_verb = previous_word.endswith("s")  # the dictionary lacks "unfollows"
    is_after_name = previous_word.isalpha() and not may_be_verb and not is_dictionary_word(previous_word)
    if is_after_name or previous_word in (*rules.ARTICLES, "the"):
        return False
    word = title.name_after(hit.end)
    if title.gap(hit.end, word.start) != " " or not word.name:
        return True
    return word.name in rules.FUNCTION_WORDS or word.name in rules.PERSON_VERBS
