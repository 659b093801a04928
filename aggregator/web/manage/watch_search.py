"""Converts between the query of a watch and the two fields of its form: people by name, and a search."""

import re
from collections.abc import Iterator
from itertools import accumulate

from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.query.unknown_names import is_full_name
from aggregator.model import Person
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.rosters import parse_reference
from aggregator.people.spelling.fold import key
from aggregator.search.names.lookup import NEAREST, find_name
from aggregator.search.names.namesakes import offer_id

MAX_SHOWN_CHOICES = 5
_TERM = r'(about|celebrity):(?:"([^"]+)"|([\w.\'-]+))'
_TERMS = rf"{_TERM}(?: OR {_TERM})*"
_PEOPLE_ONLY = re.compile(rf"(?P<people>{_TERMS})(?P<search>)")
_PEOPLE_AND_SEARCH = re.compile(rf"\((?P<people>{_TERMS})\) \((?P<search>.+)\)")
_CONJUNCTION = re.compile(r"(?:^| )(?:and|or|&) ", re.IGNORECASE)
_OCCUPATION = re.compile(r" \([^()]*\)$")


def join_query(gazetteer: Gazetteer, people: str, search: str, with_mentions: bool, index: Index | None = None) -> str:
    """Build the query for the stories about any of the people that also match the search. Raises BadInput.

    index: with it, an unlisted name of one word is accepted if stories print it.
    """
    field = "celebrity" if with_mentions else "about"
    values = dict.fromkeys(_to_value(gazetteer, name, index) for name in split_names(gazetteer, people))
    terms = " OR ".join(f"{field}:{value}" for value in values)
    return f"({terms}) ({search})" if terms and search else terms or search


def split_query(gazetteer: Gazetteer, query: str) -> tuple[str, str, bool]:
    """Split a query into the people, search and with_mentions from which `join_query` gives the same meaning.

    A query that can't be split is returned whole as the search.
    """
    unsplit = ("", query, False)
    match = _PEOPLE_ONLY.fullmatch(query) or _PEOPLE_AND_SEARCH.fullmatch(query)
    terms = re.findall(_TERM, match["people"]) if match else []
    fields = {field for field, _, _ in terms}
    if match is None or len(fields) > 1 or not _is_balanced(match["search"]):
        return unsplit
    names = []
    for _, quoted, word in terms:
        found = gazetteer.lookup(quoted or word)
        if len(found) == 1:
            names.append(_unique_name(gazetteer, found[0]))
        elif quoted and not found:
            names.append(quoted)
        else:
            return unsplit
    people = ", ".join(names)
    if list(split_names(gazetteer, people)) != names:
        return unsplit
    return people, match["search"], fields == {"celebrity"}


def is_list_of_names(gazetteer: Gazetteer, text: str) -> bool:
    """Return whether a text is nothing but several known names separated by commas."""
    names = list(split_names(gazetteer, text))
    return "," in text and len(names) > 1 and all(_find_people(gazetteer, name) for name in names)


def _is_balanced(search: str) -> bool:
    """Return whether no bracket closes before it opens, as one does in the inside of "(a) OR (b)"."""
    return min(accumulate({"(": 1, ")": -1}.get(char, 0) for char in search), default=0) >= 0


def split_names(gazetteer: Gazetteer, text: str) -> Iterator[str]:
    """Yield the names in a list. A known name may itself contain a comma or "and"."""
    parts = [part.strip() for part in re.split(r"[,;\n]", text) if part.strip()]
    while parts:
        name = parts.pop(0)
        if parts and _is_one_name(gazetteer, name, parts[0]):
            yield f"{name}, {parts.pop(0)}"
        elif len(_find_people(gazetteer, name)) == 1:
            yield name
        else:
            yield from filter(None, map(str.strip, _CONJUNCTION.split(name)))


def _is_one_name(gazetteer: Gazetteer, first: str, second: str) -> bool:
    """Return whether two parts around a comma are one person's name, such as "Odessa Quill, Jr.", and not two."""
    return bool(gazetteer.find(f"{first}, {second}")) and not (gazetteer.find(first) and gazetteer.find(second))


def _to_value(gazetteer: Gazetteer, name: str, index: Index | None) -> str:
    """Return the query value for a name: the person's id, or an unknown name in quotes, to be watched as a phrase.

    Raises BadInput if the name is ambiguous or is not accepted.
    """
    if parse_reference(name) is not None:
        raise BadInput(f"“{name[:80]}” is not a person; write it into the field for a search")
    found = _find_people(gazetteer, name)
    if len(found) > 1:
        choices = " or ".join(f"“{_unique_name(gazetteer, person)}”" for person in found[:MAX_SHOWN_CHOICES])
        raise BadInput(offer_id(f"“{name[:80]}” can mean several people; write {choices}", name, gazetteer, index))
    if found:
        return found[0].id
    phrase = re.sub('["“”]', "", name)
    is_accepted = is_full_name(phrase) or (index is not None and find_name(phrase, gazetteer, index))
    if not is_accepted:
        similar = gazetteer.nearest(name, NEAREST)
        hint = f"did you mean {' or '.join(similar)}?" if similar else "write the full name"
        raise BadInput(offer_id(f"nobody called “{name[:80]}” is known; {hint}", name, gazetteer, index))
    return f'"{phrase}"'


def _find_people(gazetteer: Gazetteer, name: str) -> list[Person]:
    """Return the people whom a name may mean, preferring a person's own name to another's alias.

    "NAME (actor)" chooses among namesakes.
    """
    plain_name = _OCCUPATION.sub("", name)
    if chosen := [person for person in gazetteer.lookup(plain_name) if key(_with_occupation(person)) == key(name)]:
        return chosen
    found = gazetteer.lookup(name)
    return [person for person in found if key(person.name) == key(name)] or list(found)


def _unique_name(gazetteer: Gazetteer, person: Person) -> str:
    names = (person.name, _with_occupation(person))
    return next((name for name in names if _find_people(gazetteer, name) == [person]), person.id)


def _with_occupation(person: Person) -> str:
    return f"{person.name} ({person.occupations[0]})" if person.occupations else person.name
