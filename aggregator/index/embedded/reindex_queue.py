"""The queue of existing stories that a new full-text index still has to index, newest first.

It consists of the rows of the table `changes` that have a negative sequence number. New writes get positive numbers,
so they never wait for the backfill.
"""

import json
import sqlite3
from collections.abc import Collection
from datetime import datetime

from aggregator.index.embedded.database import JSON_LIST, Database
from aggregator.index.embedded.sql_filter import SqlFilter
from aggregator.index.epoch import optional_datetime

_QUEUE_ALL_STORIES = """
INSERT INTO changes (seq, row)
SELECT row_number() OVER (ORDER BY at DESC, row) - 1 - (SELECT count(*) FROM stories), row FROM stories
"""


class Backfill:
    """The queue is stored, so any process can continue the work of one that was killed."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def is_running(self) -> bool:
        """Return whether any story is still queued for the new full-text index."""
        with self._database.connection() as db:
            return bool(db.execute("SELECT EXISTS (SELECT 1 FROM changes WHERE seq < 0)").fetchone()[0])

    def remaining(self) -> int:
        """Count the queued stories."""
        with self._database.connection() as db:
            return int(db.execute("SELECT count(*) FROM changes WHERE seq < 0").fetchone()[0])

    def next_rows(self, limit: int) -> list[int]:
        """Return the head of the queue."""
        return self._select_rows("SELECT row FROM changes WHERE seq < 0 ORDER BY seq LIMIT ?", limit)

    def queued_rows(self, condition: SqlFilter, limit: int) -> list[int]:
        """Return some of the queued rows that meet the condition."""
        matching = f"SELECT row FROM stories WHERE {condition.where}"
        select = f"SELECT row FROM changes WHERE seq < 0 AND row IN ({matching}) LIMIT ?"
        return self._select_rows(select, *condition.values, limit)

    def matching_rows(self, condition: SqlFilter) -> list[int]:
        """Return all rows that meet the condition, whether or not they are queued."""
        return self._select_rows(f"SELECT row FROM stories WHERE {condition.where}", *condition.values)

    def mark_done(self, rows: Collection[int], name: str) -> bool:
        """Record that the full-text folder *name* has these rows. Returns False if it is no longer in use."""
        with self._database.transaction() as db:
            is_in_use = db.execute("UPDATE fulltext SET commits = commits + 1 WHERE name = ?", (name,)).rowcount == 1
            if is_in_use:
                db.execute(f"DELETE FROM changes WHERE seq < 0 AND row IN {JSON_LIST}", (json.dumps(list(rows)),))
        return is_in_use

    def complete_after(self) -> datetime | None:
        """Return the latest publication time in the queue. All later stories are indexed."""
        select = "SELECT max(published) FROM stories WHERE row IN (SELECT row FROM changes WHERE seq < 0)"
        with self._database.connection() as db:
            return optional_datetime(db.execute(select).fetchone()[0])

    def _select_rows(self, select: str, *values: str | int) -> list[int]:
        with self._database.connection() as db:
            return [row for (row,) in db.execute(select, values)]


def start_backfill(db: sqlite3.Connection) -> None:
    """Queue every story for an empty full-text index, inside the caller's transaction."""
    db.execute("DELETE FROM changes")
    db.execute(_QUEUE_ALL_STORIES)
