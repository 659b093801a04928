"""Takes the operator's own names out of a gazetteer, so that no search or suggestion can reveal them to visitors."""

from dataclasses import replace

from aggregator.people.gazetteer.entry import FROM_USER, Entry
from aggregator.people.gazetteer.gazetteer import Gazetteer
from aggregator.people.gazetteer.rows import iter_edited, replace_entries


def list_own_ids(gazetteer: Gazetteer) -> frozenset[str]:
    """Return the ids of the people and bands that only the operator has listed."""
    entries = (*iter_edited(gazetteer.entries), *gazetteer.retired.values())
    return frozenset(entry.person.id for entry in entries if entry.origin == FROM_USER)


def restrict_for_visitors(gazetteer: Gazetteer, hidden: frozenset[str]) -> Gazetteer:
    """Return the gazetteer without the operator's aliases, couples and groups, and without the hidden people.

    hidden: those of `list_own_ids` that no story is tagged with.
    A band of the operator's also has an entry, which stays like a person's once a story names it.
    The facts stay, because they rank stories and protect minors; `get_public_facts` chooses those to show.
    `Person.aliases` stay too, because a headline that prints one must still be found for the person's page.
    """
    changes: dict[str, Entry | None] = {}
    relatives = (gazetteer.entries[other] for id in hidden for other in gazetteer.linked(id))
    for entry in (*iter_edited(gazetteer.entries), *relatives):
        restricted = _restrict_entry(entry, hidden)
        if restricted != entry:
            changes[entry.person.id] = restricted
    changes |= dict.fromkeys(hidden)

    groups = (group for group in gazetteer.groups if group.origin != FROM_USER)
    couples = (couple for couple in gazetteer.couples if couple.origin != FROM_USER)
    restricted_gazetteer = replace(
        gazetteer,
        couples=tuple(couple for couple in couples if hidden.isdisjoint(couple.people)),
        groups=tuple(groups),
        retired={id: _restrict_entry(entry, hidden) for id, entry in gazetteer.retired.items() if id not in hidden},
        merged={old_id: id for old_id, id in gazetteer.merged.items() if id not in hidden},
        met=frozenset(pair for pair in gazetteer.met if hidden.isdisjoint(pair)),
    )
    if changes:
        return replace(restricted_gazetteer, entries=replace_entries(gazetteer.entries, changes))
    # Most projects hide nothing, and then need no second set of name tables.
    return gazetteer if restricted_gazetteer == gazetteer else restricted_gazetteer


def _restrict_entry(entry: Entry, hidden: frozenset[str]) -> Entry:
    links = tuple(link for link in entry.links if link.person not in hidden)
    return replace(entry, aliases=(entry.aliases[0], *entry.public_aliases), links=links)
