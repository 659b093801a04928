"""Says whether an index is whole, or lacks stories after a deletion, or after a restore or a copy that was cut off."""

from pathlib import Path
from typing import Never

from aggregator.errors import BadInput
from aggregator.index.problem import IndexProblem
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable
lazy from aggregator.index.lost_stories import find_loss

# In ARCHIVE_DIR during a restore. The files alone would not tell its leftovers from a project that was just backed up.
RESTORE_MARK = ".restoring"
UNFINISHED_COPY = "copy"  # kind of the entry whose key names the source while an index is being filled
BACKUP_PREFIX = "backup "  # of that key, if the source is a backup
_COPY_MARKS = EntryTable[dict[str, Never]].of_json(UNFINISHED_COPY)

_UNFINISHED_RESTORE = "a restore has not finished"
_RESTORE_ADVICE = "unless it is still running, run the same `aggregator restore` again"
_COPY_ADVICE = (
    "unless it is still running, run the same `aggregator index copy` again, "
    "with --into-existing if this index has been used since"
)


def find_incompleteness(store: KeyValueStore, archive_dir: Path) -> IndexProblem | None:
    """Say why the index is known to lack stories, or return None if it is whole. Raises IndexUnavailable."""
    return find_unfinished_restore(archive_dir) or _find_unfinished_copy(store) or find_loss(store)


def require_whole_index(store: KeyValueStore, archive_dir: Path) -> None:
    """Raise BadInput if the index is known to lack stories. A copy would otherwise take them for deleted."""
    if problem := find_incompleteness(store, archive_dir):
        raise BadInput(problem.message)


def find_unfinished_restore(archive_dir: Path) -> IndexProblem | None:
    """Describe a restore into this project that is running or was cut off. This needs no index."""
    mark = archive_dir / RESTORE_MARK
    if not mark.exists():
        return None
    return IndexProblem(_UNFINISHED_RESTORE, f"{_RESTORE_ADVICE}, or delete {str(mark)!r} to do without the rest")


def _find_unfinished_copy(store: KeyValueStore) -> IndexProblem | None:
    for source in _COPY_MARKS.list_keys(store):
        if source.startswith(BACKUP_PREFIX):
            return IndexProblem(_UNFINISHED_RESTORE, _RESTORE_ADVICE)
        return IndexProblem(f"the copy from {source} has not finished", _COPY_ADVICE)
    return None


def clear_unfinished_copies(store: KeyValueStore) -> None:
    """Note that an index has been filled. That also ends earlier tries from other sources, which stored no story."""
    for entry in _COPY_MARKS.read_versioned(store):
        _COPY_MARKS.delete_if_unchanged(store, entry)
