"""Makes the rows of an imported file the members of a roster."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import islice

from aggregator.errors import BadInput
from aggregator.people.gazetteer.changes.draft import GazetteerDraft
from aggregator.people.gazetteer.changes.roster_plan import RosterEditor, RosterPlan
from aggregator.people.gazetteer.entry import MAX_ROSTER_MEMBERS
from aggregator.people.gazetteer.imports.foreign import InvalidRow, PersonRow, Row
from aggregator.people.gazetteer.imports.importing import find_listed_id
from aggregator.people.gazetteer.imports.lookup import PeopleLookup
from aggregator.people.spelling.fold import key

MAX_ROWS = 10 * MAX_ROSTER_MEMBERS  # a member may have several rows


@dataclass(frozen=True, slots=True)
class RosterImport:
    """What an import does to a roster.

    names: by id, as the file writes them. unplaced: the rows that stand for nobody, by name or else by number.
    """

    plan: RosterPlan
    names: dict[str, str]
    unplaced: tuple[str, ...]


class RosterRows:
    """The rows of a file that is imported as a roster."""

    def __init__(self, name: str, rows: Iterable[Row], draft: GazetteerDraft) -> None:
        """Read the rows. Raises BadInput if there are none, or far too many."""
        self.rows: Sequence[Row] = list(islice(rows, MAX_ROWS + 1))
        if not self.rows:
            raise BadInput(f"the file has no rows, so the roster {name!r} was not changed; add a row for each member")
        if len(self.rows) > MAX_ROWS:
            raise BadInput(
                f"the file has more than {MAX_ROWS:,} rows, and a roster has up to {MAX_ROSTER_MEMBERS} members, so "
                "nothing was changed. Import it without --roster"
            )
        self._editor = RosterEditor.open(name, draft.rosters, draft.merged)
        self._group_ids = {key(alias.text): group.id for group in draft.groups for alias in group.aliases}

    def list_people_rows(self, lookup: PeopleLookup) -> list[Row]:
        """Return the rows without those of groups, which an import would report as skipped."""
        return [row for row in self.rows if isinstance(row, InvalidRow) or not self._find_group_id(row, lookup)]

    def place(self, lookup: PeopleLookup) -> RosterImport:
        """Plan the change. lookup: has the file's new people. Raises BadInput if the roster would be too large."""
        names: dict[str, str] = {}
        unplaced = []
        for row in self.rows:
            if isinstance(row, InvalidRow):
                unplaced.append(f"line {row.line}" if row.line else f"row {row.row}")
            elif member_id := self._find_group_id(row, lookup) or find_listed_id(row, lookup):
                names.setdefault(member_id, row.name)
            else:
                unplaced.append(row.name)
        # A row that stands for nobody may be meant for any member, so nobody leaves then.
        leaving = set() if unplaced else set(self._editor.member_ids).difference(names)
        return RosterImport(self._editor.plan(names, leaving), names, tuple(unplaced))

    def _find_group_id(self, row: PersonRow, lookup: PeopleLookup) -> str | None:
        """Return the id of the group with the row's name, unless the row fits a person who has that name too."""
        group_id = self._group_ids.get(key(row.name))
        if group_id is None or find_listed_id(row, lookup):
            return None
        return self._editor.merged.get(group_id, group_id)
