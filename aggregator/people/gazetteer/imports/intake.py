"""Runs an import: reads the file, saves the new data next to the journal, and adds a journal entry."""

from collections.abc import Callable, Iterable
from datetime import datetime
from pathlib import Path

from aggregator.errors import BadInput
from aggregator.model import to_dict
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.changes import record
from aggregator.people.gazetteer.changes.imported import ImportedPerson, imports_directory
from aggregator.people.gazetteer.changes.operations import Import
from aggregator.people.gazetteer.changes.record import JournalEntry
from aggregator.people.gazetteer.imports.foreign import read_rows
from aggregator.people.gazetteer.imports.importing import ImportReport, plan_import
from aggregator.people.gazetteer.imports.lookup import PeopleLookup
from aggregator.people.gazetteer.notation import slug
from aggregator.text import jsonlines
from aggregator.text.files import replace_file

DEFAULT_MIN_SITELINKS = 20  # about 60,000 entertainers and athletes have this many Wikipedia articles


def import_people(
    people_file: Path,
    path: Path,
    *,
    min_sitelinks: int = DEFAULT_MIN_SITELINKS,
    reason: str = "",
    at: datetime | None = None,
    preview: Callable[[ImportedPerson], None] | None = None,
) -> tuple[ImportReport, JournalEntry | None]:
    """Import the file at *path* in constant memory. Raises BadInput or BadGazetteer.

    min_sitelinks: the number of Wikipedias that must have an article about a new person.
    preview: for a dry run. It is called with each change, and nothing is written.
    Returns the report and the journal entry, which is None if nothing was written.
    """
    report = ImportReport()
    with record.open_for_change(people_file) as journal_path:
        journal = record.read(journal_path)
        draft = loading.load_draft(people_file)
        loading.apply_journal(draft, journal.active_entries)
        with PeopleLookup(draft) as lookup:
            del draft  # frees the memory; the lookup has a copy on disk
            people = plan_import(read_rows(path, report.notes.append), lookup, report, min_sitelinks)
            if preview is not None:
                for person in people:
                    preview(person)
                return report, None
            file_name = f"{slug(path.stem)[:60] or 'import'}-{journal.next_number:04}.jsonl"
            _write_people(imports_directory(people_file) / file_name, people)
        if not (report.added or report.enriched):
            return report, None
        entry = journal.create_entry(Import(file_name, path.name, report.added, report.enriched), reason, at)
        record.append_entry(journal_path, entry)
    return report, entry


def _write_people(path: Path, people: Iterable[ImportedPerson]) -> None:
    """Write the file atomically. No file is created if there are no people."""
    lines = (f"{jsonlines.dump(to_dict(person))}\n" for person in people)
    temporary = path.with_suffix(".part")
    try:
        first_line = next(lines, None)
        if first_line is None:
            return
        with replace_file(path, temporary=temporary), temporary.open("w", encoding="utf-8", errors="replace") as file:
            file.write(first_line)
            file.writelines(lines)
    except OSError as error:
        raise BadInput(
            f"Could not write {str(path)!r}: {error.strerror}. Check the free disk space and the permissions"
        ) from error
