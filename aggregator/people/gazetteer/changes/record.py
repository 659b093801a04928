"""Reads and writes the journal file: append-only JSON Lines, one operation per line."""

import errno
import fcntl
import json
import os
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from aggregator.config.permissions import protect_journal
from aggregator.errors import BadInput
from aggregator.people.gazetteer.changes import location
from aggregator.people.gazetteer.changes.operations import KINDS, ChangeRoster, Operation, Undo
from aggregator.serialization import from_dict, to_dict
from aggregator.utils import jsonlines
from aggregator.utils.file_locks import lock_across_machines
from aggregator.utils.files import flush_to_disk, make_folder

MAX_REASON_CHARS = 1000
MAX_ERROR_CHARS = 200


@dataclass(frozen=True, slots=True)
class JournalEntry:
    """One line of the journal. number: counts from 1 and is never reused. reason: the user's comment, or empty."""

    number: int
    at: datetime
    operation: Operation
    reason: str = ""

    @property
    def fields(self) -> dict[str, Any]:
        """The JSON object that is stored in the file."""
        return {
            "number": self.number,
            "at": f"{self.at:%Y-%m-%dT%H:%M:%SZ}",
            "do": next(name for name, kind in KINDS.items() if isinstance(self.operation, kind)),
            "with": to_dict(self.operation),
            "reason": self.reason,
        }


@dataclass(frozen=True, slots=True)
class JournalContents:
    """The entries of a journal file. errors: a message for each line that could not be read."""

    entries: tuple[JournalEntry, ...] = ()
    errors: tuple[str, ...] = ()

    @property
    def undone(self) -> frozenset[int]:
        """The numbers of the cancelled entries. An undo can itself be undone."""
        numbers: set[int] = set()
        for entry in reversed(self.entries):
            if isinstance(entry.operation, Undo) and entry.number not in numbers:
                numbers.add(entry.operation.number)
        return frozenset(numbers)

    @property
    def active_entries(self) -> tuple[JournalEntry, ...]:
        """The entries to apply, in order."""
        undone = self.undone
        return tuple(
            entry for entry in self.entries if entry.number not in undone and not isinstance(entry.operation, Undo)
        )

    @property
    def people_entries(self) -> tuple[JournalEntry, ...]:
        """The active entries, without those that change only a roster."""
        return tuple(entry for entry in self.active_entries if not isinstance(entry.operation, ChangeRoster))

    @property
    def next_number(self) -> int:
        """One more than the highest number in the journal."""
        return max((entry.number for entry in self.entries), default=0) + 1

    def create_entry(self, operation: Operation, reason: str, at: datetime | None) -> JournalEntry:
        """Create the journal's next entry, without writing it.

        at: the time of the entry, which defaults to now.
        """
        timestamp = (at or datetime.now(UTC)).astimezone(UTC)
        return JournalEntry(self.next_number, timestamp, operation, " ".join(reason[:MAX_REASON_CHARS].split()))


def journal_path(people_file: Path) -> Path:
    """Return the path of the journal, `people.jsonl`, which is next to `people.toml` or has moved to var/journal/."""
    return location.locate(people_file, ".jsonl")


def read(path: Path) -> JournalContents:
    """Read a journal file. A missing file is an empty journal. Raises BadInput if the file cannot be read at all."""
    try:
        with path.open("rb") as file:
            return _parse_lines(jsonlines.load(file), path)
    except FileNotFoundError:
        return JournalContents()
    except OSError as error:
        raise BadInput(f"Could not read {str(path)!r}: {error.strerror}. Check that it is a readable file") from error


def append_entry(path: Path, *entries: JournalEntry) -> None:
    """Append one entry or several, and flush them to disk. On failure, restore the file and raise BadInput."""
    lines = b"".join(jsonlines.dump(entry.fields).encode() + b"\n" for entry in entries)
    try:
        with path.open("a+b", buffering=0) as file:
            size = file.seek(0, os.SEEK_END)
            if not size:  # a new file
                flush_to_disk(path.parent)
            file.seek(max(0, size - 1))
            if file.read(1) not in (b"", b"\n"):  # a crash left the last line incomplete
                lines = b"\n" + lines
            try:
                if file.write(lines) != len(lines):
                    raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
                os.fsync(file.fileno())
            except OSError:
                file.truncate(size)
                raise
    except OSError as error:
        raise BadInput(
            f"Could not write {str(path)!r}: {error.strerror}. Check the free disk space and the permissions"
        ) from error


@contextmanager
def locked(path: Path) -> Iterator[None]:
    """Hold an exclusive lock on the journal's directory. Raises BadInput if it cannot be created or opened."""
    try:
        make_folder(path.parent)
        descriptor = os.open(path.parent, os.O_RDONLY)
    except OSError as error:
        raise BadInput(
            f"Could not write {str(path)!r}: {error.strerror}. Check the permissions of its directory"
        ) from error
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        shared = location.fallback_directory(path)  # var/ may be on NFS
        is_shared = location.locate(path, ".jsonl").parent != path.parent or not os.access(path.parent, os.W_OK)
        with lock_across_machines(shared / ".people.lock", fcntl.LOCK_EX) if is_shared else nullcontext():
            yield
    finally:
        os.close(descriptor)


@contextmanager
def open_for_change(people_file: Path) -> Iterator[Path]:
    """Lock the journal, move it if its directory is read-only, and yield its path. Raises BadInput."""
    with locked(people_file):
        try:
            location.move_if_read_only(people_file)
        except OSError as error:
            raise BadInput(f"Could not copy the journal of people: {error}. Check the permissions of var/") from error
        path = journal_path(people_file)
        with protect_journal(path):
            yield path


def _parse_lines(lines: Iterable[jsonlines.Line], path: Path) -> JournalContents:
    entries: dict[int, JournalEntry] = {}
    errors: list[str] = []
    for line in lines:
        try:
            entry = _parse_entry(line)
        except ValueError as error:
            detail = " ".join(str(error).split())[:MAX_ERROR_CHARS]
            errors.append(f"{path}: line {line.number} is not a valid operation ({detail}). Fix or remove it")
            continue
        if entry.number in entries:
            errors.append(f"{path}: line {line.number} repeats entry number {entry.number}. Remove one of the lines")
        else:
            entries[entry.number] = entry
    return JournalContents(tuple(entries.values()), tuple(errors))


def _parse_entry(line: jsonlines.Line) -> JournalEntry:
    """Parse one line of the journal. Raises ValueError if the line is malformed or a field has the wrong type."""
    if line.fields is None:
        raise ValueError(line.error)
    fields: dict[str, Any] = {"number": 0, "reason": "", "with": {}, **line.fields}
    kind = KINDS.get(str(fields.get("do")))
    if kind is None:
        raise ValueError(f'unknown value {json.dumps(fields.get("do"))[:40]} for "do"')
    if not isinstance(fields["number"], int) or not isinstance(fields["with"], dict):
        raise ValueError('"number" must be an integer and "with" an object')
    timestamp = datetime.fromisoformat(str(fields.get("at")))
    if timestamp.tzinfo is None:
        raise ValueError('"at" has no time zone')
    return JournalEntry(fields["number"], timestamp, from_dict(kind, fields["with"]), str(fields["reason"]))
