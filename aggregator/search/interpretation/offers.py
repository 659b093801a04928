"""Finds the people to offer when a typed name finds nothing. Those who have stories come first.

The answers change with the news, so nothing that is stored may use them.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace

from aggregator.errors import IndexUnavailable
from aggregator.index import Index
from aggregator.index.query.nodes import wanted_values
from aggregator.index.query.unknown_names import describe_unknown_name
from aggregator.model import Person
from aggregator.people import Gazetteer
from aggregator.people.facts import suggest_names
from aggregator.people.matching.name_tables import get_spellings
from aggregator.people.spelling.fold import key
from aggregator.search.names.lookup import NEAREST
from aggregator.search.names.namesakes import MAX_OTHERS, count_stories, keep_offered, list_people
from aggregator.search.results import SearchResult

MIN_START_CHARS = 3  # fewer letters begin the names of thousands
MAX_UNKNOWN_NAMES = 3  # of one query get offers, which take a request each
SIMILAR_NAMES = 10  # are checked for stories; later ones hardly resemble the text


def complete_name(text: str, gazetteer: Gazetteer, index: Index) -> list[Person]:
    """Return the people who have stories and a name that begins like the text, the one with most stories first.

    The text may begin at any word of a name. That takes at most one request.
    """
    people = _rank_covered(_list_ids_by_start(text, gazetteer), gazetteer, index)
    return [person for person in people if _has_start(person, text)]


def offer_names(text: str, gazetteer: Gazetteer, index: Index, limit: int) -> tuple[str, ...]:
    """Return names to offer for an unknown one: its completions, then similar names, those with stories first.

    That takes at most one request. If the index is unavailable, the names are only the nearest ones.
    """
    similar = suggest_names(gazetteer, text, max(limit, SIMILAR_NAMES))
    ids = _list_ids_by_start(text, gazetteer)
    ids.update(person.id for name in similar for person in gazetteer.find(name))
    covered: list[Person] = []
    with suppress(IndexUnavailable):
        covered = _rank_covered(ids, gazetteer, index)
    completions = [person.name for person in covered if _has_start(person, text)]
    covered_names = {person.name for person in covered}
    similar_with_stories = [name for name in similar if name in covered_names]
    return tuple(dict.fromkeys((*completions, *similar_with_stories, *similar)))[:limit]


def offer_people(result: SearchResult, gazetteer: Callable[[], Gazetteer], index: Index) -> SearchResult:
    """Return a result without matches with `offer_names` in its notes on unknown names, and with notes on namesakes."""
    unknown_names = dict.fromkeys((*result.interpretation.unknown_names, *wanted_values(result.parsed, "name")))
    new_notes = {}
    for name in list(unknown_names)[:MAX_UNKNOWN_NAMES]:
        note = describe_unknown_name(name, suggest_names(gazetteer(), name, NEAREST))
        if note in result.notes:
            new_notes[note] = describe_unknown_name(name, offer_names(name, gazetteer(), index, NEAREST))
    notes = [new_notes.get(note, note) for note in result.notes]
    if result.person_ids:
        notes += _describe_namesakes(result.person_ids, gazetteer(), index)
    return replace(result, notes=tuple(notes))


def _describe_namesakes(ids: Iterable[str], gazetteer: Gazetteer, index: Index) -> Iterator[str]:
    """Yield a note for each of these people who has no story, and whose main name is a part of others' names.

    Only a main name of one word can be such a part. Others take no request, and all these together take one.
    """
    ids_by_name_part = get_spellings(gazetteer).ids_by_name_part
    people = [gazetteer.person(id) for id in ids if id in gazetteer.entries]
    namesake_ids = {person: ids_by_name_part.get(key(person.name), ()) for person in people if " " not in person.name}
    wanted = {id for person, others in namesake_ids.items() if others for id in (person.id, *others)}
    counts = count_stories(wanted, gazetteer, index)
    for person, others in namesake_ids.items():
        covered = keep_offered((id for id in counts if id in others), gazetteer)
        if covered and person.id not in counts:
            yield (
                f"No story is tagged with {list_people([person])}. "
                f"Others of that name who have stories: {list_people(covered[:MAX_OTHERS])}."
            )


def _list_ids_by_start(text: str, gazetteer: Gazetteer) -> set[str]:
    """Return the ids for the names with a word that begins like the text. The name of a group gives its members."""
    start = key(text)
    if len(start) < MIN_START_CHARS:
        return set()
    names = (name for name in gazetteer.folded_names if start in name and f" {start}" in f" {name}")
    return {*gazetteer.ids_by_name[name] for name in names}


def _has_start(person: Person, text: str) -> bool:
    return any(f" {key(text)}" in f" {key(name)}" for name in (person.name, *person.aliases))


def _rank_covered(ids: set[str], gazetteer: Gazetteer, index: Index) -> list[Person]:
    return keep_offered(count_stories(ids, gazetteer, index), gazetteer)
