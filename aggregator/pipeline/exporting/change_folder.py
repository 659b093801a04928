"""The folder of `export --changes`: numbered files which, applied in order, give the full export.

A run writes its file under a hidden name, then replaces the state, and only then gives the file its name. The next run
publishes a hidden file that the state counts, and deletes one that it doesn't. In any other order, a kill could leave a
story in the copy that the state doesn't know, and so never deletes, or in the state that the copy never gets.
"""

import fcntl
import gzip
import re
import zlib
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import BinaryIO

from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.query.nodes import Node
from aggregator.pipeline.exporting.export_changes import (
    ChangeFormat,
    RecordChange,
    find_changes,
    find_deletions,
    format_changes,
)
from aggregator.utils.files import make_folder, move_durably, open_replacement, report_write_errors, save
from aggregator.utils.part_files import delete_abandoned_parts

STATE_FILE = ".state"  # in the format of gzip, whose checksum shows any damage
LOCK_FILE = ".lock"  # it names the last file, which shows a lost state even after a loader has deleted the files
_FILE_NAME = re.compile(r"(?P<number>[0-9]{8})\.(jsonl|csv)")
_PENDING_NAME = re.compile(rf"\.(?P<name>{_FILE_NAME.pattern})\.pending")
_STATE_ADVICE = "to start again, delete the whole folder and empty your copy"


@dataclass(slots=True)
class ChangeFile:
    """What one run has written. stories: how many are new or changed. deleted: how many are gone."""

    path: Path
    stories: int = 0
    deleted: int = 0


@dataclass(slots=True)
class _CopyState:
    """What a copy has after all files. number, file_format: those of the last file. checksums: by story id."""

    number: int = 0
    file_format: str = ""
    checksums: dict[str, str] = field(default_factory=dict)


def write_changes(
    index: Index, query: Node | None, folder: Path, file_format: ChangeFormat, confirm: Callable[[str], None]
) -> ChangeFile:
    """Add the next numbered file to a folder, even if nothing has changed. Raises BadInput, IndexUnavailable.

    query: with None, the copy only loses the stories that no export has any more.
    confirm: gets a question if more than half of the copy would be deleted, and raises an error to prevent that.
    """
    with report_write_errors(folder, "check the path, its permissions and the free space"), _lock(folder) as lock:
        state = _load_state(folder / STATE_FILE)
        _check_state_is_latest(state, folder, lock)
        if state.number and state.file_format != file_format:
            raise BadInput(
                f"the earlier files of {str(folder)!r} are {state.file_format}, so its loader could miss this one; "
                f"use --format {state.file_format}, or another folder"
            )
        _finish_earlier_run(folder, state)

        state.number += 1
        state.file_format = file_format
        file = ChangeFile(folder / f"{state.number:08}.{file_format}")
        pending = folder / f".{file.path.name}.pending"
        known = state.checksums
        found = find_deletions(index, known) if query is None else find_changes(index, query, known)
        changes = _record_changes(found, state, file, confirm)
        save(pending, format_changes(changes, file_format))
        _save_state(folder / STATE_FILE, state)
        lock.truncate(0)
        lock.write(file.path.name.encode())
        move_durably(pending, file.path)
    return file


def has_earlier_run(folder: Path) -> bool:
    """Return whether the folder already serves a copy."""
    return (folder / STATE_FILE).exists()


def _record_changes(
    changes: Iterable[RecordChange], state: _CopyState, file: ChangeFile, confirm: Callable[[str], None]
) -> Iterator[RecordChange]:
    """Pass the changes through, apply them to *state*, and count them in *file*. It asks after the last one."""
    size_before = len(state.checksums)
    for change in changes:
        if change.story is None:
            del state.checksums[change.id]
            file.deleted += 1
        else:
            state.checksums[change.id] = change.checksum
            file.stories += 1
        yield change
    if file.deleted > size_before / 2:
        confirm(
            f"This would delete {file.deleted:,} of {size_before:,} stories from the copy, "
            "because the index no longer has them or the filters no longer match them. Continue?"
        )


@contextmanager
def _lock(folder: Path) -> Iterator[BinaryIO]:
    make_folder(folder)
    with (folder / LOCK_FILE).open("a+b", buffering=0) as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise BadInput(f"another export is running in {str(folder)!r}; wait until it has finished") from None
        yield file


def _load_state(path: Path) -> _CopyState:
    try:
        with gzip.open(path, "rt", encoding="utf-8") as file:
            number, file_format = file.readline().split()
            return _CopyState(int(number), file_format, dict(map(str.split, file)))
    except FileNotFoundError:
        return _CopyState()
    except (gzip.BadGzipFile, zlib.error, EOFError, ValueError) as error:
        raise BadInput(f"the state {str(path)!r} is damaged; {_STATE_ADVICE}") from error
    except OSError as error:
        raise BadInput(f"the state {str(path)!r} cannot be read ({error.strerror}); check its permissions") from error


def _save_state(path: Path, state: _CopyState) -> None:
    with open_replacement(path) as file, gzip.open(file, "wt", compresslevel=0, encoding="utf-8") as text:
        text.write(f"{state.number} {state.file_format}\n")
        text.writelines(f"{id} {checksum}\n" for id, checksum in state.checksums.items())


def _check_state_is_latest(state: _CopyState, folder: Path, lock: BinaryIO) -> None:
    """Raise BadInput if a file was written that the state doesn't count. Its stories would never be deleted."""
    lock.seek(0)
    last_name = lock.read(100).decode(errors="replace")
    for name in (last_name, *(path.name for path in folder.iterdir())):
        match = _FILE_NAME.fullmatch(name)
        if match and int(match["number"]) > state.number:
            path = folder / STATE_FILE
            raise BadInput(f"the state {str(path)!r} is missing, or is older than the file {name}; {_STATE_ADVICE}")


def _finish_earlier_run(folder: Path, state: _CopyState) -> None:
    delete_abandoned_parts(folder)
    for path in list(folder.iterdir()):
        match = _PENDING_NAME.fullmatch(path.name)
        if match is None:
            continue
        if int(match["number"]) == state.number:
            move_durably(path, folder / match["name"])
        else:
            path.unlink()
