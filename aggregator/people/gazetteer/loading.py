"""The gazetteer of all that there is: the shipped files, a user's own people, and what the journal changed."""

import logging
from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from aggregator.errors import BadGazetteer
from aggregator.people.gazetteer import own as own_file
from aggregator.people.gazetteer import table
from aggregator.people.gazetteer.changes import imported, record
from aggregator.people.gazetteer.changes.operations import Add
from aggregator.people.gazetteer.changes.record import Done
from aggregator.people.gazetteer.changes.roll import Roll, joined, with_aliases
from aggregator.people.gazetteer.contradictions import contradictions, double_ids
from aggregator.people.gazetteer.entry import Couple, Entry, Group
from aggregator.people.gazetteer.gazetteer import Gazetteer, by_id
from aggregator.people.gazetteer.rows import Rows
from aggregator.people.spelling.fold import key

log = logging.getLogger(__name__)
DATA = Path(__file__).parent.parent / "data"
_NOT_PEOPLE = ("couples.csv", "groups.csv", "not_people.csv")


def load(own: Path | None = None, folder: Path | None = None) -> Gazetteer:
    """The shipped gazetteer, with the user's file *own* and the journal beside it, where they exist.

    What the journal has and cannot be done, for a line is torn or a newer release contradicts it, is left out and told.
    Raises BadGazetteer if a file cannot be read or contradicts another. With nothing of a user's own there is nothing
    to check: `refused` is asked about the shipped files before they are shipped.
    """
    if folder is None and not (own is not None and has_more(own)):
        return shipped(DATA)
    return _changed(files(own, folder), own)


def _changed(base: Roll, own: Path | None) -> Gazetteer:
    """The gazetteer of these people, after the changes in the journal."""
    found = record.read(record.path_of(own)) if own is not None else record.Record()
    faults = (*base.left_out, *found.unreadable, *apply(base, found.valid))
    for fault in faults:
        log.warning("left out of the gazetteer: %s", fault)
    return base.gazetteer(faults)


def state(own: Path | None = None) -> Hashable:
    """Another one when `load` would find something else."""
    paths = (own, record.path_of(own)) if own is not None else ()
    found = (path.stat() for path in paths if path.exists())
    return DATA, *((status.st_mtime_ns, status.st_size) for status in found)


@cache
def shipped(folder: Path) -> Gazetteer:
    """The gazetteer of shipped files, its people made when asked for. Raises BadGazetteer if a file cannot be read."""
    return Gazetteer(Rows(_fields(folder)), *_others(folder))


def has_more(own: Path) -> bool:
    """Whether anybody is in a user's file, or the journal beside it has begun. Raises BadGazetteer."""
    return record.path_of(own).exists() or (own.exists() and own_file.has_tables(own))


def files(own: Path | None, folder: Path | None = None) -> Roll:
    """What the shipped files and the user's file say, before any operation. Raises BadGazetteer."""
    read = _Files.read(own, folder)
    for fault in double_ids(read.entries):
        raise BadGazetteer(fault)
    return read.roll(own)


def refused(own: Path | None, folder: Path | None = None) -> tuple[str, ...]:
    """All for which `load` refuses the files, a sentence each. Raises BadGazetteer if one cannot be read."""
    return _Files.read(own, folder or DATA).refused()  # `shipped` has the first of each id only


def examined(own: Path | None) -> tuple[tuple[str, ...], Gazetteer]:
    """All that is to be mended if `load` refuses the files; else nothing, and what `load` finds."""
    read = _Files.read(own, DATA)
    if found := read.refused():
        return (*read.left_out, *found), Gazetteer()
    return (), _changed(read.roll(own), own)


@dataclass(frozen=True, slots=True)
class _Files:
    """What is written in the files, the shipped ones first.

    merged: ids of the user's people who are shipped under another id, with that id. left_out: as in `Roll`.
    """

    entries: tuple[Entry, ...]
    couples: tuple[Couple, ...]
    phrases: tuple[str, ...]
    groups: tuple[Group, ...]
    merged: Mapping[str, str]
    left_out: tuple[str, ...]

    @classmethod
    def read(cls, own: Path | None, folder: Path | None) -> "_Files":
        """Raises BadGazetteer at the first row that cannot be read."""
        people = [*(table.people(*_fields(folder)) if folder else shipped(DATA).entries.values())]
        couples, phrases, groups = _others(folder or DATA)
        merged: dict[str, str] = {}
        left_out: list[str] = []
        if own is not None and own.exists():
            own_people, own_couples, own_groups = own_file.read(own)
            people = _together(people, own_people, merged, left_out)
            couples = (*couples, *own_couples)
            ours = {(group.id, key(group.name)) for group in own_groups}
            groups = (*(group for group in groups if (group.id, key(group.name)) not in ours), *own_groups)
        return cls(tuple(people), couples, phrases, groups, merged, tuple(left_out))

    def refused(self) -> tuple[str, ...]:
        """All that makes them unusable, a sentence each."""
        entries, couples, groups = self.roll(None).parts()
        return (*double_ids(self.entries), *contradictions(by_id(entries), couples, groups))

    def roll(self, own: Path | None) -> Roll:
        """The same, to be changed. own: the file beside which imports lie."""
        imports = imported.folder_of(own) if own is not None else Path()
        roll = Roll(by_id(self.entries), self.couples, self.phrases, self.groups, imports, self.left_out)
        roll.merged.update(self.merged)
        return roll


def _together(
    shipped: Sequence[Entry], own: Iterable[Entry], merged: dict[str, str], left_out: list[str]
) -> list[Entry]:
    """The shipped people, then the user's.

    A later release may ship whom the user had added, or give one of their names to somebody else. So two entries of one
    name are one person, under the shipped id. A further name stays with the user's person if it is a further name of
    the shipped one, too; else it is left out. merged, left_out: get what `_Files` has under these names.
    """
    known, own = by_id(shipped), [*own]
    said = {key(alias.text) for entry in own for alias in entry.aliases if not alias.needs}
    names = ((key(entry.person.name), entry.person.id) for entry in shipped if not entry.aliases[0].needs)
    called = {name: slug for name, slug in names if name in said}
    ours: dict[str, Entry] = {}
    others: list[Entry] = []
    for entry in own:
        slug, there = entry.person.id, _shipped_as(entry, known, called)
        free = _without(entry, {alias for alias, holder in called.items() if holder not in (slug, there)})
        left_out += (
            f"{entry.source}: {alias.text!r} of {entry.person.name!r} is the name of a shipped person; "
            "remove it, or mark it with {topic}"
            for alias in entry.aliases
            if alias not in free.aliases
        )
        if there and there not in ours:
            ours[there] = joined(known[there], free)
            if there != slug:
                merged[slug] = there
        else:
            others.append(free)
    taken = {key(alias.text) for entry in (*ours.values(), *others) for alias in entry.aliases if not alias.needs}
    return [*(ours.get(entry.person.id) or _without(entry, taken) for entry in shipped), *others]


def _shipped_as(entry: Entry, known: Mapping[str, Entry], called: Mapping[str, str]) -> str:
    """The id under which a user's person is shipped; empty if they are not.

    known: the shipped people by id. called: their ids by name, of those whose name alone means them.
    """
    slug, name = entry.person.id, key(entry.person.name)
    if slug in known:
        return slug if key(known[slug].person.name) == name else ""
    return "" if entry.aliases[0].needs else called.get(name, "")


def _without(entry: Entry, taken: Collection[str]) -> Entry:
    """The entry without those of its further names that somebody else has."""
    further = entry.aliases[1:]
    left = tuple(alias for alias in further if alias.needs or key(alias.text) not in taken)
    return entry if len(left) == len(further) else with_aliases(entry, (entry.aliases[0], *left))


def _fields(folder: Path) -> list[Path]:
    return [path for path in sorted(folder.glob("*.csv")) if path.name not in _NOT_PEOPLE]


def _others(folder: Path) -> tuple[tuple[Couple, ...], tuple[str, ...], tuple[Group, ...]]:
    couples, groups = table.couples(folder / "couples.csv"), table.groups(folder / "groups.csv")
    return tuple(couples), table.phrases(folder / "not_people.csv"), tuple(groups)


def apply(roll: Roll, operations: Iterable[Done]) -> tuple[str, ...]:
    """Change the roll; a sentence for each operation that could not be done."""
    faults: list[str] = []
    for one in operations:
        source = f"journal {one.number} of {one.at:%Y-%m-%d}"
        try:
            one.operation.apply(roll, source)
        except BadGazetteer as error:
            faults.append(f"journal {one.number} ({one.operation.told()}): {error}")
            if isinstance(one.operation, Add):
                with suppress(BadGazetteer):
                    roll.shipped_since(one.operation.entry(source))
    return tuple(faults)
