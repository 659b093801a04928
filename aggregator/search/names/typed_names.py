"""Recognises listed names in the forms that only a search accepts: as a hashtag or a handle, and two joined by "and".

Watches and feeds don't use this, because the same words in a stored one have to keep their meaning.
"""

import re
from collections.abc import Iterator

from aggregator.people import Gazetteer
from aggregator.people.matching.meanings import get_meanings
from aggregator.people.matching.name_tables import get_spellings
from aggregator.people.spelling.fold import key
from aggregator.search.names.lookup import remove_possessive, resolve_names

MAX_PAIR_WORDS = 16
_TAG = re.compile(r"(?<![\w:])[#@]\w+(?:['’.-]\w+)*")  # after a colon, it is the value of a field
_JOINER = re.compile(r" and | ?& ?", re.IGNORECASE)


def find_tags(text: str) -> list[str]:
    """Return the hashtags and handles in a query."""
    return _TAG.findall(text)


def spell_out_tag(tag: str, gazetteer: Gazetteer) -> str:
    """Return the listed name that a tag such as "#OdessaQuill" stands for, in lower case.

    It is empty for any other text, and for a tag that is a listed name as it is, such as "@odessa_quill".
    """
    bare = remove_possessive(tag)
    if not _TAG.fullmatch(bare) or gazetteer.lookup(bare):
        return ""
    name = get_spellings(gazetteer).unspaced_names.get(key(bare).replace(" ", ""), "")
    return name if name and gazetteer.lookup(name) else ""


def split_pair(text: str, gazetteer: Gazetteer) -> tuple[str, ...]:
    """Return the two listed names in "Odessa Quill and Marlo Vance" or in "Odessa & Marlo Vance".

    If the list has the whole text with the other of "and" and "&", the result is that one name. It is empty for any
    other text, including a name that is listed or rejected as it is, and the title of a work.
    """
    text = remove_possessive(text)
    if not _JOINER.search(text) or len(text.split()) > MAX_PAIR_WORDS:
        return ()
    if resolve_names(text, gazetteer) or key(text) in gazetteer.ignored_names:
        return ()
    spellings = (_JOINER.sub(" and ", text), _JOINER.sub(" & ", text))
    if listed := [spelling for spelling in spellings if gazetteer.lookup(spelling)]:
        return (listed[0],)
    if any(get_meanings(gazetteer).of(key(spelling)) for spelling in spellings):
        return ()
    for pair in _list_pairs(text):
        if all(len(resolve_names(name, gazetteer)) == 1 for name in pair):
            return pair
    return ()


def _list_pairs(text: str) -> Iterator[tuple[str, str]]:
    """Yield the ways to split a text into two names. Those in which they share a surname come first."""
    for joiner in _JOINER.finditer(text):
        first, second = text[: joiner.start()], text[joiner.end() :]
        if not first or not second:
            continue
        words = second.split()
        for start in range(1, len(words)):
            yield " ".join((first, *words[start:])), second
        yield first, second
