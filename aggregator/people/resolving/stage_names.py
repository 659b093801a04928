"""Recognises a household name that is one ordinary word ("Marble") by how the story uses it, without topic words."""

import re

from aggregator.people.matching.matcher import NameHit
from aggregator.people.resolving.passage import StoryPassage
from aggregator.people.resolving.short_names import find_occurrences
from aggregator.people.resolving.state import StoryState
from aggregator.people.spelling.vocabulary import load_vocabulary

MAX_SENTENCE_CHARS = 200
_CLAUSE_END = re.compile(r"[.,!?\n]")
_PERSONAL_PRONOUN = re.compile(r"\b(?:he|she|his|her|him|himself|herself)\b", re.IGNORECASE)
_VOCABULARY = load_vocabulary()


def is_used_as_stage_name(story: StoryState, name: str) -> bool:
    """Return whether an English story uses the word as a person's whole name somewhere, and never as anything else.

    Headlines about a star's private life have no word about their work. A university or a colour of the same name
    is not the subject of a verb for people, is not "he" or "she", and is not listed with celebrities.
    """
    if story.rules.LANGUAGE != "en" or story.is_off_topic:
        return False
    occurrences = [(passage, hit) for passage in story.passages for hit in find_occurrences(passage, name)]
    if any(_has_other_use(story, passage, hit) for passage, hit in occurrences):
        return False
    if not _VOCABULARY.is_ordinary(name) and _is_main_subject(story, name):
        return True  # the word's other meanings are rare
    return any(story.listed_with(passage, hit) or _is_personal_subject(passage, hit) for passage, hit in occurrences)


def _is_main_subject(story: StoryState, name: str) -> bool:
    """Return whether the word is the main subject of what looks like celebrity news.

    It is if the story is a headline without a body, or if the word opens both the headline and the body.
    """
    opens_story = all(passage.text.words.lstrip().startswith(f"{name} ") for passage in story.passages)
    is_showbiz = story.passages[0].style == "title" or story.identified_ids or story.rules.SHOWBIZ_WORDS & story.words
    return (story.is_headline or opens_story) and bool(is_showbiz)


def _has_other_use(story: StoryState, passage: StoryPassage, hit: NameHit) -> bool:
    """Return whether the word is in lower case or part of a longer name, as in "marble" or "Marble Quarrymoor"."""
    return not passage.is_capital(hit.start) or not story.is_standalone(passage, hit)


def _is_personal_subject(passage: StoryPassage, hit: NameHit) -> bool:
    """Return whether the word is used as a subject in a way that suggests a person.

    It is if a verb for people follows, if it starts a headline as a possessive, or if it starts a clause that has a
    personal pronoun.
    """
    next_word, gap = _next_word(passage, hit)
    if gap == " " and next_word in passage.rules.PERSON_VERBS:
        return True
    if not passage.starts_sentence(hit.start):
        return False
    if next_word == "s" and gap in ("'", "’") and passage.field == "title":
        return True
    rest = _CLAUSE_END.split(passage.original_after(hit.end, MAX_SENTENCE_CHARS), maxsplit=1)[0]
    pronoun = _PERSONAL_PRONOUN.search(rest)
    is_complement = pronoun is not None and rest[: pronoun.start()].strip() in ("is", "was")  # "Marble is her choice"
    return pronoun is not None and not is_complement


def _next_word(passage: StoryPassage, hit: NameHit) -> tuple[str, str]:
    start, end = passage.word_after(hit.end)
    return passage.text.words[start:end], passage.gap(hit.end, start)
