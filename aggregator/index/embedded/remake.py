"""What a new inverted index has yet to take over from the record: the stories told last come first.

These are changes with a negative number. Those of crawls have a positive one, and never wait behind them.
"""

import json
import sqlite3
from collections.abc import Collection
from datetime import datetime

from aggregator.index.embedded.candidates import Candidates
from aggregator.index.embedded.database import LISTED, Database
from aggregator.index.epoch import optional_datetime

_ALL = """
INSERT INTO changes (seq, row)
SELECT row_number() OVER (ORDER BY at DESC, row) - 1 - (SELECT count(*) FROM stories), row FROM stories
"""


class Remake:
    """Of the inverted index of one record."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def is_going_on(self) -> bool:
        """Whether any story is left."""
        with self._database.reading() as db:
            return bool(db.execute("SELECT EXISTS (SELECT 1 FROM changes WHERE seq < 0)").fetchone()[0])

    def left(self) -> int:
        """How many stories are left."""
        with self._database.reading() as db:
            return int(db.execute("SELECT count(*) FROM changes WHERE seq < 0").fetchone()[0])

    def next(self, limit: int) -> list[int]:
        """The rows whose turn it is."""
        asked = "SELECT row FROM changes WHERE seq < 0 ORDER BY seq LIMIT ?"
        with self._database.reading() as db:
            return [row for (row,) in db.execute(asked, (limit,))]

    def lacking(self, wanted: Candidates, limit: int) -> list[int]:
        """Some of the rows that are left and wanted."""
        found = f"SELECT row FROM stories WHERE {wanted.where}"
        asked = f"SELECT row FROM changes WHERE seq < 0 AND row IN ({found}) LIMIT ?"
        with self._database.reading() as db:
            return [row for (row,) in db.execute(asked, (*wanted.values, limit))]

    def matching(self, wanted: Candidates) -> list[int]:
        """All rows of the record for which the condition is true."""
        with self._database.reading() as db:
            return [row for (row,) in db.execute(f"SELECT row FROM stories WHERE {wanted.where}", wanted.values)]

    def taken(self, rows: Collection[int], name: str) -> bool:
        """Note that the inverted index of that name has the rows, if it still is the one in use; whether it is."""
        with self._database.writing() as db:
            used = db.execute("UPDATE fulltext SET commits = commits + 1 WHERE name = ?", (name,)).rowcount == 1
            if used:
                db.execute(f"DELETE FROM changes WHERE seq < 0 AND row IN {LISTED}", (json.dumps([*rows]),))
        return used

    def reached(self) -> datetime | None:
        """All stories published later than this have been taken over."""
        asked = "SELECT max(published) FROM stories WHERE row IN (SELECT row FROM changes WHERE seq < 0)"
        with self._database.reading() as db:
            return optional_datetime(db.execute(asked).fetchone()[0])


def begin(db: sqlite3.Connection) -> None:
    """Have every story taken over by an inverted index that is empty."""
    db.execute("DELETE FROM changes")
    db.execute(_ALL)
