"""Finds the conflicts that make a gazetteer unusable. All of them are listed, so that they can be fixed together."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from aggregator.people.gazetteer.entry import GROUP_KINDS, KINDS, Couple, Entry, Group, Relationship
from aggregator.people.spelling.fold import key


def contradictions(entries: Mapping[str, Entry], couples: Sequence[Couple], groups: Sequence[Group]) -> Iterator[str]:
    """Yield one message for each conflict among the people, couples and groups, such as a shared alias.

    entries: by id.
    """
    yield from _find_shared_aliases(entries)
    yield from _find_invalid_links(entries)
    yield from _find_unknown_members(entries, couples, groups)
    yield from _find_group_conflicts(groups)


def find_duplicate_ids(entries: Iterable[Entry]) -> Iterator[str]:
    """Yield a message for each entry whose id an earlier entry uses."""
    first_by_id: dict[str, Entry] = {}
    for entry in entries:
        person = entry.person
        first = first_by_id.setdefault(person.id, entry)
        if first is entry:
            continue
        if key(person.name) == key(first.person.name):
            advice = (
                "If they are the same person, remove this entry "
                f"and add other names with `aggregator people alias {person.id} NAME`"
            )
        else:
            advice = "Give one of them a different id"
        yield (
            f"{entry.source}: id {person.id!r} of {person.name!r} is already used by "
            f"{first.person.name!r} ({first.source}). {advice}"
        )


def describe_invalid_link(entry: Entry, link: Relationship) -> str:
    """Return the error message for a link with an unknown kind or an unknown person."""
    return (
        f"invalid link {link.kind}:{link.person} of {entry.person.name!r}. "
        f"Use an existing id and one of: {', '.join(KINDS)}"
    )


def _find_shared_aliases(entries: Mapping[str, Entry]) -> Iterator[str]:
    owner_by_name: dict[str, Entry] = {}
    for entry in entries.values():
        for alias in entry.aliases:
            if alias.needs:
                continue
            owner = owner_by_name.setdefault(key(alias.text), entry)
            if owner is not entry:
                yield (
                    f"{entry.source}: alias {alias.text!r} of {entry.person.name!r} also belongs to "
                    f"{owner.person.name!r} ({owner.source}). Remove it, or add a {{topic}} condition"
                )


def _find_invalid_links(entries: Mapping[str, Entry]) -> Iterator[str]:
    for entry in entries.values():
        for link in entry.links:
            if link.kind not in KINDS or link.person not in entries:
                yield f"{entry.source}: {describe_invalid_link(entry, link)}"


def _find_unknown_members(
    entries: Mapping[str, Entry], couples: Sequence[Couple], groups: Sequence[Group]
) -> Iterator[str]:
    memberships = [(couple.source, couple.name, couple.people) for couple in couples]
    memberships += [(group.source, group.name, group.members) for group in groups]
    for source, name, members in memberships:
        for member in members:
            if member not in entries:
                yield f"{source}: {name!r} includes {member!r}, who is not in the gazetteer. Add them, or fix the id"


def _find_group_conflicts(groups: Sequence[Group]) -> Iterator[str]:
    """Yield a message for each group of an unknown kind, and each id or unconditional name that two groups share."""
    owners: dict[tuple[str, str], Group] = {}
    for group in groups:
        if group.kind not in GROUP_KINDS:
            yield f"{group.source}: unknown kind {group.kind!r} of {group.name!r}. Use one of: {', '.join(GROUP_KINDS)}"
        names = [("name", key(alias.text)) for alias in group.aliases if not alias.needs]
        for field, value in [("id", group.id), *names]:
            owner = owners.setdefault((field, value), group)
            if owner is not group:
                yield (
                    f"{group.source}: {field} {value!r} of group {group.name!r} also belongs to {owner.name!r} "
                    f"({owner.source}). Rename one of them, or add a {{topic}} condition to the name"
                )
