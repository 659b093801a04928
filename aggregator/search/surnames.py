"""Keeps a listed surname apart from the name whose plural it looks like: "Williams" doesn't find "William"."""

from collections.abc import Callable, Iterator
from dataclasses import replace

from aggregator.people import Gazetteer
from aggregator.people.matching.meanings import get_meanings
from aggregator.query.analysis import normalize_word, split_words, stem
from aggregator.query.nodes import And, Best, Constant, Node, Not, Or, Preferring, Weighted, Words
from aggregator.search.name_words import is_given_name, is_ordinary
from aggregator.search.names import NameRecogniser
from aggregator.text.wordlists import load_dictionary


def keep_names_apart(node: Node, gazetteer: Callable[[], Gazetteer]) -> Node:
    """Return the query with the `other_names` of its words filled in."""
    match node:
        case And(parts) | Or(parts) | Best(parts):
            return replace(node, parts=tuple(keep_names_apart(part, gazetteer) for part in parts))
        case Not(part) | Weighted(part) | Constant(part) | Preferring(part):
            return replace(node, part=keep_names_apart(part, gazetteer))
        case Words(text):
            return replace(node, other_names=tuple(_list_other_names(text, gazetteer)))
    return node


def _list_other_names(text: str, gazetteer: Callable[[], Gazetteer]) -> Iterator[tuple[str, str]]:
    for word in split_words(text):
        may_be_name = word.isalpha() and word not in load_dictionary()  # "Miles" may be, but "miles" is not
        if may_be_name and (other := _find_other_name(normalize_word(word), gazetteer)):
            yield word, other


def _find_other_name(word: str, gazetteer: Callable[[], Gazetteer]) -> str:
    """Return the name that shares only its stem with a normalised word, or "" if there is none."""
    if is_ordinary(word):
        return ""
    for ending in ("s", "es"):
        shorter, longer = word.removesuffix(ending), word + ending
        if shorter != word and _is_false_plural(word, shorter, gazetteer):
            return shorter
        # A surname still finds its plural, which may be the family: "the Martins".
        if is_given_name(word) and _is_false_plural(longer, word, gazetteer):
            return longer
    return ""


def _is_false_plural(surname: str, name: str, gazetteer: Callable[[], Gazetteer]) -> bool:
    """Return whether a listed surname has the stem of another name. A real plural such as "stones" doesn't count."""
    if stem(surname) != stem(name):
        return False
    meanings = get_meanings(gazetteer())
    if surname not in meanings.surnames:
        return False
    if any(match.kind == "group" for match in NameRecogniser(gazetteer()).find_names([surname])):
        return False  # it is also the name of a family
    if is_given_name(name):
        return True
    is_listed = name in meanings.first_names or name in meanings.surnames
    return is_listed and name not in load_dictionary()
