"""Finds out whether a watch asks for one person, or for several joined by OR. Its digest lists all their stories."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import datetime

from aggregator.digest.chosen import ChosenPerson, choose_listed, sort_chosen
from aggregator.index.query.filter_kinds import is_filter
from aggregator.index.query.nodes import (
    And,
    Constant,
    Exact,
    InRoster,
    Node,
    Not,
    Or,
    Phrase,
    Words,
    conditions,
    wanted_values,
)
from aggregator.index.query.parser import ParsedQuery
from aggregator.index.query.printed_names import is_removal
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.rosters import RosterMember, list_members
from aggregator.people.spelling.fold import key
from aggregator.search.interpretation.interpreting import interpret_query
from aggregator.search.names.lookup import resolve_names
from aggregator.search.names.name_recognition import NameRecogniser
from aggregator.search.names.name_words import is_ordinary
from aggregator.watch.query.parsing import WatchQuery


def list_chosen(query: WatchQuery, gazetteer: Gazetteer, now: datetime) -> tuple[ChosenPerson, ...]:
    """Return the people of a query. There are none if it has anything else but filters, or AND or NOT among them."""
    subjects = [part for part in _list_conditions(query.parsed) if not is_filter(part)]
    if len(subjects) != 1 or any(use.others for use in query.synonyms):  # those find more than a person
        return ()
    reader = _NameReader(gazetteer, now)
    people: list[ChosenPerson] = []
    tags: list[Exact] = []
    for alternative in _list_alternatives(subjects[0]):
        if isinstance(alternative, InRoster):
            people += choose_members(list_members(gazetteer, alternative.name), gazetteer)
        elif isinstance(alternative, Exact) and alternative.field in ("celebrity", "about"):
            tags.append(alternative)
        elif person := reader.read(alternative):
            people.append(person)
        elif not _is_other_spelling(alternative):
            return ()
    return sort_chosen([*people, *_group_tags(tags, query.field_names, gazetteer)])


def choose_members(members: Iterable[RosterMember], gazetteer: Gazetteer) -> list[ChosenPerson]:
    """Return the members of a roster as chosen people. A group is one of them."""
    return [replace(choose_listed(member.ids, member.name, gazetteer), name=member.name) for member in members]


def _list_conditions(node: Node) -> Iterator[Node]:
    """Yield the parts that a query joins by AND. An unlisted name after `about:` is one part."""
    if isinstance(node, And) and not _read_unlisted(node):
        for part in conditions(node):
            yield from _list_conditions(part)
    else:
        yield node


def _list_alternatives(node: Node) -> Iterator[Node]:
    """Yield the parts that a query joins by OR. An unlisted name is one part, and so is a roster."""
    if isinstance(node, Or) and not isinstance(node, InRoster) and not _read_unlisted(node):
        for part in node.parts:
            yield from _list_alternatives(part)
    else:
        yield node


def _is_other_spelling(node: Node) -> bool:
    """Return whether a node is the printed name that `match_tagged_or_printed` adds to a person's tags."""
    match node:
        case And((Phrase(), Not(removed), *_)):
            return is_removal(removed)
    return False


def _read_unlisted(node: Node) -> ChosenPerson | None:
    """Return the person of a node that a field gives for an unlisted name, or None for any other node."""
    match node:
        case Exact("name", name):
            return ChosenPerson(name, printed_names=(name,))
        case Or((Exact("name", name), Phrase(text) | Words(text))) if text == name:
            return ChosenPerson(name, printed_names=(name,))
        case And((printed, Constant())) if person := _read_unlisted(printed):
            return replace(person, is_about_only=True)
    return None


def _group_tags(tags: list[Exact], typed_names: tuple[str, ...], gazetteer: Gazetteer) -> Iterator[ChosenPerson]:
    """Yield a person or a group for each typed name, and a person for each tag that none of these explains."""
    all_ids = {tag.value for tag in tags}
    with_mentions = {tag.value for tag in tags if tag.field == "celebrity"}
    names = [(name, ids) for name in typed_names for ids in resolve_names(name, gazetteer) if all_ids.issuperset(ids)]
    other_ids = all_ids.difference(id for _, ids in names for id in ids)
    names += [(id, gazetteer.ids(id)) for id in other_ids]
    for name, ids in names:
        person = choose_listed(ids, name, gazetteer)
        yield replace(person, is_about_only=not with_mentions.issuperset(ids))


class _NameReader:
    """Reads an alternative of a query that is no tag."""

    def __init__(self, gazetteer: Gazetteer, now: datetime) -> None:
        self._gazetteer = gazetteer
        self._recogniser = NameRecogniser(gazetteer)
        self._now = now

    def read(self, node: Node) -> ChosenPerson | None:
        """Return the person whom a node asks for, or None if it asks for anything else."""
        match node:
            case Words(text, None):
                return self._read_words(text) or self._read_main_name(text)
            case Phrase(text, field=None):
                person = self._read_words(text) if " " in text else self._read_main_name(text)
                return replace(person, printed_names=(text,)) if person else None
        return _read_unlisted(node)

    def _read_main_name(self, text: str) -> ChosenPerson | None:
        """Return the listed person with this main name, which the query looks for only as text."""
        name = key(text)
        if is_ordinary(name) or all(key(person.name) != name for person in self._gazetteer.find(text)):
            return None
        person = choose_listed(self._gazetteer.lookup_ids(text), text, self._gazetteer)
        return replace(person, printed_names=(text,))

    def _read_couple(self, text: str) -> ChosenPerson | None:
        """Return the couple that has this one name. Two names that are joined by "and" ask for both people."""
        couple = next((couple for couple in self._gazetteer.couples if key(couple.name) == key(text)), None)
        if couple is None or " and " in key(text) or "&" in text:
            return None
        ids = tuple(id for person_id in couple.people for id in self._gazetteer.ids(person_id))
        return ChosenPerson(couple.name, ids, printed_names=(text,))

    def _read_words(self, text: str) -> ChosenPerson | None:
        if self._recogniser.is_unknown_name(text):
            name = text.title() if text.islower() else text
            return ChosenPerson(name, printed_names=(text,))
        meaning = interpret_query(ParsedQuery(Words(text)), self._recogniser, self._now)
        if len(meaning.names) != 1:
            return None
        if meaning.names[0].is_together:
            return self._read_couple(text)
        if not meaning.subjects:
            return None
        typed_name = meaning.names[0].text
        person = choose_listed(meaning.subjects, typed_name, self._gazetteer)
        printed_names = {key(name): name for name in (typed_name, *(name for _, name in meaning.names[0].people))}
        is_about_only = not any(wanted_values(meaning.node, "celebrity"))
        return replace(person, printed_names=tuple(printed_names.values()), is_about_only=is_about_only)
