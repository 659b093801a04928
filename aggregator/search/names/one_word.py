"""Decides whom a name means in a search. For one word, such as a surname, the stories in the index decide.

The answer changes with the news, so nothing that is stored or changes data may use this. That uses `lookup.find_name`.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from aggregator.errors import UnknownPerson
from aggregator.index import Index
from aggregator.index.query.fields import WordMeaning
from aggregator.index.query.nodes import Constant, Exact, ExactField, Node, Phrase, all_of, any_of
from aggregator.index.query.unknown_names import match_subject
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import FROM_USER, Entry
from aggregator.people.spelling.fold import key
from aggregator.search.names.lookup import FoundName, find_name, remove_possessive, resolve_names
from aggregator.search.names.namesakes import Namesakes, list_people, rank_namesakes
from aggregator.search.names.typed_names import spell_out_tag, split_pair

MIN_LEAD_FACTOR = 2  # a person needs this many times the stories of the next
MAX_CHOICES = 8  # in a refusal


@dataclass(frozen=True, slots=True)
class PairMeaning:
    """The people whom a story must name together.

    names: for each, the id, or the name if several people have it. id_groups: for each, the tags. note: says whom.
    """

    names: tuple[str, ...]
    id_groups: tuple[tuple[str, ...], ...]
    note: str


def interpret_word(name: str, gazetteer: Gazetteer, index: Index) -> WordMeaning | None:
    """Return whom a word means, with a note on that. Return None if there is nothing to add to `find_name`."""
    if listed_name := spell_out_tag(name, gazetteer):
        people = gazetteer.lookup(listed_name)
        note = Namesakes(name).describe_choice(people)
        return WordMeaning(gazetteer.lookup_ids(listed_name), note, guess=people[0].id if len(people) == 1 else "")
    namesakes = rank_namesakes(name, gazetteer, index)
    if not (namesakes.owners or namesakes.ranking) or _is_found_as_text(name, gazetteer, index):
        return None
    if _keeps_owners(namesakes, gazetteer):
        return WordMeaning(gazetteer.lookup_ids(namesakes.word), namesakes.describe_choice(namesakes.owners))
    if _has_clear_leader(namesakes):
        leader = namesakes.ranking[0]
        return WordMeaning(gazetteer.ids(leader.id), namesakes.describe_choice([leader]), guess=leader.id)
    refusal = f"{namesakes.word!r} can mean several people. Use a full name or an id"
    choices = list_people(namesakes.offered[:MAX_CHOICES])
    return WordMeaning((), f"{refusal}: {choices}." if choices else f"{refusal}.")


def interpret_pair(text: str, gazetteer: Gazetteer, index: Index) -> PairMeaning | None:
    """Return whom two names joined by "and" mean. Return None for any other text, and if one of them is undecided."""
    names, id_groups, descriptions = [], [], []
    for name in split_pair(text, gazetteer):
        meaning = interpret_word(name, gazetteer, index)
        ids = meaning.ids if meaning else resolve_names(name, gazetteer)[0]
        if not ids:
            return None
        people = list(dict.fromkeys(map(gazetteer.person, ids)))
        names.append(people[0].id if len(people) == 1 else name)
        id_groups.append(ids)
        descriptions.append(list_people(people, " or "))
    if not names:
        return None
    note = f"{text!r} was taken for {' together with '.join(descriptions)}. Stories that print these words count too."
    return PairMeaning(tuple(names), tuple(id_groups), note)


def find_searched_name(name: str, gazetteer: Gazetteer, index: Index, *, is_about: bool = False) -> FoundName | None:
    """Resolve the name in a search filter to a query with notes, or return None if it is unknown.

    Unlike `find_name`, this lets the stories in the index decide whom one word, such as a surname, means.
    Raises UnknownPerson if they don't decide it.
    """
    if pair := interpret_pair(name, gazetteer, index):
        printed = _match_printed(name, is_about)
        query = all_of(*(any_of([_match_tags(ids, is_about), printed]) for ids in pair.id_groups))
        return FoundName(query, (pair.note,))
    meaning = interpret_word(name, gazetteer, index)
    if meaning is None:
        return find_name(name, gazetteer, index, is_about=is_about)
    if not meaning.ids:
        raise UnknownPerson(meaning.note)
    return FoundName(_match_tags(meaning.ids, is_about), (meaning.note,))


def pin_name(name: str, gazetteer: Gazetteer, index: Index) -> tuple[str, ...]:
    """Return the ids or names with which a stored search asks for the people whom `find_searched_name` finds."""
    if pair := interpret_pair(name, gazetteer, index):
        return pair.names
    meaning = interpret_word(name, gazetteer, index)
    if meaning and meaning.guess:
        return (meaning.guess,)
    return (spell_out_tag(name, gazetteer) or name,)


def _match_tags(ids: Sequence[str], is_about: bool) -> Node:
    field: ExactField = "about" if is_about else "celebrity"
    return any_of(Exact(field, id) for id in ids)


def _match_printed(text: str, is_about: bool) -> Node:
    """Match the stories that print the text, without a score. One of the people may lack a tag in them."""
    text = remove_possessive(text)
    printed = all_of(Phrase(text), match_subject(text)) if is_about else Phrase(text)
    return Constant(printed, 0)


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
