"""`aggregator index rebuild`: builds a new full-text index while other processes keep using the old one."""

import shutil
import time
from collections.abc import Callable
from contextlib import AbstractContextManager
from pathlib import Path

from aggregator.errors import IndexUnavailable
from aggregator.index.embedded.fulltext import FulltextIndex, FulltextWriter, WriterBusy, new_folder_name
from aggregator.index.embedded.indexer import LOCK_POLL_S, lock_timeout_s
from aggregator.index.embedded.storage import SqliteStorage
from aggregator.index.embedded.storage_maintenance import StorageMaintenance
from aggregator.utils.file_locks import lock_or_refuse
from aggregator.utils.files import flush_to_disk

COMMIT_SIZE = 5_000  # rows; fewer commits give fewer segments
MAX_FINAL_CHANGES = 500  # so many changed rows are indexed while other writers are locked out


class FulltextRebuilder:
    """The old full-text index stays in use and up to date until the new one replaces it."""

    def __init__(self, folder: Path, storage: SqliteStorage, maintenance: StorageMaintenance) -> None:
        self._folder = folder
        self._storage = storage
        self._maintenance = maintenance

    def rebuild(self, on_progress: Callable[[str], None]) -> int:
        """Return the number of stories. Raises IndexUnavailable, and BadInput if another rebuild is running."""
        self.remove_unused()  # first, because the new index may need that space
        with self._rebuild_lock():
            new_index = FulltextIndex(self._folder / new_folder_name())
            try:
                self._maintenance.start_tracking()
                return self._fill(new_index, on_progress)
            except BaseException as error:
                self._maintenance.stop_tracking()
                shutil.rmtree(new_index.folder, ignore_errors=True)
                if isinstance(error, (OSError, ValueError)):  # tantivy reports I/O errors as ValueError
                    raise IndexUnavailable(
                        f"INDEX: {self._folder}: {error}; the stories are safe, check the free disk space"
                    ) from error
                raise

    def remove_unused(self) -> None:
        """Delete the full-text folders that killed processes left behind."""
        with self._rebuild_lock():
            current_name, _ = self._storage.fulltext_version()
            for folder in self._folder.glob("fulltext-v*"):
                if folder.name != current_name:
                    shutil.rmtree(folder, ignore_errors=True)

    def _rebuild_lock(self) -> AbstractContextManager[None]:
        refusal = f"INDEX: {self._folder} is being rebuilt by another process; wait for it to finish"
        return lock_or_refuse(self._folder / "rebuild.lock", refusal)

    def _fill(self, new_index: FulltextIndex, on_progress: Callable[[str], None]) -> int:
        count = 0
        last_row = 0
        with new_index.writer() as writer:
            while rows := self._maintenance.rows_after(last_row, COMMIT_SIZE):
                writer.index_rows(self._storage.read_for_indexing(rows))
                count += len(rows)
                last_row = rows[-1]
                on_progress(f"{count} stories")
            while self._index_changed_rows(writer) > MAX_FINAL_CHANGES:
                pass
            flush_to_disk(self._folder)
            self._switch(writer, new_index.folder.name)
        return count

    def _index_changed_rows(self, writer: FulltextWriter) -> int:
        """Index one batch of the rows that changed during the rebuild. Returns its size."""
        rows = self._maintenance.pop_changed_rows(COMMIT_SIZE)
        if rows:
            writer.index_rows(self._storage.read_for_indexing(rows))
        return len(rows)

    def _switch(self, writer: FulltextWriter, new_name: str) -> None:
        """Index the last changes in the new full-text index, make it the current one, and delete the old one.

        This holds the old index's writer lock, so that no change can be recorded as indexed there and then be lost.
        """
        old_name, _ = self._storage.fulltext_version()
        deadline = time.monotonic() + lock_timeout_s(self._storage)
        while True:
            try:
                with FulltextIndex(self._folder / old_name).writer():
                    while self._index_changed_rows(writer) == COMMIT_SIZE:
                        pass
                    is_switched = self._maintenance.switch(old_name, new_name)
                break
            except WriterBusy:
                if time.monotonic() > deadline:
                    raise IndexUnavailable(
                        f"INDEX: {self._folder}: another process keeps writing to the full-text index; try again later"
                    ) from None
                time.sleep(LOCK_POLL_S)
        if not is_switched:
            raise IndexUnavailable(
                f"INDEX: {self._folder}: another process replaced the full-text index during the rebuild; run it again"
            )
        shutil.rmtree(self._folder / old_name, ignore_errors=True)
