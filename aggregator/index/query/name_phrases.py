"""Keeps names of several words together, so that `celebrity:ada brisk` applies the field to both words."""

import re
from collections.abc import Callable, Iterator
from functools import cache, partial
from itertools import islice

from aggregator.index.query.fields import PERSON_FIELDS, TEXT_FIELDS, Lookup

MAX_NAME_WORDS = 6
OPERATORS = ("AND", "OR", "NOT", "TO")

_QUOTED_FIELDS = ("author", "name", "site", "published")  # their value is one string, so it gets quotes
_NAME_FIELDS = "|".join((*TEXT_FIELDS, *PERSON_FIELDS, *_QUOTED_FIELDS))
_QUERY_SYNTAX = re.compile(r'["():~*^\[\]{}<>]|(?<!\S)[-+](?=\S)|\b(?:AND|OR|NOT)\b')
# A phrase, a range, a parenthesis, a word, white space, or an unmatched quote.
_TOKEN = re.compile(r'"[^"]*"\S*|[\[{][^\]}]*[\]}]|[()]|[^\s()"]+|\s+|"')
_NAME_PREFIX = re.compile(rf"(?:[-+]?(?P<field>{_NAME_FIELDS}):|[-+])?(?=[\w&])", re.IGNORECASE)
_FIELD_OR_SIGN = re.compile(r'\b\w++:|[()"+]')
_PLAIN_WORD = re.compile(r"""[\w&][^":~*^\[\]{}<>\\/]*""")


def group_names(text: str, lookup: Lookup) -> str:
    """Put parentheses or quotes around names, and around a time in words after `published:`.

    An operator, field or sign in front of a name then applies to all of its words.
    """
    if lookup.people is None or not _QUERY_SYNTAX.search(text):
        return text
    return "".join(_group_tokens(_TOKEN.findall(text), lookup))


def _group_tokens(tokens: list[str], lookup: Lookup) -> Iterator[str]:
    is_list_of_names = cache(partial(_is_list_of_names, "".join(tokens), lookup))
    position = 0
    while position < len(tokens):
        prefix, words = _words_from(tokens, position)
        field = prefix.strip("+-:").lower()
        is_name = _recognizer(field, lookup)
        length = _longest_name(words, is_name)
        # In `-model NAME`, `NOT model NAME` and `title:model NAME`, the operator or the field is meant for the word.
        follows_not = position >= 2 and tokens[position - 2] == "NOT"
        is_negated = prefix == "-" or follows_not
        excludes_person = is_negated and not field and position > 0 and _starts_with_honorific(words, lookup)
        may_have_title = field in PERSON_FIELDS or (not field and not is_negated) or excludes_person
        if not length and is_name and may_have_title:
            length = _longest_name(words, partial(_is_titled_name, lookup, is_name))
        if not length and not is_negated and (not field or field in PERSON_FIELDS):
            length = _longest_alternative(tokens, position, words, lookup)
            length = length if length and is_list_of_names() else 0
        if not length:
            yield tokens[position]
            position += 1
            continue
        name = " ".join(words[:length])
        yield f'{prefix}"{name}"' if field in _QUOTED_FIELDS else f"{prefix}({name})"
        position += 2 * length - 1  # the words and the spaces between them


def _longest_name(words: list[str], is_name: Callable[[str], object] | None) -> int:
    """Return how many of the first words form a name; 0 unless there are at least two."""
    if is_name:
        for length in range(len(words), 1, -1):
            if is_name(" ".join(words[:length])):
                return length
    return 0


def _longest_alternative(tokens: list[str], position: int, words: list[str], lookup: Lookup) -> int:
    """Return how many of the words at this position may be a name that stands next to OR, or 0.

    Left apart, its surname would be required of the whole list, because OR binds before a space.
    """
    if position >= 2 and tokens[position - 2] == "OR":
        return _longest_name(words, lookup.may_be_name)
    after = position + 2 * len(words)
    precedes_or = tokens[after : after + 1] == ["OR"]
    return len(words) if precedes_or and lookup.may_be_name and lookup.may_be_name(" ".join(words)) else 0


def _is_list_of_names(text: str, lookup: Lookup) -> bool:
    """Return whether a name stands next to OR in two places."""
    recognizers = [each for each in (lookup.people, lookup.is_unknown_name, lookup.may_be_name) if each]
    first, *others = (_FIELD_OR_SIGN.sub(" ", side).split() for side in text.split(" OR "))
    sizes = range(1, MAX_NAME_WORDS + 1)
    sides = [[first[-size:] for size in sizes], *([words[:size] for size in sizes] for words in others)]
    names = (side for side in sides if any(is_name(" ".join(words)) for words in side for is_name in recognizers))
    return len(list(islice(names, 2))) == 2


def _starts_with_honorific(words: list[str], lookup: Lookup) -> bool:
    return bool(words and lookup.is_honorific and lookup.is_honorific(words[0]))


def _is_titled_name(lookup: Lookup, is_name: Callable[[str], object], text: str) -> bool:
    name = lookup.without_titles(text)
    return name != text and bool(is_name(name))


def _recognizer(field: str, lookup: Lookup) -> Callable[[str], object] | None:
    match field:
        case "site":
            return lookup.is_site
        case "author":
            return lookup.authors
        case "published":
            return lookup.when
    recognizers = [recognizer for recognizer in (lookup.people, lookup.is_unknown_name) if recognizer]
    return lambda words: any(recognizer(words) for recognizer in recognizers)


def _words_from(tokens: list[str], position: int) -> tuple[str, list[str]]:
    """Return the prefix of a token ("celebrity:", "-"), and the run of plain words that starts with the token."""
    prefix = _NAME_PREFIX.match(tokens[position])
    if prefix is None or tokens[position] in OPERATORS:
        return "", []
    words = [tokens[position][prefix.end() :]]
    if not _PLAIN_WORD.fullmatch(words[0]):
        return prefix[0], []
    for separator, word in zip(tokens[position + 1 :: 2], tokens[position + 2 :: 2], strict=False):
        is_plain_word = word not in OPERATORS and _PLAIN_WORD.fullmatch(word)
        if not separator.isspace() or not is_plain_word or len(words) == MAX_NAME_WORDS:
            break
        words.append(word)
    return prefix[0], words
