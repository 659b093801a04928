"""Runs of capitalised words in a text, and where in them a person's name may begin and end."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from aggregator.people import english
from aggregator.people.resolving.passage import Passage
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.language import Rules, is_frequent_word
from aggregator.people.spelling.vocabulary import SHORTEST, Vocabulary
from aggregator.people.unknown import english_names

LONGEST = 4  # words of a name, particles not counted
_INITIALS = r"(?:[A-Z]\.){1,3}"
_MADE_BY = r"(?:[a-z]+ed|led|style|starrer)\b"  # "Jane Doe-penned"
# Possessive and bounded: a page may be one word.
_CAPITAL = r"[^\W\d_a-zß-öø-ÿ]"
_REST = rf"(?:\w|['’](?!s\b)(?=\w)|-(?=\w)(?!{_MADE_BY})){{0,40}}+"
_TOKEN = rf"(?:{_INITIALS}|{_CAPITAL}{_REST})"
# A search for a capital is fast; what stands before it is looked at afterwards.
_FIRST = rf"[A-Z\u00aa-\u00de\u0100-\U0010ffff](?<={_CAPITAL})(?<![\w@#-].)(?:(?<=[A-Z])\.(?:[A-Z]\.){{0,2}}|{_REST})"
_PARTICLE = r"(?:(?:de|del|della|di|da|dos|du|la|le|van|von|der|den|ter|ten|bin|ibn|al|el) )"
_RUN = re.compile(rf"{_FIRST}(?: {_PARTICLE}{{0,2}}{_TOKEN})+(?!\w)")
_PART = re.compile(_TOKEN)
_LEADS = english.FUNCTION_WORDS | english.KINSHIP | english_names.OCCUPATIONS | (english.TITLES - english.FIRST_NAMES)
_NO_PART = english.PLACE_SUFFIXES | english.FUNCTION_WORDS


class Candidate(NamedTuple):
    """original[start:end), which may be a name. words: its capitalised words, folded."""

    start: int
    end: int
    words: tuple[str, ...]


class _Token(NamedTuple):  # a hundred a page: made in a third of the time of a frozen dataclass
    start: int
    end: int
    text: str
    word: str


def candidates(
    where: Passage, known: Vocabulary, taken: set[int] | frozenset[int] = frozenset()
) -> Iterator[Candidate]:
    """What may be the names of people in a text that is written like a sentence or like a headline.

    taken: offsets in the original of what is decided: a run of words that lies in it is passed over.
    """
    for run in _RUN.finditer(where.text.original):
        start = run.start()
        if taken.issuperset(range(start, run.end())):
            continue
        tokens = [_token(part[0], start + part.start()) for part in _PART.finditer(run[0])]
        for number, parts in enumerate(_apart(tokens) if "-" in run[0] else (tokens,)):
            if where.style == "sentence":
                may_begin = not number and len(parts) > 2  # else the place says nothing
                places = _in_sentence(parts, known, may_begin and where.starts_sentence(where.text.place(start)))
            else:
                places = _in_headline(parts, known, where.rules)
            for first, last in places:
                words = tuple([one.word for one in parts[first : last + 1]])
                yield Candidate(parts[first].start, parts[last].end, words)


def _apart(tokens: Sequence[_Token]) -> Iterator[Sequence[_Token]]:
    """The names that a hyphen ties to one another: "Jane Doe-Mary Major"; nobody has a hyphen in a middle name."""
    tied = next((number for number, token in enumerate(tokens[1:-1], 1) if "-" in token.text), None)
    if tied is None or len(tokens) > 2 * LONGEST:
        yield tokens
        return
    token = tokens[tied]
    before, _, after = token.text.partition("-")
    yield (*tokens[:tied], _token(before, token.start))
    yield from _apart((_token(after, token.end - len(after)), *tokens[tied + 1 :]))


def _token(text: str, start: int) -> _Token:
    word = text.lower() if text.isascii() and text.isalpha() else key(text)
    return _Token(start, start + len(text), text, word)


def _in_sentence(tokens: Sequence[_Token], known: Vocabulary, starts_sentence: bool) -> Iterator[tuple[int, int]]:
    """The name at the end of a run, after what somebody is: "Former Actress Jane Doe". Anything after it is no name."""
    first, last = 0, len(tokens) - 1
    for number, token in enumerate(tokens[:-1]):
        if token.word in english_names.OCCUPATIONS and not known.may_be_given(token.word):
            first = number + 1  # "South Carolina Congressman Jane Doe"
    while last > 0 and tokens[last].word in english.FUNCTION_WORDS:
        last -= 1
    while first < last and _is_lead(tokens[first], tokens[first + 1], known):
        first += 1
    if first == 0 and last >= 2 and not known.may_be_given(tokens[0].word) and known.is_given(tokens[1].word):
        if not starts_sentence:
            return  # "São Jorge Island": what the first word means is unknown
        first = 1  # "Stunning Jane Doe": a word with the capital of its place
    parts = tokens[first : last + 1]
    count = sum(len(one.word) > 1 and one.word not in english.GENERATIONS for one in parts)
    has_two = len(parts) <= LONGEST and count + _begins_with_initials(parts) >= 2
    if has_two and all(_is_part(one, number, parts, known) for number, one in enumerate(parts)):
        yield first, last


def _begins_with_initials(parts: Sequence[_Token]) -> bool:
    return bool(parts) and len(parts[0].word.replace(" ", "")) < SHORTEST


def _is_lead(token: _Token, follower: _Token, known: Vocabulary) -> bool:
    if token.word in _LEADS:
        return True
    return known.is_ordinary(token.word) and not (known.may_be_given(token.word) and not known.is_given(follower.word))


def _is_part(token: _Token, number: int, parts: Sequence[_Token], known: Vocabulary) -> bool:
    """Whether a capitalised word can be this part of a name. A surname may be an ordinary word after a given name."""
    if not _is_name_like(token) or token.word in _NO_PART:
        return False
    if number == 0 and token.word in english_names.PLACE_FIRST_WORDS:
        return False
    if number == 0:
        return known.may_be_given(token.word) or not known.is_ordinary(token.word)
    if number < len(parts) - 1 and known.may_be_given(token.word):
        return True
    return not known.is_ordinary(token.word) or (len(parts) == 2 and known.is_given(parts[0].word))


def _is_name_like(token: _Token) -> bool:
    """Whether it is written as a part of a name is: no acronym, no lone letter but an initial, no foreign script."""
    letters = token.text.replace(".", "")
    if not token.text[0].isupper() or not token.word:
        return False
    is_initials = len(letters) == 1 or letters != token.text or (len(letters) == 2 and "J" in letters)
    return not letters.isupper() or is_initials or token.word in english.GENERATIONS


def _in_headline(tokens: Sequence[_Token], known: Vocabulary, rules: Rules) -> Iterator[tuple[int, int]]:
    """Names between words that surely belong to none: a given name and one more, with an initial or not."""

    def is_word(word: str) -> bool:
        return known.is_ordinary(word) or (rules.NOUNS_HAVE_CAPITALS and is_frequent_word(word, rules))

    def is_given(word: str) -> bool:
        return known.is_given(word) or (rules.LANGUAGE != "en" and word in rules.FIRST_NAMES)

    first = 0
    while first < len(tokens):
        last = first
        while last < len(tokens) and _is_name_like(tokens[last]) and not is_word(tokens[last].word):
            last += 1
        parts = tokens[first:last]
        if len(parts) > 2 and parts[-1].word in english.GENERATIONS:
            parts = parts[:-1]
        if len(parts) == 2 and is_given(parts[0].word) and len(parts[1].word) >= 3:
            yield first, last - 1
        first = last + 1
