"""Finds the titles and occupations that users type before a name. "Dame NAME" and "singer NAME" mean the person.

An occupation outside entertainment counts only if the person has it, because "surgeon NAME" may mean their surgeon.
If the gazetteer lacks the name, or gives the occupation "other", it always counts, so that a watch misses nothing.
"""

from collections.abc import Callable, Collection, Sequence
from pathlib import Path

from aggregator.people import english
from aggregator.people.gazetteer.entry import OTHER_OCCUPATION
from aggregator.people.spelling.fold import key
from aggregator.search.names.name_recognition import NameMatch
from aggregator.search.names.name_words import is_ordinary
from aggregator.utils.wordlists import read_sections

_LISTS = read_sections(Path(__file__).parent / "data" / "name_titles.txt")
_FORMS_OF_ADDRESS = frozenset(_LISTS["forms of address"])
_QUALIFIERS = frozenset(_LISTS["before a title"])
_OCCUPATIONS = english.HONORIFICS.union(english.ENTERTAINERS, english.STATED_OCCUPATIONS, _LISTS["titles"])
_TITLES = (_OCCUPATIONS | _FORMS_OF_ADDRESS) - _QUALIFIERS
# With one name, these make the name of somebody else: Lady Odessa is not the Odessa whom everybody knows.
_RANKS = frozenset(_LISTS["only before a full name"])
_ALL_WORDS = _TITLES | _QUALIFIERS | _RANKS
_OUTSIDE_SHOW = {word for word, fields in english.STATED_OCCUPATIONS.items() if "show" not in fields}
_NOT_ENTERTAINERS = frozenset(_OUTSIDE_SHOW - english.HONORIFICS).union(_LISTS["not entertainers"])
_BROADER_OCCUPATIONS = dict(entry.split(": ") for entry in _LISTS["broader occupations"])


def is_title(word: str) -> bool:
    """Return whether a word may be a title or occupation before a name ("Dame", "singer"), or a part of one."""
    return key(word) in _ALL_WORDS


def is_honorific(word: str) -> bool:
    """Return whether a word is a form of address such as "Dame", and not an occupation."""
    return key(word) in _RANKS | _FORMS_OF_ADDRESS


def count_titles(words: Sequence[str]) -> int:
    """Return how many of the first words are titles, if the others are a name."""
    forms = [key(word) for word in words]
    start = next((position for position, form in enumerate(forms) if form not in _ALL_WORDS), 0)
    return len(_titles_before(forms, start, is_full_name=len(words) - start > 1))


def find_titles(
    words: Sequence[str], names: Sequence[NameMatch], list_occupations: Callable[[str], Collection[str]] = lambda _: ()
) -> set[int]:
    """Return the positions of the titles that stand before a person's name.

    names: those recognised in the words. list_occupations: returns the occupations of the person with an id.
    """
    forms = [key(word) for word in words]
    named = {*range(name.start, name.end) for name in names}
    positions: set[int] = set()
    for name in names:
        if name.kind == "person":
            titles = _titles_before(forms, name.start, is_full_name=name.end - name.start > 1)
            occupations = {*list_occupations(person) for person in name.people}
            are_known = name.people and OTHER_OCCUPATION not in occupations
            positions.update(_own_titles(forms, titles, occupations) if are_known else titles)
    for start in range(1, len(words) - 1):
        is_free = named.isdisjoint((start, start + 1))
        if forms[start - 1] in _ALL_WORDS and is_free and _may_be_full_name(forms[start : start + 2]):
            positions.update(_titles_before(forms, start, is_full_name=True))
    return positions - named


def _own_titles(forms: Sequence[str], titles: range, occupations: Collection[str]) -> range:
    """Return the positions of the titles that follow the last occupation which is somebody else's."""
    others = [position for position in titles if _is_other_occupation(forms[position], occupations)]
    return range(others[-1] + 1, titles.stop) if others else titles


def _is_other_occupation(form: str, occupations: Collection[str]) -> bool:
    """Return whether a word is an occupation outside entertainment that a person with these occupations lacks."""
    if form not in _NOT_ENTERTAINERS or form in occupations:
        return False
    kinds = (form, *english.STATED_OCCUPATIONS.get(form, ()))
    broader = {*_BROADER_OCCUPATIONS.get(kind, "").split() for kind in kinds}
    return broader.isdisjoint(occupations)


def _may_be_full_name(forms: Sequence[str]) -> bool:
    return all(form.isalpha() and not is_ordinary(form) for form in forms)


def _titles_before(forms: Sequence[str], name_start: int, *, is_full_name: bool) -> range:
    """Return the positions of the titles that end at a name, with words such as the "pop" of "pop star"."""
    last = forms[name_start - 1] if name_start else ""
    ends_with_title = is_full_name if last in _RANKS else last in _TITLES
    if not ends_with_title:
        return range(0)
    start = name_start - 1
    while start and forms[start - 1] in _ALL_WORDS:
        start -= 1
    return range(start, name_start)
