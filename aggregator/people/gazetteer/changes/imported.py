"""Reads the result of an import: a JSON Lines file with one person per line, which a journal entry refers to."""

from dataclasses import dataclass, replace
from pathlib import Path

from aggregator.errors import BadGazetteer
from aggregator.people.gazetteer.changes.location import locate
from aggregator.people.gazetteer.entry import Alias, Entry
from aggregator.people.gazetteer.notation import parse_alias
from aggregator.serialization import from_dict
from aggregator.utils import jsonlines


@dataclass(frozen=True, slots=True)
class ImportedPerson:
    """A new person, or the data that an existing person was missing.

    row: the row number in the imported file. aliases: written as `NAME` or `NAME {topic}`.
    """

    id: str
    row: int
    is_new: bool
    name: str
    aliases: tuple[str, ...] = ()
    occupations: tuple[str, ...] = ()
    born: int | None = None
    qid: str | None = None

    def parse_aliases(self, source: str) -> tuple[Alias, ...]:
        """Parse the person's aliases, and mark each with its source. Raises BadGazetteer."""
        return tuple(replace(parse_alias(text, source), source=source) for text in self.aliases)

    def to_entry(self, source: str) -> Entry:
        """Build the gazetteer entry for a new person. Raises BadGazetteer."""
        return Entry.of(
            self.id,
            self.name,
            tuple(parse_alias(text, source) for text in self.aliases),
            occupations=self.occupations,
            born=self.born,
            qid=self.qid,
            source=source,
        )


def imports_directory(people_file: Path) -> Path:
    """Return the path of `people.imports/`, which is next to the journal."""
    return locate(people_file, ".imports")


def read(path: Path) -> tuple[ImportedPerson, ...]:
    """Read the people in an import's JSON Lines file. Raises BadGazetteer if the file or a line cannot be read."""
    try:
        with path.open("rb") as file:
            return tuple(_parse_line(line, path) for line in jsonlines.load(file))
    except OSError as error:
        raise BadGazetteer(
            f"Could not read {str(path)!r}: {error.strerror}. Restore the file, or undo the import"
        ) from error


def _parse_line(line: jsonlines.Line, path: Path) -> ImportedPerson:
    try:
        return from_dict(ImportedPerson, line.fields or {})
    except ValueError:
        problem = line.error or f"line {line.number} is not a valid person"
        raise BadGazetteer(f"{str(path)!r}: {problem}. Fix or remove the line, or undo the import") from None
