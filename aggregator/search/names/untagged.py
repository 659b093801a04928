"""Counts the headlines that have a person's name without their tag. They may be about a namesake."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial

from aggregator.index import Index
from aggregator.index.query.nodes import And, Node, Not, Preferring, all_of, flatten, wanted_values
from aggregator.index.query.printed_names import match_untagged
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import IN_STORY
from aggregator.people.spelling.fold import key
from aggregator.search.names.korean_names import list_other_spellings
from aggregator.search.names.printed_names import is_plain_english
from aggregator.search.stand_ins import count_matches

MAX_NAMES = 12  # of one person
MAX_PEOPLE = 3  # of more, such as a band and its members, only the first is counted


@dataclass(frozen=True, slots=True)
class UntaggedHeadlines:
    """The number of headlines that have a name of the person with this id and main name, but not their tag."""

    id: str
    name: str
    count: int

    @property
    def query(self) -> str:
        """What to search for to see them."""
        return f"untagged:{self.id}"

    @property
    def summary(self) -> str:
        """Sentences for the reader, which don't claim that the headlines mean this person."""
        headlines = "1 further headline has" if self.count == 1 else f"{self.count:,} further headlines have"
        return f"{headlines} the name {self.name} or an alias, but not this person's tag. Somebody else may be meant."

    @property
    def note(self) -> str:
        """The summary with what to type."""
        return f"{self.summary} To check, search for {self.query} in place of the person."


def list_distinct_names(gazetteer: Gazetteer, person_id: str) -> tuple[str, ...]:
    """Return a person's names, without ordinary words, parts of the full name, and aliases that never count alone."""
    person = gazetteer.person(person_id)
    parts = key(person.name).split()
    entry = gazetteer.entries.get(person.id) or gazetteer.retired[person.id]
    aliases = [alias.text for alias in entry.aliases[1:] if key(alias.text) not in parts and alias.needs != {IN_STORY}]
    names = [name for name in (person.name, *aliases) if not is_plain_english(name)]
    names += [*list_other_spellings(name) for name in names]
    return tuple(dict.fromkeys(names))[:MAX_NAMES]


def count_untagged(index: Index, gazetteer: Gazetteer, person_id: str, *conditions: Node) -> UntaggedHeadlines | None:
    """Count a person's untagged headlines that meet the conditions. Return None if there are none."""
    names = list_distinct_names(gazetteer, person_id)
    if not names:
        return None
    query = all_of(match_untagged(gazetteer.ids(person_id), names), *conditions)
    count = count_matches(index, query).total
    return UntaggedHeadlines(person_id, gazetteer.person(person_id).name, count) if count else None


def list_counters(
    index: Index, gazetteer: Callable[[], Gazetteer], asked: Node, interpreted: Node
) -> Iterator[Callable[[], UntaggedHeadlines | None]]:
    """Yield a function for each person in a search's filters and fields, which counts what the search misses.

    asked: the parsed query with its filters. interpreted: the same, as it is sent to the index.
    """
    ids = [id for id in _list_people(asked) if id in gazetteer().entries]
    conditions = list(flatten(interpreted, And | Preferring))  # those that all matches meet
    for id in ids if len(ids) <= MAX_PEOPLE else ids[:1]:
        own = [part for part in conditions if id in _list_people(part)]
        others = [part for part in conditions if part not in own]
        yield partial(count_untagged, index, gazetteer(), id, Not(all_of(*own)), *others)


def _list_people(query: Node) -> list[str]:
    return list(dict.fromkeys(wanted_values(query, "celebrity", "about")))
