"""Takes the operator's own names out of a gazetteer, so that no search or suggestion can reveal them to visitors."""

from dataclasses import replace

from aggregator.people.gazetteer.entry import FROM_USER, Entry, Group
from aggregator.people.gazetteer.gazetteer import Gazetteer
from aggregator.people.gazetteer.rows import iter_edited, replace_entries


def list_own_ids(gazetteer: Gazetteer) -> frozenset[str]:
    """Return the ids of the people whom only the operator has listed, and of the members of the operator's groups."""
    entries = (*iter_edited(gazetteer.entries), *gazetteer.retired.values())
    people = (entry.person.id for entry in entries if entry.origin == FROM_USER)
    members = (member for group in gazetteer.groups if group.origin == FROM_USER for member in group.members)
    return frozenset((*people, *members))


def restrict_for_visitors(gazetteer: Gazetteer, without_stories: frozenset[str]) -> Gazetteer:
    """Return the gazetteer without the operator's aliases and couples, and without their people who have no story.

    without_stories: those of `list_own_ids` that no story is tagged with.
    The facts stay, because they rank stories and protect minors; `get_public_facts` chooses those to show.
    `Person.aliases` stay too, because a headline that prints one must still be found for the person's page.
    """
    hidden = frozenset(id for id in without_stories if _is_own(gazetteer, id))
    changes: dict[str, Entry | None] = {}
    relatives = (gazetteer.entries[other] for id in hidden for other in gazetteer.linked(id))
    for entry in (*iter_edited(gazetteer.entries), *relatives):
        restricted = _restrict_entry(entry, hidden)
        if restricted != entry:
            changes[entry.person.id] = restricted
    changes |= dict.fromkeys(hidden)

    groups = (group for group in gazetteer.groups if _is_shown(group, gazetteer, without_stories))
    couples = (couple for couple in gazetteer.couples if couple.origin != FROM_USER)
    restricted_gazetteer = replace(
        gazetteer,
        couples=tuple(couple for couple in couples if hidden.isdisjoint(couple.people)),
        groups=tuple(_restrict_group(group, hidden) for group in groups),
        retired={id: _restrict_entry(entry, hidden) for id, entry in gazetteer.retired.items() if id not in hidden},
        merged={old_id: id for old_id, id in gazetteer.merged.items() if id not in hidden},
        met=frozenset(pair for pair in gazetteer.met if hidden.isdisjoint(pair)),
    )
    if changes:
        return replace(restricted_gazetteer, entries=replace_entries(gazetteer.entries, changes))
    # Most projects hide nothing, and then need no second set of name tables.
    return gazetteer if restricted_gazetteer == gazetteer else restricted_gazetteer


def _is_own(gazetteer: Gazetteer, id: str) -> bool:
    entry = gazetteer.entries.get(id) or gazetteer.retired[id]
    return entry.origin == FROM_USER


def _restrict_entry(entry: Entry, hidden: frozenset[str]) -> Entry:
    links = tuple(link for link in entry.links if link.person not in hidden)
    return replace(entry, aliases=(entry.aliases[0], *entry.public_aliases), links=links)


def _is_shown(group: Group, gazetteer: Gazetteer, without_stories: frozenset[str]) -> bool:
    """The page of a group has the stories of its members, and of its own entry if it has one."""
    ids = (*group.members, group.id) if group.id in gazetteer.entries else group.members
    return group.origin != FROM_USER or not without_stories.issuperset(ids)


def _restrict_group(group: Group, hidden: frozenset[str]) -> Group:
    aliases = group.aliases[:1] if group.origin == FROM_USER else group.aliases
    return replace(group, aliases=aliases, members=tuple(id for id in group.members if id not in hidden))
