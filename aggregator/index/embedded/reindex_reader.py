"""Ensures that no result silently lacks a story while a new full-text index is being backfilled."""

from datetime import timedelta

from aggregator.errors import IndexBehind
from aggregator.index.embedded.fulltext import FulltextSnapshot
from aggregator.index.embedded.indexer import MAX_FOREGROUND_BACKFILL, FulltextIndexer
from aggregator.index.embedded.sql_filter import to_sql_filter
from aggregator.index.embedded.storage import SqliteStorage
from aggregator.index.query.nodes import Node
from aggregator.index.query.visibility import apply_visibility


class BackfillReader:
    """During a backfill, a query is answered from SQLite, or its stories are indexed first, or it is rejected."""

    def __init__(self, storage: SqliteStorage, indexer: FulltextIndexer) -> None:
        self._storage = storage
        self._indexer = indexer

    def rows(self, query: Node) -> list[int] | None:
        """Find the matching rows with SQL. Returns None if there is no backfill, or SQL cannot express the query."""
        condition = to_sql_filter(apply_visibility(query))
        if condition.is_exact and self._storage.backfill.is_running():
            return self._storage.backfill.matching_rows(condition)
        return None

    def snapshot(self, query: Node) -> FulltextSnapshot:
        """Return a snapshot with all stories that the query can match. Raises IndexBehind if too many are missing."""
        if snapshot := self._indexer.complete_snapshot():
            return snapshot
        while True:
            self._indexer.snapshot()  # starts a new full-text index if the folder is gone
            name = self._indexer.name
            self._index_missing_matches(query)
            snapshot = self._indexer.snapshot()
            if self._indexer.name == name:  # otherwise another process has replaced the folder meanwhile
                return snapshot

    def _index_missing_matches(self, query: Node) -> None:
        backfill = self._storage.backfill
        if not backfill.is_running():
            return
        rows = backfill.queued_rows(to_sql_filter(query), MAX_FOREGROUND_BACKFILL + 1)
        if len(rows) <= MAX_FOREGROUND_BACKFILL:
            self._indexer.backfill_now(rows)
            return
        total, _ = self._storage.size()
        message = (
            f"the full-text index is being rebuilt, and has {total - backfill.remaining()} of {total} stories, "
            "newest first."
        )
        if complete_after := backfill.complete_after():
            message += f" Stories published since {complete_after + timedelta(days=1):%Y-%m-%d} are searchable."
        raise IndexBehind(
            f"{message} Narrow the dates, try again later, or run `aggregator index rebuild` to finish it"
        )
