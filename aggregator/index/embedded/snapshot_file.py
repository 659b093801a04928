"""A database of the embedded index without a full-text index, in which a backup holds the stories of a server."""

from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path

from aggregator.index.embedded.database import Database
from aggregator.index.embedded.storage import CHUNK_SIZE, SqliteStorage
from aggregator.model import Story

_SELECT_NEXT_ROWS = f"""
SELECT row, row IN (SELECT row FROM waiting) FROM stories WHERE row > ? ORDER BY row LIMIT {CHUNK_SIZE}
"""


class SnapshotFile:
    """Implements `CopyEnd`, for one process. The file is created or upgraded if necessary."""

    def __init__(self, file: Path) -> None:
        self._storage = SqliteStorage(file)
        self._database = Database(file)
        self.get = self._storage.get
        self.load = self._storage.load
        self.delete = self._storage.delete

        pages = self._storage.pages
        self.get_pages = pages.get_pages
        self.scan_pages = pages.scan_pages
        self.put_pages = pages.put_pages
        self.delete_pages = pages.delete_pages

        store = self._storage.key_values
        self.entry_kinds = store.entry_kinds
        self.list_entries = store.list_entries
        self.get_entry = store.get_entry
        self.get_entries = store.get_entries
        self.put_entry = store.put_entry
        self.delete_entry = store.delete_entry

    def count_stories(self) -> int:
        """Count all stories, including duplicates and hidden ones."""
        story_count, _ = self._storage.size()
        return story_count

    def scan_stored(self) -> Iterator[Story]:
        """Yield all stories. Those that still have to be clustered have no cluster, which is how `load` knows them."""
        last_row = 0
        while True:
            with self._database.connection() as db:
                is_pending = dict(db.execute(_SELECT_NEXT_ROWS, (last_row,)))
            if not is_pending:
                return
            for row, story in self._storage.read_stories(is_pending).items():
                yield replace(story, cluster=None) if is_pending[row] else story
            last_row = max(is_pending)

    def erase_deleted(self) -> None:
        """Rewrite the file, because its free pages may still have the texts of deleted stories."""
        with self._database.connection() as db:
            db.execute("VACUUM")

    def close(self) -> None:
        """Leave a single file, without -wal and -shm."""
        self._storage.close()
        with closing(self._database), self._database.connection() as db:
            db.execute("PRAGMA journal_mode = DELETE")
