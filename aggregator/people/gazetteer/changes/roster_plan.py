"""Works out who joins and who leaves a roster, alike for an import and for `aggregator people roster`."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

from aggregator.errors import BadInput
from aggregator.people.gazetteer.changes.operations import ChangeRoster
from aggregator.people.gazetteer.entry import MAX_ROSTER_MEMBERS, Roster
from aggregator.people.spelling.fold import key


@dataclass(frozen=True, slots=True)
class RosterPlan:
    """A change to a roster that is not written yet.

    operation: None if nothing changes. joined, left: the current ids. size: the number of members afterwards.
    """

    name: str
    operation: ChangeRoster | None
    joined: tuple[str, ...]
    left: tuple[str, ...]
    size: int


@dataclass(frozen=True, slots=True)
class RosterEditor:
    """Plans the changes to one roster. merged: the current id for each old one."""

    roster: Roster
    merged: Mapping[str, str]

    @classmethod
    def open(cls, name: str, rosters: Mapping[str, Roster], merged: Mapping[str, str]) -> RosterEditor:
        """Return the editor of the roster with this name, which need not exist yet."""
        return cls(rosters.get(key(name), Roster(name)), merged)

    @property
    def member_ids(self) -> tuple[str, ...]:
        """The current ids of the members, each once."""
        return tuple(dict.fromkeys(self.merged.get(id, id) for id in self.roster.members))

    def plan(self, joining: Iterable[str], leaving: Collection[str]) -> RosterPlan:
        """Return the change for these current ids. Raises BadInput if the roster would be too large."""
        name, member_ids = self.roster.name, self.member_ids
        joined = tuple(id for id in dict.fromkeys(joining) if id not in member_ids)
        left = tuple(id for id in member_ids if id in leaving)
        size = len(member_ids) + len(joined) - len(left)
        if joined and size > MAX_ROSTER_MEMBERS:
            raise BadInput(
                f"the roster {name!r} would have {size:,} members, and the limit is {MAX_ROSTER_MEMBERS}, so nothing "
                "was changed. Divide them among several rosters"
            )
        # A member whose entries were merged may have joined under several ids.
        stored_left = tuple(id for id in self.roster.members if self.merged.get(id, id) in left)
        operation = ChangeRoster(name, joined, stored_left) if joined or left else None
        return RosterPlan(name, operation, joined, left, size)
