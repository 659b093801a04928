"""The tagging rules of each supported language, and language detection."""

import re
from collections import Counter
from collections.abc import Iterable
from functools import cache
from math import fsum
from types import SimpleNamespace
from typing import Any, Protocol, cast

from aggregator.people import english
from aggregator.people.spelling.fold import fold, key
from aggregator.people.spelling.vocabulary import load_vocabulary
from aggregator.people.word_lists import OTHER_LANGUAGES, WordLists

SAMPLE_CHARS = 600  # the language is detected from the start of a text
HINT_WEIGHT = 0.5  # of weaker evidence than a word: an ending, a letter, an ordinary English word
NAME_WEIGHT = 0.4  # of a name; less than the smallest difference that words can make
CONFIRMATION_CHARS = 2_000
MIN_FUNCTION_WORD_SHARE = 0.3  # most texts have 0.4, and up to 0.3 by the list of a related language

_FRAGMENTS = frozenset("bcdfghjklmnpqrstuvwxz0123456789")  # initials, or the "s" of "Jane's"; other letters are words
_LOWERCASE_WORD = re.compile(r"(?<![\w'’])[^\W\d_A-ZÀ-Þ]\w*")
_SHOWBIZ_TOPICS = ("music", "film", "tv", "reality", "royals")
_LISTS_OF_FREQUENT_WORDS = ("FUNCTION_WORDS", "PERSON_VERBS", "KINSHIP", "HONORIFICS", "FREQUENT_WORDS")
_english_vocabulary = cache(load_vocabulary)


class Rules(Protocol):
    """The folded words and the patterns of one language. The module `english` documents each attribute."""

    LANGUAGE: str
    GENITIVE: str
    NOUNS_HAVE_CAPITALS: bool
    TOPICS: dict[str, frozenset[str]]
    GENERIC_TOPIC_WORDS: frozenset[str]
    CIVIC_WORDS: frozenset[str]
    SHOWBIZ_WORDS: frozenset[str]
    OCCUPATION_TOPICS: dict[str, frozenset[str]]
    ARTICLES: frozenset[str]
    DEFINITE_ARTICLES: frozenset[str]
    FAMILY_ARTICLE: str
    AND: frozenset[str]
    HONORIFICS: frozenset[str]
    TITLES: frozenset[str]
    FUNCTION_WORDS: frozenset[str]
    COMMON_WORDS: frozenset[str]
    FIRST_NAMES: frozenset[str]
    SURNAMES: frozenset[str]
    NICKNAMES: dict[str, frozenset[str]]
    PLACES: frozenset[str]
    PLACE_SUFFIXES: frozenset[str]
    INSTITUTIONS: frozenset[str]
    PLACE_PREFIXES: frozenset[str]
    GOODS: frozenset[str]
    WEARING: frozenset[str]
    WORKS: frozenset[str]
    KINSHIP: frozenset[str]
    OTHER_OCCUPATIONS: frozenset[str]
    ENTERTAINERS: frozenset[str]
    OTHER_TITLES: frozenset[str]
    PARTY: re.Pattern[str]
    APPOSITION: re.Pattern[str]
    AFFILIATION: re.Pattern[str]
    APPOSITION_STOP_WORDS: frozenset[str]
    PERSON_VERBS: frozenset[str]
    TITLED_WORKS: frozenset[str]
    FIRM_SUFFIXES: frozenset[str]
    COMPANIES: frozenset[str]
    NAMING_WORDS: frozenset[str]
    WEEKDAYS: frozenset[str]
    BEFORE_WORK: re.Pattern[str]
    BEFORE_LISTED_WORK: re.Pattern[str]
    BEFORE_ONE_WORD_WORK: re.Pattern[str]
    STAR_OF_WORK: frozenset[str]
    PORTRAYED: frozenset[str]
    TEASER: re.Pattern[str]
    CAPTION: re.Pattern[str]
    CREDIT_WORDS: frozenset[str]
    PHOTO_CREDIT: re.Pattern[str]
    AUTHOR: re.Pattern[str]
    BIOGRAPHY: re.Pattern[str]


def _build_rules(code: str, lists: WordLists) -> Rules:
    """Combine the lists of a language with the English rules.

    Topic words and institutions extend the English ones, because a Spanish headline says "show", too. Other lists
    replace them. A list that the language lacks is the English one.
    """
    rules: dict[str, Any] = {name: getattr(english, name) for name in dir(english) if name.isupper()}
    for name in rules.keys() & lists.sections.keys():
        rules[name] = _parse_rule(lists, name, rules[name])
    topics = lists.topics()
    institutions = frozenset(lists.optional_entries("INSTITUTIONS"))
    rules["LANGUAGE"] = code
    rules["TOPICS"] = {topic: words.union(topics.get(topic, ())) for topic, words in english.TOPICS.items()}
    rules["INSTITUTIONS"] = english.INSTITUTIONS | institutions
    rules["PLACE_SUFFIXES"] = english.PLACE_SUFFIXES | institutions
    rules["SHOWBIZ_WORDS"] = english.SHOWBIZ_WORDS.union(*(topics.get(topic, ()) for topic in _SHOWBIZ_TOPICS))
    return cast(Rules, SimpleNamespace(**rules))


def _parse_rule(lists: WordLists, name: str, english_value: object) -> object:
    """Convert the entries of a list to the type that the rule has in English."""
    entries = lists.sections[name]
    match english_value:
        case bool():
            return entries == ("yes",)
        case str():
            return entries[0]
        case re.Pattern():
            return re.compile(entries[0])
        case dict():
            return lists.mapping(name)
    return frozenset(entries)


def _frequent_words(rules: Rules) -> frozenset[str]:
    """Return the frequent words by which a language is recognised.

    English lists that fill its gaps don't count, because their words would then no longer show that a text is
    English.
    """
    topic_words = frozenset[str]().union(*rules.TOPICS.values())
    if rules.LANGUAGE == "en":
        return topic_words.union(rules.FUNCTION_WORDS, rules.PERSON_VERBS, rules.KINSHIP, rules.HONORIFICS)
    lists = _WORD_LISTS[rules.LANGUAGE]
    return topic_words.union(*map(lists.optional_entries, _LISTS_OF_FREQUENT_WORDS))


_WORD_LISTS = {code: WordLists(code) for code in OTHER_LANGUAGES}
LANGUAGES: dict[str, Rules] = {"en": english} | {code: _build_rules(code, lists) for code, lists in _WORD_LISTS.items()}
_FREQUENT_WORDS = {code: _frequent_words(rules) for code, rules in LANGUAGES.items()}
_LANGUAGE_COUNTS = Counter(word for words in _FREQUENT_WORDS.values() for word in words)  # languages that have the word
_NOT_ENGLISH = _LANGUAGE_COUNTS.keys() - _FREQUENT_WORDS["en"]
_ONLY_ENGLISH = frozenset(word for word in _FREQUENT_WORDS["en"] if _LANGUAGE_COUNTS[word] == 1)


def rules_of(language: str | None) -> Rules:
    """Return the tagging rules for a language tag such as "en" or "pt-BR".

    The English rules are returned if the tag is missing or not supported.
    """
    return LANGUAGES.get((language or "").lower()[:2], english)


def guess_language(text: str, name_languages: Iterable[str] = ()) -> str:
    """Return the code of the supported language that fits the start of a text best. English is the default.

    A word that several languages share counts less for each of them.
    name_languages: a code for each name in the text that only the press of that language uses. It is consumed only
    if the text is not English.
    """
    sample = text[:SAMPLE_CHARS]
    words = set(fold(sample).words.split()) - _FRAGMENTS
    if len(words & _ONLY_ENGLISH) > len(words & _NOT_ENGLISH):
        return "en"

    frequent_english = _FREQUENT_WORDS["en"]
    ordinary_english = {word for word in words - frequent_english if _english_vocabulary().is_ordinary(word)}

    def weigh(matches: Iterable[str]) -> float:
        return fsum(1 / (_LANGUAGE_COUNTS[word] + (word in ordinary_english)) for word in matches)

    all_english = ordinary_english | frequent_english
    other_words = [word for word in set(_LOWERCASE_WORD.findall(sample)) if key(word) not in all_english]
    english_score = weigh(words & frequent_english) + HINT_WEIGHT * weigh(ordinary_english)
    scores = {
        code: weigh(words & _FREQUENT_WORDS[code]) + HINT_WEIGHT * _count_spelling_hints(other_words, lists)
        for code, lists in _WORD_LISTS.items()
    }
    if max(scores.values()) <= english_score:
        return "en"
    for code in name_languages:
        scores[code] += NAME_WEIGHT
    return max(scores, key=lambda code: scores[code])


def _count_spelling_hints(words: list[str], lists: WordLists) -> int:
    """Count the words with an ending of the language, and the words with one of its letters."""
    endings = lists.optional_entries("ENDINGS")
    letters = frozenset(lists.optional_entries("LETTERS"))
    return sum(word.endswith(endings) for word in words) + sum(not letters.isdisjoint(word) for word in words)


def detect_language(text: str) -> str | None:
    """Return the language code that `guess_language` gives, or None if the text has too few of its function words.

    Use it where a wrong answer is worse than none, since the text may be in a language that is not supported.
    """
    code = guess_language(text)
    words = fold(text[:CONFIRMATION_CHARS]).words.split()
    function_words = sum(word in LANGUAGES[code].FUNCTION_WORDS for word in words)
    return code if function_words > MIN_FUNCTION_WORD_SHARE * len(words) else None


def is_frequent_word(word: str, rules: Rules) -> bool:
    """Return whether a folded word is frequent in the language, and so unlikely to be part of a name."""
    return word in _FREQUENT_WORDS.get(rules.LANGUAGE, ())


def is_foreign_word(word: str, rules: Rules) -> bool:
    """Return whether a folded word is an ordinary word or a place in the language. It is always False for English.

    For English use `Vocabulary.is_ordinary`, which knows inflections.
    """
    if rules.LANGUAGE == "en":
        return False
    return word in rules.COMMON_WORDS or word in rules.PLACES or is_frequent_word(word, rules)
