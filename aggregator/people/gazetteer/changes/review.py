"""A user's decision about a newcomer (a name that stories use and the gazetteer lacks)."""

from dataclasses import dataclass
from typing import Literal

from aggregator.people.gazetteer.changes.operations import Add, AddAlias, Operation, Reject, Retire
from aggregator.people.gazetteer.changes.record import JournalContents, JournalEntry
from aggregator.people.gazetteer.notation import slug
from aggregator.people.spelling.fold import key

Verdict = Literal["person", "alias", "nobody"]


@dataclass(frozen=True, slots=True)
class Review:
    """name: as printed in stories. of: for the verdict "alias", the id of the person; otherwise empty."""

    name: str
    verdict: Verdict
    of: str = ""

    @property
    def operation(self) -> Operation:
        """The journal operation that carries out the decision."""
        if self.verdict == "alias":
            return AddAlias(self.of, self.name)
        if self.verdict == "nobody":
            return Reject(self.name)
        return Add(self.name)

    def find_in_journal(self, journal: JournalContents) -> JournalEntry | None:
        """Return the journal's latest entry about this name if it made the same decision, or else None."""
        for entry in reversed(journal.active_entries):
            if isinstance(entry.operation, Retire) and entry.operation.person == slug(self.name):
                return None
            earlier = _to_review(entry.operation)
            if earlier is not None and key(earlier.name) == key(self.name):
                is_same = (earlier.verdict, earlier.of) == (self.verdict, self.of)
                return entry if is_same else None
        return None


def _to_review(operation: Operation) -> Review | None:
    match operation:
        case Add(name):
            return Review(name.partition("{")[0], "person")
        case AddAlias(person, alias):
            return Review(alias.partition("{")[0], "alias", person)
        case Reject(name):
            return Review(name, "nobody")
    return None
