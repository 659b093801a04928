"""Where the journal and its imports are: next to the people file, or in var/journal/.

settings/ holds Python code, so a server keeps it read-only. The first change there copies the journal to var/journal/,
and from then on every process uses that copy.
"""

import logging
import os
import shutil
from pathlib import Path

from aggregator.utils.files import replace_file, save
from aggregator.utils.folders import exists, list_folder

log = logging.getLogger(__name__)


def fallback_directory(people_file: Path) -> Path:
    """Return the directory that the journal may move to, which is var/journal/ for a people file in settings/.

    Any other people file has no fallback, so the result is the directory that it is in.
    """
    directory = people_file.parent
    return directory.parent / "var" / "journal" if directory.name == "settings" else directory


def locate(people_file: Path, suffix: str) -> Path:
    """Return the path of the journal (suffix ".jsonl"), or of something that belongs beside it. Raises OSError."""
    fallback = fallback_directory(people_file) / people_file.name
    has_moved = fallback.parent.is_dir() and exists(fallback.with_suffix(".jsonl"))
    return (fallback if has_moved else people_file).with_suffix(suffix)


def move_if_read_only(people_file: Path) -> None:
    """Copy the journal to the fallback directory if its own is read-only. Raises OSError or BadInput."""
    journal, target = locate(people_file, ".jsonl"), fallback_directory(people_file)
    if journal.parent == target or os.access(journal.parent, os.W_OK):
        return
    imports = target / journal.with_suffix(".imports").name
    for path in list_folder(journal.with_suffix(".imports")):
        with replace_file(imports / path.name) as temporary:
            shutil.copyfile(path, temporary)
    save(target / journal.name, journal.read_bytes() if exists(journal) else b"")  # last: it makes the copy count
    log.info("%s is read-only, so the journal of people continues in %s", journal.parent, target)


def find_ignored_changes(people_file: Path) -> tuple[str, ...]:
    """Return a tuple with a warning if the journal in settings/ has changed since it was copied, or an empty one.

    A `git pull` can cause that. Only the copy is used.
    """
    original, current = people_file.with_suffix(".jsonl"), locate(people_file, ".jsonl")
    if original == current or not exists(original) or current.read_bytes().startswith(original.read_bytes()):
        return ()
    return (f"{original} has entries that {current} lacks, and only that one is used. Merge them, and copy it back",)
