"""Says which person of a name is meant, so that a reader can spot a story about a namesake."""

from collections.abc import Sequence
from datetime import UTC, date, datetime

from aggregator.model import Person, TaggedPerson
from aggregator.people import Gazetteer
from aggregator.people.facts import is_entry_listed
from aggregator.people.gazetteer.entry import BAND, OTHER_OCCUPATION, Entry

# The occupations that are no noun for a person.
_NOUNS = {"reality": "reality TV personality", "radio": "radio presenter", "dj": "DJ"}


def describe_person(entry: Entry, today: date | None = None) -> str:
    """Return a phrase such as "Mara Quill, the singer born in 1958", with as much of it as the gazetteer knows.

    Minors and private people get only their name, as in `get_facts`.
    """
    if not is_entry_listed(entry, today or datetime.now(UTC).date()):
        return entry.person.name
    return describe_facts(entry.person)


def describe_facts(person: Person) -> str:
    """Return a phrase with a person's name, occupation and year of birth, where these are known.

    Unlike `describe_person`, this does not check whether the facts may be shown.
    """
    occupation = next((word for word in person.occupations if word != OTHER_OCCUPATION), "")
    details = [f"the {_NOUNS.get(occupation, occupation)}"] if occupation else []
    if person.born and occupation != BAND:
        details.append(f"born in {person.born}")
    return f"{person.name}, {' '.join(details)}" if details else person.name


def describe_tagged(person: TaggedPerson | Person, gazetteer: Gazetteer, today: date) -> str:
    """Describe a tagged person as `describe_person` does, or return just the name if the gazetteer lacks the id."""
    entry = gazetteer.entries.get(person.id)
    return describe_person(entry, today) if entry else person.name


def describe_identity(occupations: Sequence[str], born: int | None, died: int | None) -> str:
    """Return a phrase such as "singer and actor, born 1958". It is empty if nothing is known."""
    nouns = [_NOUNS.get(occupation, occupation) for occupation in occupations if occupation != OTHER_OCCUPATION]
    parts = [", ".join(nouns[:-1]) + " and " + nouns[-1]] if len(nouns) > 1 else nouns
    if BAND not in occupations:
        parts += [f"{event} {year}" for event, year in (("born", born), ("died", died)) if year]
    return ", ".join(parts)
