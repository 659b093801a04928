"""Runs a sync: fetches people in batches into a progress file, and then records the result as one journal entry."""

import fcntl
import os
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from pathlib import Path
from typing import TextIO

from aggregator.errors import BadGazetteer, BadInput
from aggregator.people.cache import load
from aggregator.people.facts import is_listed
from aggregator.people.gazetteer.changes import record, synced
from aggregator.people.gazetteer.changes.imported import imports_directory
from aggregator.people.gazetteer.changes.operations import Sync
from aggregator.people.gazetteer.changes.record import JournalEntry
from aggregator.people.gazetteer.changes.synced import SyncedPerson
from aggregator.people.gazetteer.entry import BAND
from aggregator.people.gazetteer.gazetteer import Gazetteer
from aggregator.people.wikidata.client import WikidataClient, WikidataUnavailable
from aggregator.people.wikidata.comparing import WikidataComparer
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines
from aggregator.utils.files import save

BATCH_SIZE = 20  # people; an interruption loses no more
FRESH_FOR = timedelta(days=7)
HISTORY = timedelta(days=90)  # of syncs that are read to see who has waited longest


@dataclass(frozen=True, slots=True)
class SyncReport:
    """people: those checked, including by an interrupted sync before. entry: None if nothing was recorded.

    fresh: checked in the last week. skipped: bands, and people who cannot or should not be searched for.
    waiting: left for the next run by the limit.
    """

    people: tuple[SyncedPerson, ...]
    fresh: int
    skipped: int
    waiting: int
    entry: JournalEntry | None

    @property
    def unidentified(self) -> list[str]:
        """The ids of the people whose item was not found."""
        return [person.id for person in self.people if person.outcome == "unidentified"]

    def describe(self) -> str:
        """Return the counts of the sync in one line."""
        outcomes = [person.outcome for person in self.people]
        counts = {
            "changed": outcomes.count("changed"),
            "not identified": len(self.unidentified),
            "checked in the last week": self.fresh,
            "skipped (bands, private, or known only by name)": self.skipped,
            "left for the next run": self.waiting,
        }
        return ", ".join((f"{len(outcomes)} checked", *(f"{count} {what}" for what, count in counts.items() if count)))


def sync_people(
    people_file: Path,
    slugs: Iterable[str],
    client: WikidataClient,
    now: datetime,
    *,
    limit: int | None = None,
    force: bool = False,
    dry_run: bool = False,
    reason: str = "",
    on_progress: Callable[[int, int], None] = lambda done, total: None,
    should_stop: Callable[[], bool] = lambda: False,
) -> SyncReport:
    """Update the people with these ids, the most important first. Raises WikidataUnavailable, BadInput or BadGazetteer.

    force: also check those who were checked in the last week. dry_run: fetch, but leave the result to the next sync.
    on_progress: is called after each batch, with the number of people fetched and to be fetched.
    should_stop: is asked after each batch whether to record the result now, and leave the others to the next sync.
    """
    today = now.date()
    with record.open_for_change(people_file) as journal_path:
        progress_path = journal_path.with_suffix(".sync")
    with _open_progress(progress_path) as progress:
        gazetteer = load(people_file)
        wanted = list(dict.fromkeys(gazetteer.merged.get(slug, slug) for slug in slugs))
        possible = [slug for slug in wanted if _can_sync(gazetteer, slug, today)]
        last_checks = {} if force else _find_last_checks(people_file, now)
        due = [slug for slug in possible if today - last_checks.get(slug, date.min) >= FRESH_FOR]
        fetched = _read_progress(progress_path, today)
        unfetched = sorted(
            (slug for slug in due if slug not in fetched), key=lambda slug: last_checks.get(slug, date.min)
        )
        selected = unfetched[:limit]
        done = 0
        for done in _fetch(gazetteer, selected, client, today, progress):
            on_progress(done, len(selected))
            if should_stop():
                break
        people = tuple(_read_progress(progress_path, today).values())
        entry = _record(people_file, people, reason, now) if people and not dry_run else None
        if not dry_run:
            progress_path.unlink()
    return SyncReport(people, len(possible) - len(due), len(wanted) - len(possible), len(unfetched) - done, entry)


def _can_sync(gazetteer: Gazetteer, slug: str, today: date) -> bool:
    """Return whether this person can be looked up on Wikidata, by a known item or by searching for the name.

    A search needs a year or a relative to compare, and never sends the name of a minor or a private person.
    """
    entry = gazetteer.entries.get(slug)
    if entry is None or BAND in entry.person.occupations:
        return False
    if entry.person.qid:
        return True
    if "qid" in entry.origins:  # the user says that there is no item
        return False
    return bool(entry.person.born or gazetteer.linked(slug)) and is_listed(gazetteer, slug, today)


def _fetch(
    gazetteer: Gazetteer, slugs: Sequence[str], client: WikidataClient, today: date, progress: TextIO
) -> Iterator[int]:
    """Append each batch to the progress file, and yield the number of people so far."""
    if not slugs:
        return
    comparer = WikidataComparer(gazetteer, client, today)
    for start in range(0, len(slugs), BATCH_SIZE):
        try:
            people = comparer.compare(slugs[start : start + BATCH_SIZE])
        except WikidataUnavailable as error:
            raise WikidataUnavailable(
                f"{error}. Nothing was changed. Run the sync again later; it continues where it stopped"
            ) from error
        progress.write("\n")  # a crash may have left the last line incomplete
        progress.writelines(map(_format_line, people))
        progress.flush()
        yield start + len(people)


def _read_progress(path: Path, today: date) -> dict[str, SyncedPerson]:
    return {person.id: person for person in synced.read(path, skip_damaged=True) if today - person.day < FRESH_FOR}


def _find_last_checks(people_file: Path, now: datetime) -> dict[str, date]:
    """Return the day on which each person was last checked by a recent sync that has not been undone, by id."""
    days = {}
    for entry in record.read(record.journal_path(people_file)).active_entries:
        if isinstance(entry.operation, Sync) and now - entry.at < HISTORY:
            with suppress(BadGazetteer):  # loading the gazetteer has reported it
                days.update({person.id: person.day for person in entry.operation.read(imports_directory(people_file))})
    return days


def _record(people_file: Path, people: Sequence[SyncedPerson], reason: str, now: datetime) -> JournalEntry:
    with record.open_for_change(people_file) as journal_path:
        journal = record.read(journal_path)
        file_name = f"wikidata-{journal.next_number:04}.jsonl"
        imports_directory(people_file).mkdir(exist_ok=True)
        save(imports_directory(people_file) / file_name, map(_format_line, people))
        changed = sum(person.outcome == "changed" for person in people)
        entry = journal.create_entry(Sync(file_name, len(people), changed), reason, now)
        record.append_entry(journal_path, entry)
    return entry


def _format_line(person: SyncedPerson) -> str:
    return f"{jsonlines.dump({field: value for field, value in to_dict(person).items() if value})}\n"


@contextmanager
def _open_progress(path: Path) -> Iterator[TextIO]:
    """Open the progress file for appending, with a lock. Raises BadInput if that or any later write fails."""
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        with path.open("a", encoding="utf-8", errors="replace") as file:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            if not os.fstat(file.fileno()).st_nlink:  # another sync has just finished, and deleted it
                raise BlockingIOError
            yield file
    except BlockingIOError:
        raise BadInput("Another sync with Wikidata is running. Wait for it to finish") from None
    except OSError as error:
        raise BadInput(
            f"Could not write {str(error.filename or path)!r}: {error.strerror}. "
            "Check the free disk space and the permissions"
        ) from error
