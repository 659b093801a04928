"""Finds the happenings in a headline, by the patterns of its language. `data/headlines.txt` has the English ones."""

import re
from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import lru_cache, partial

from aggregator.happenings.kinds import BROADER, HAPPENINGS
from aggregator.happenings.patterns import language_pattern, list_languages, section_pattern
from aggregator.model import Story
from aggregator.utils.wordlists import load_dictionary

MAX_TITLE_CHARS = 300
CLEAR_RATIO = 2  # between the words of two languages, from which a headline with both is plainly in one
BODY_SAMPLE_CHARS = 600
MIN_ENGLISH_WORDS = 3  # of the following, in that much of an English text
_ENGLISH_SMALL_WORD = re.compile(r"\b(?:the|and|with|that|from|his|she|they|after|said|were|would|who)\b")
_WORD = re.compile(r"(?<!\w['’])\b[^\W\d_]{2,}\b(?!['’]t\b)")  # without the halves of "didn't"
_pattern = partial(section_pattern, "headlines.txt")
_QUOTES = str.maketrans("‘’“”", "''\"\"")
_OTHER_QUOTES = str.maketrans(dict.fromkeys("„«»", '"'))
# The title of a show or song, in quotes and capitalised: 'Married at First Sight', "Dead to Me".
# One word in capitals is only emphasis: 'SUED'.
_QUOTED_TITLE = re.compile(
    r"""(?<!\w)['"](?=[A-Z])(?![A-Z]{4,}['"])(?>(?:[A-Z0-9][^\s'"]*(?:'[a-z]+)?|[a-z]{1,3}\b|[&\s]){1,11})['"](?!\w)"""
)


def normalise_headline(title: str) -> str:
    """Return a headline in lower case, with "_" for each quoted title, figure of speech, and film genre or scene."""
    text = title[:MAX_TITLE_CHARS].translate(_QUOTES)
    text = _QUOTED_TITLE.sub("_", text).lower()
    if _pattern("production").search(text) and not _pattern("not production").search(text):
        text = _pattern("genres and scenes").sub("_", text)
    return _pattern("figures of speech").sub("_", text)


def lower_headline(title: str) -> str:
    """Return the headline in lower case and with straight quotation marks, without replacing any of its words."""
    return title[:MAX_TITLE_CHARS].translate(_QUOTES).lower()


def detect_happenings(title: str, among: Iterable[str] = HAPPENINGS) -> tuple[str, ...]:
    """Return the kinds of happening in an English headline, in the order of HAPPENINGS.

    A narrower kind comes with its broader one. among: the kinds to look for.
    """
    return _match_kinds(normalise_headline(title), _pattern, among)


def detect_in_language(title: str, story_language: str | None, body: str = "") -> tuple[str, ...]:
    """Return the kinds of happening in a headline in any language, as `detect_happenings` does for English."""
    language = headline_language(title, story_language, body)
    if language == "en":
        return detect_happenings(title)
    return _match_kinds(normalise_in_language(title, language), partial(language_pattern, language), HAPPENINGS)


def normalise_in_language(title: str, language: str) -> str:
    """Return a headline that is not English in lower case, with "_" for each title, past role and figure of speech."""
    text = " ".join(title[:MAX_TITLE_CHARS].translate(_QUOTES).translate(_OTHER_QUOTES).split())
    if not language_pattern(language, "fiction").search(text.lower()):  # the title of a show may be what marks a plot
        text = _QUOTED_TITLE.sub("_", text)
    text = language_pattern(language, "career").sub("_", text.lower())
    return language_pattern(language, "figures of speech").sub("_", text)


def has_english_headline(story: Story) -> bool:
    """Return whether the rules for English can judge a story's headline."""
    return headline_language(story.title, story.language, story.body) == "en"


def with_english_topics(story: Story) -> Story:
    """Return a story with only the topics that its headline names in English words.

    Use this wherever topics choose among headlines, or tell news from a repeat. We recognise a denial only in English,
    so the topics of other languages would put a false death in the place of its denial. They only find and rank news.
    """
    if not story.happenings or has_english_headline(story):
        return story
    english = detect_happenings(story.title, among=story.happenings)
    return replace(story, happenings=tuple(kind for kind in story.happenings if kind in english))


def headline_language(title: str, story_language: str | None, body: str = "") -> str:
    """Return the code of the language whose patterns read a headline.

    That is the story's language, unless the headline or the body is plainly English, because a site may declare a wrong
    one. If the story has none, it is English, unless the headline is plainly in another language that has patterns.
    """
    if story_language == "en":
        return "en"
    return _choose_language(title[:MAX_TITLE_CHARS], story_language, body[:BODY_SAMPLE_CHARS])


@lru_cache(maxsize=4096)
def _choose_language(title: str, story_language: str | None, opening: str) -> str:
    if not story_language:
        return _guess_language(title)
    language = re.split("[-_]", story_language.lower())[0]
    if language.startswith("en") or _is_english_rather_than(title, language):
        return "en"
    # The body may be an English notice under a headline that is not.
    is_foreign = _guess_language(title) != "en" or _has_own_cue(title, language)
    return "en" if not is_foreign and _is_english_text(opening, language) else language


def _is_english_text(text: str, language: str) -> bool:
    english, other = _count_words(_ordinary_words(text), language)
    return len(_ENGLISH_SMALL_WORD.findall(text)) >= MIN_ENGLISH_WORDS and english > CLEAR_RATIO * other


def _is_english_rather_than(title: str, language: str) -> bool:
    words = _ordinary_words(title)
    english, other = _count_words(words, language)
    if _has_own_words(title, language):
        return english > CLEAR_RATIO * max(other, 1)
    is_title_case = all(map(language_pattern(language, "also english").fullmatch, words))
    if is_title_case:
        english, _ = _count_words(_WORD.findall(title.lower()), language)
    return english >= max(other, 1)


def _guess_language(title: str) -> str:
    words = _ordinary_words(title)
    text = " ".join(words)
    counts = {code: len(language_pattern(code, "small words").findall(text)) for code in list_languages()}
    language = max(counts, key=counts.__getitem__)
    if not counts[language]:
        return "en"
    english, other = _count_words(words, language)
    return language if other >= CLEAR_RATIO * max(english, 1) else "en"


def _ordinary_words(title: str) -> list[str]:
    """Return the words in lower case. The others may be names or titles, which are English in any language."""
    return [word for word in _WORD.findall(title) if word.islower()]


def _has_own_words(title: str, language: str) -> bool:
    """Return whether a headline has a small word of a language, or a word for a topic that English lacks."""
    text = title.lower()
    if language_pattern(language, "small words").search(text if title.isupper() else title):  # "De" is part of a name
        return True
    return _has_own_cue(title, language)


def _has_own_cue(title: str, language: str) -> bool:
    text = title.lower()
    cues = (cue[0] for kind in HAPPENINGS for cue in language_pattern(language, kind).finditer(text))
    return any(not load_dictionary().issuperset(_WORD.findall(cue)) and not detect_happenings(cue) for cue in cues)


def _count_words(words: list[str], language: str) -> tuple[int, int]:
    """Count the words that are only English, and those that are not English. The German "dies" is neither."""
    english = [word for word in words if word in load_dictionary()]
    patterns = [language_pattern(language, section) for section in ("small words", "also english", *HAPPENINGS)]
    shared = [word for word in english if any(pattern.fullmatch(word) for pattern in patterns)]
    return len(english) - len(shared), len(words) - len(english)


def _match_kinds(text: str, pattern: Callable[[str], re.Pattern[str]], among: Iterable[str]) -> tuple[str, ...]:
    is_fiction = pattern("fiction").search(text) is not None
    kinds = set()
    for kind in among:
        if is_fiction and HAPPENINGS[kind].is_personal:
            continue
        if pattern(kind).search(text) and not pattern(f"not {kind}").search(text):
            kinds |= {kind, BROADER.get(kind, kind)}
    return tuple(kind for kind in HAPPENINGS if kind in kinds)
