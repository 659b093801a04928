"""Chooses the language of a story. Many templates declare none, or English whatever the outlet writes."""

import re
from collections.abc import Iterable
from functools import cache

from babel import Locale
from justext import get_stoplist

from aggregator.people.spelling.fold import fold
from aggregator.people.spelling.language import detect_language, guess_language
from aggregator.people.spelling.vocabulary import load_vocabulary

SAMPLE_CHARS = 1_500
MIN_WORDS_TO_OVERRULE = 20  # a declaration; a headline may be nothing but a foreign title or name
MIN_SHARE_TO_OVERRULE = 0.3  # of the words must be frequent in the other language; prose has about a half
OVERRULE_RATIO = 2  # times as many as in the declared language, so that close languages keep their declaration
# Another language beats the guess of the tagger if it has this many words that the guess lacks, and more in all.
MIN_OWN_WORDS = 3
RIVAL_RATIO = 1.3
MIN_GUESS_WORDS = 2
MIN_UNCOMMON_LETTERS = 3
STEM_LETTERS = 5
MIN_ENGLISH_SHARE = 0.5  # of the words of a headline; the others are mostly names
# The languages that are recognised by their frequent words.
CODES = (
    "en", "es", "pt", "fr", "de", "it", "nl", "sv", "da", "no", "fi", "pl", "cs", "sk", "hu", "ro", "hr", "sl", "tr",
    "id", "tl", "vi", "ca", "ru", "uk", "bg", "sr", "el", "ar", "fa", "ur", "he", "hi", "bn",
)  # fmt: skip
LIST_NAMES = {"no": "Norwegian_Bokmal", "bn": "Bengali", "tl": "Tagalog"}  # where jusText differs from Babel
# The languages that are recognised by their script. Japanese also uses the Chinese one.
SCRIPTS = {
    "ja": re.compile("[\u4e00-\u9fff]{0,20}+[\u3040-\u30ff][\u3040-\u30ff\u4e00-\u9fff]*"),
    "ko": re.compile("[\uac00-\ud7af]"),
    "th": re.compile("[\u0e00-\u0e7f]"),
    "zh": re.compile("[\u4e00-\u9fff]"),
}
MIN_SCRIPT_SHARE = 0.2  # of the characters
WORD = re.compile(r"[^\W\d_](?:[^\W\d_]|[\u0900-\u09ff])*")  # Indic vowel signs don't count as letters


def choose_language(declared: str | None, text: str) -> str | None:
    """Return the code of the declared language, or of the detected one if none is declared or it is clearly wrong.

    The result is None if the language is unclear.
    """
    sample = text[:SAMPLE_CHARS]
    if by_script := _detect_script(sample):
        return declared if declared in SCRIPTS else by_script
    words = WORD.findall(sample.lower())
    if declared is None:
        return _detect(sample)
    if declared not in CODES or len(words) < MIN_WORDS_TO_OVERRULE:
        return declared
    declared_count = _count_frequent(words, declared)
    if declared_count >= MIN_SHARE_TO_OVERRULE * len(words):
        return declared  # the usual case, which needs only one list
    detected = _detect(sample)
    needed = max(MIN_SHARE_TO_OVERRULE * len(words), OVERRULE_RATIO * declared_count)
    return detected if detected and _count_frequent(words, detected) >= needed else declared


def uncommon_words(text: str, language: str | None) -> set[str]:
    """Return the words of a text in lower case, without the frequent ones of its language, such as "with"."""
    frequent = _frequent_words(language if language in CODES else "en")
    return {word for word in WORD.findall(text.lower()) if len(word) >= MIN_UNCOMMON_LETTERS} - frequent


def stem_words(words: Iterable[str]) -> set[str]:
    """Return the first letters of each word without case and accents, so that its forms match in any language."""
    return {fold(word).words.strip()[:STEM_LETTERS] for word in words}


def _detect_script(text: str) -> str | None:
    if text.isascii():
        return None
    needed = MIN_SCRIPT_SHARE * len(text)
    return next((code for code, script in SCRIPTS.items() if len("".join(script.findall(text))) > needed), None)


def _detect(text: str) -> str | None:
    """Detect the language of a text and return its code, or None if it is unclear.

    The tagger's guess is good even for a headline, but it knows only a few languages. So the guess is checked
    against each language's frequent words.
    """
    guess, words = guess_language(text), set(WORD.findall(text))
    if guess == "en" and sum(map(_is_english, words)) >= max(MIN_OWN_WORDS, MIN_ENGLISH_SHARE * len(words)):
        return guess
    if guess not in CODES:  # only the tagger has its frequent words
        return detect_language(text)
    lower_case = [word for word in words if word.islower() or not word.istitle()]  # the lists have names too
    counts = {code: _count_frequent(lower_case, code) for code in CODES}
    best = max(counts, key=counts.__getitem__)
    own_words = (_frequent_words(best) & set(lower_case)) - _frequent_words(guess)
    if len(own_words) >= MIN_OWN_WORDS and counts[best] > RIVAL_RATIO * counts[guess]:
        return best
    return guess if counts[guess] >= max(MIN_GUESS_WORDS, counts[best]) else None


def _is_english(word: str) -> bool:
    return word.lower() in _frequent_words("en") or load_vocabulary().is_ordinary(word.lower())


def _count_frequent(words: list[str], code: str) -> int:
    return sum(map(_frequent_words(code).__contains__, words))


@cache
def _frequent_words(code: str) -> frozenset[str]:
    return frozenset(get_stoplist(LIST_NAMES.get(code) or str(Locale(code).english_name)))
