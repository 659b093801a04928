"""Keeps a listed surname apart from the name whose plural it looks like: "Williams" doesn't find "William"."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from itertools import pairwise

from aggregator.index.query.analysis import normalize_word, split_words, stem
from aggregator.index.query.nodes import Node, Words, map_children, wanted_leaves
from aggregator.people import Gazetteer
from aggregator.people.matching.meanings import get_meanings
from aggregator.search.names.name_recognition import NameRecogniser
from aggregator.search.names.name_words import is_given_name, is_ordinary
from aggregator.utils.wordlists import load_dictionary


def keep_names_apart(node: Node, gazetteer: Callable[[], Gazetteer]) -> Node:
    """Return the query with the `other_names` of its words filled in."""
    wanted_text = " ".join(leaf.text for leaf in wanted_leaves(node) if isinstance(leaf, Words))
    neighbours = set(pairwise(map(normalize_word, split_words(wanted_text))))

    def completes_name(word: str, other: str) -> bool:
        """Return whether *other* forms a listed name with a neighbour of *word* in the query.

        Then the other name is meant, as in a possessive without its apostrophe: "Prince Williams".
        """
        word = normalize_word(word)
        names = [f"{first} {other}" for first, second in neighbours if second == word]
        names += [f"{other} {second}" for first, second in neighbours if first == word]
        return any(name in gazetteer().ids_by_name for name in names)

    def rewrite(node: Node) -> Node:
        if not isinstance(node, Words):
            return map_children(node, rewrite)
        pairs = [pair for pair in _list_other_names(node.text, gazetteer) if not completes_name(*pair)]
        return replace(node, other_names=tuple(pairs))

    return rewrite(node)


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
