"""Decides by the stories in the index whom one word, such as a surname, means in a search.

The answer changes with the news, so nothing that is stored or changes data may use this. That uses `lookup.find_name`.
"""

from aggregator.errors import UnknownPerson
from aggregator.index import Index
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import FROM_USER, Entry
from aggregator.people.spelling.fold import key
from aggregator.query.fields import WordMeaning
from aggregator.query.nodes import Exact, ExactField, any_of
from aggregator.search.lookup import FoundName, find_name
from aggregator.search.namesakes import Namesakes, list_people, rank_namesakes

MIN_LEAD_FACTOR = 2  # a person needs this many times the stories of the next
MAX_CHOICES = 8  # in a refusal


def interpret_word(name: str, gazetteer: Gazetteer, index: Index) -> WordMeaning | None:
    """Return whom a word means, with a note on that. Return None if there is nothing to add to `find_name`."""
    namesakes = rank_namesakes(name, gazetteer, index)
    if not (namesakes.owners or namesakes.ranking) or _is_found_as_text(name, gazetteer, index):
        return None
    if _keeps_owners(namesakes, gazetteer):
        return WordMeaning(gazetteer.lookup_ids(namesakes.word), namesakes.describe_choice(namesakes.owners))
    if _has_clear_leader(namesakes):
        leader = namesakes.ranking[0]
        return WordMeaning(gazetteer.ids(leader.id), namesakes.describe_choice([leader]), guess=leader.id)
    choices = list_people(namesakes.ranking[:MAX_CHOICES])
    return WordMeaning((), f"{namesakes.word!r} can mean several people. Use a full name or an id: {choices}.")


def find_searched_name(name: str, gazetteer: Gazetteer, index: Index, *, is_about: bool = False) -> FoundName | None:
    """Like `find_name`, for the filter of a search. Raises UnknownPerson if the stories don't decide a word."""
    meaning = interpret_word(name, gazetteer, index)
    if meaning is None:
        return find_name(name, gazetteer, index, is_about=is_about)
    if not meaning.ids:
        raise UnknownPerson(meaning.note)
    field: ExactField = "about" if is_about else "celebrity"
    return FoundName(any_of(Exact(field, id) for id in meaning.ids), (meaning.note,))


def _is_found_as_text(name: str, gazetteer: Gazetteer, index: Index) -> bool:
    found = find_name(name, gazetteer, index)
    return bool(found and found.notes)


def _keeps_owners(namesakes: Namesakes, gazetteer: Gazetteer) -> bool:
    """Return whether an alias keeps its meaning. Only a shipped one without stories gives way to a namesake's."""
    if not namesakes.ranking or any(owner in namesakes.ranking for owner in namesakes.owners):
        return True
    return any(_is_added_by_project(namesakes.word, gazetteer.entries[owner.id]) for owner in namesakes.owners)


def _is_added_by_project(word: str, entry: Entry) -> bool:
    return entry.origin == FROM_USER or any(alias.source and key(alias.text) == key(word) for alias in entry.aliases)


def _has_clear_leader(namesakes: Namesakes) -> bool:
    most, *others = namesakes.counts
    return most >= MIN_LEAD_FACTOR * max(others, default=0)
