"""The journal of a user's changes to the gazetteer. Each change is validated before it is written, and can be undone.

journal = Journal(config.people_file)
journal.write(Add("Mara Quill", occupations=("singer",)), "three stories from two outlets")
journal.write(AddAlias("mara-quill", "Mara {music}"))
journal.write(Reject("Beacon Hill"))
"""

from collections.abc import Callable, Sequence
from datetime import date, datetime
from pathlib import Path

from aggregator.errors import BadGazetteer, BadInput
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.changes import record
from aggregator.people.gazetteer.changes.operations import Operation, Undo
from aggregator.people.gazetteer.changes.record import JournalContents, JournalEntry
from aggregator.people.gazetteer.check import find_problems, find_roster_problems
from aggregator.people.gazetteer.gazetteer import Gazetteer


class ChangeRefused(BadGazetteer):
    """An operation cannot be applied, or would make the gazetteer inconsistent."""


class Journal:
    """The journal of a people file. Several processes can use it at once, because writers take a lock."""

    def __init__(
        self,
        people_file: Path,
        folder: Path | None = None,
        *,
        load: Callable[[Path, Path | None], Gazetteer] = loading.load,
    ) -> None:
        """Create the journal for a people file.

        people_file: the PEOPLE_FILE setting; the file need not exist. folder: replaces the shipped data files.
        load: loads the current people for a change to a roster. `people.load` is faster, because it has a cache.
        """
        self._people_file = people_file
        self._folder = folder
        self._load = load

    @property
    def path(self) -> Path:
        """The journal's file, which may not exist yet."""
        return record.journal_path(self._people_file)

    def read(self) -> JournalContents:
        """Read the journal's contents. Raises BadInput if the file cannot be read at all."""
        return record.read(self.path)

    def write(self, operation: Operation, reason: str = "", at: datetime | None = None) -> JournalEntry:
        """Validate the operation and append it. at: defaults to now.

        Raises ChangeRefused, without writing, if it is invalid. Raises BadGazetteer or BadInput if a file is unusable.
        """
        (entry,) = self.write_all([operation], reason, at)
        return entry

    def write_all(
        self, operations: Sequence[Operation], reason: str = "", at: datetime | None = None
    ) -> tuple[JournalEntry, ...]:
        """Validate several operations together, and append all of them or none. The errors are those of `write`."""
        with record.open_for_change(self._people_file):
            return self._append(self.read(), operations, reason, at)

    def undo_all(self, numbers: Sequence[int], reason: str = "") -> None:
        """Cancel all of these entries or none. Those that are undone already are skipped. Raises as `undo` does."""
        with record.open_for_change(self._people_file):
            contents = self.read()
            undone = contents.undone
            targets = [_find_entry(contents, number) for number in reversed(numbers) if number not in undone]
            if targets:
                self._append(contents, [Undo(target.number) for target in targets], reason, None)

    def undo(
        self, number: int | None = None, reason: str = "", at: datetime | None = None
    ) -> tuple[JournalEntry, JournalEntry]:
        """Cancel an entry, by default the last active one. Returns the new entry and the cancelled one.

        Raises BadInput if there is no such entry, and ChangeRefused if a later entry depends on it.
        """
        with record.open_for_change(self._people_file):
            contents = self.read()
            if number is None:
                if not contents.active_entries:
                    raise BadInput("There is nothing to undo. See `aggregator people log`")
                number = contents.active_entries[-1].number
            target = _find_entry(contents, number)
            if number in contents.undone:
                raise BadInput(f"Journal entry {number} is already undone. See `aggregator people log`")
            (entry,) = self._append(contents, [Undo(number)], reason, at)
            return entry, target

    def _append(
        self, contents: JournalContents, operations: Sequence[Operation], reason: str, at: datetime | None
    ) -> tuple[JournalEntry, ...]:
        changed = JournalContents(contents.entries)
        for operation in operations:
            changed = JournalContents((*changed.entries, changed.create_entry(operation, reason, at)))
        entries = changed.entries[len(contents.entries) :]
        self._validate(contents, entries)
        record.append_entry(self.path, *entries)
        return entries

    def _validate(self, contents: JournalContents, entries: Sequence[JournalEntry]) -> None:
        """Raise ChangeRefused if an entry cannot be applied, or adds a problem that `people check` would report."""
        changed = JournalContents((*contents.entries, *entries))
        if changed.people_entries == contents.people_entries:
            new_problems = self._find_new_roster_problems(changed)
        else:
            new_problems = self._find_new_problems(contents, changed, entries[0].at.date())
        if new_problems:
            raise ChangeRefused(_describe_refusal(entries, new_problems[0]))

    def _find_new_roster_problems(self, changed: JournalContents) -> list[str]:
        """Return the problems with rosters that the changed journal has and the current one does not.

        The people stay as they are, so they need no check.
        """
        before = self._load(self._people_file, self._folder)
        after = before.with_rosters(loading.build_rosters(changed.active_entries))
        return sorted(set(find_roster_problems(after)) - set(find_roster_problems(before)))

    def _find_new_problems(self, contents: JournalContents, changed: JournalContents, today: date) -> list[str]:
        after = self._build_gazetteer(changed)
        problems_after = find_problems(after, today)
        if not problems_after:
            return []
        before = self._build_gazetteer(contents)
        new_faults = [problem for problem in after.faults if problem not in before.faults]
        return new_faults or sorted(set(problems_after) - set(find_problems(before, today)))

    def _build_gazetteer(self, contents: JournalContents) -> Gazetteer:
        draft = loading.load_draft(self._people_file, self._folder)
        return draft.build(loading.apply_journal(draft, contents.active_entries))


def _find_entry(contents: JournalContents, number: int) -> JournalEntry:
    """Return the entry with this number. Raises BadInput."""
    for entry in contents.entries:
        if entry.number == number:
            return entry
    raise BadInput(f"Journal entry {number} does not exist. See `aggregator people log`")


def _describe_refusal(entries: Sequence[JournalEntry], problem: str) -> str:
    """Say why new entries were refused, without their numbers, which the journal doesn't have."""
    for entry in entries:
        description = entry.operation.describe()
        source = f"journal entry {entry.number} ({description}): "
        if len(entries) == 1 or problem.startswith(source):
            others = "" if len(entries) == 1 else ", and so were the others"
            return f'The change "{description}" was refused{others}: {problem.removeprefix(source)}'
    return f"All {len(entries)} changes were refused: {problem}"
