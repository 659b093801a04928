"""What an operator asks of the embedded index's record, and what a rebuild of the inverted index notes in it."""

import json
import sqlite3
import time
from collections.abc import Iterator, Sequence
from datetime import datetime

from aggregator.index.embedded.database import BUSY_S, Database
from aggregator.index.epoch import to_microseconds
from aggregator.index.problem import IndexProblem

VACUUM_S = 0.75 * BUSY_S  # a crawl that writes waits so long, and no longer
WORTH_IT = 0.02  # share of the file that is free, from which on it is made smaller
OPERATIONS = 100  # of SQLite between two looks at the clock; it takes three to copy a row
NAMED = 5  # of what is wrong

_REBUILDING = """
CREATE TABLE rebuilding (row INTEGER PRIMARY KEY);
CREATE TRIGGER rebuild AFTER INSERT ON changes BEGIN INSERT OR IGNORE INTO rebuilding VALUES (new.row)
"""
REPLAY = "stop all crawls, and fill a new folder with `aggregator replay --all`"
_FAULTS = (
    (
        "copies whose first is not there",
        """SELECT id FROM stories AS copy WHERE duplicate_of IS NOT NULL
        AND NOT EXISTS (SELECT 1 FROM stories WHERE id = copy.duplicate_of)""",
        REPLAY,
    ),
    (
        "copies in another cluster than their first",
        """SELECT copy.id FROM stories AS copy
        JOIN stories AS first ON first.id = copy.duplicate_of WHERE copy.cluster != first.cluster""",
        REPLAY,
    ),
    ("stories in no cluster", "SELECT id FROM stories WHERE cluster = ''", REPLAY),
)


class RecordUpkeep:
    """Of one SQLite file, by connections of its own."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def damage(self) -> list[str]:
        """What SQLite finds wrong with its own file."""
        with self._database.reading() as db:
            return [text for (text,) in db.execute(f"PRAGMA integrity_check({NAMED})") if text != "ok"]

    def faults(self) -> Iterator[IndexProblem]:
        """What does not fit together, each with a few examples."""
        for what, asked, advice in _FAULTS:
            with self._database.reading() as db:
                found = [str(one) for (one,) in db.execute(f"{asked} LIMIT {NAMED}")]
            if found:
                yield named(what, found, advice)

    def fetched(self) -> tuple[dict[int, int], list[str]]:
        """When the story in each row was last fetched, and the ids of rows that hold the text of another story."""
        found, strange = {}, []
        with self._database.reading() as db:
            asked = "SELECT row, id, json_extract(story, '$.id', '$.fetched') FROM stories"
            for row, key, text in db.execute(asked):
                told, fetched = json.loads(text)
                found[row] = to_microseconds(datetime.fromisoformat(fetched))
                if told != key:
                    strange.append(key)
        return found, strange

    def pending(self) -> set[int]:
        """The rows that the inverted index has yet to follow."""
        with self._database.reading() as db:
            return {row for (row,) in db.execute("SELECT row FROM changes")}

    def after(self, row: int, limit: int) -> list[int]:
        """The rows that come after one."""
        with self._database.reading() as db:
            found = db.execute("SELECT row FROM stories WHERE row > ? ORDER BY row LIMIT ?", (row, limit))
            return [row for (row,) in found]

    def begin(self) -> None:
        """Note from now on which rows change, whatever process changes them."""
        with self._database.writing() as db:
            _end(db)
            table, _, trigger = _REBUILDING.strip().partition(";")
            db.execute(table)
            db.execute(f"{trigger}; END")

    def changed(self, limit: int) -> list[int]:
        """Some rows that have changed, and have not been told yet."""
        with self._database.writing() as db:
            found = [row for (row,) in db.execute("SELECT row FROM rebuilding LIMIT ?", (limit,))]
            db.executemany("DELETE FROM rebuilding WHERE row = ?", ((row,) for row in found))
        return found

    def switch(self, old: str, new: str) -> bool:
        """Have *new* in use instead of *old*, if that still is; whether it was."""
        with self._database.writing() as db:
            asked = "UPDATE fulltext SET name = ?, commits = commits + 1 WHERE name = ?"
            is_switched = db.execute(asked, (new, old)).rowcount == 1
            if is_switched:
                db.execute("DELETE FROM changes WHERE seq < 0")  # what the old one had yet to take over
            _end(db)
        return is_switched

    def end(self) -> None:
        """Note changes no more."""
        with self._database.writing() as db:
            _end(db)

    def is_loose(self) -> bool:
        """Whether the file has room that nothing uses."""
        with self._database.reading() as db:
            pages, free = (db.execute(f"PRAGMA {name}").fetchone()[0] for name in ("page_count", "freelist_count"))
        return bool(free > WORTH_IT * pages)

    def vacuum(self, limit_s: float = VACUUM_S) -> bool:
        """Write the file anew without what is free in it; False if that takes too long. Who writes waits for it."""
        end = time.monotonic() + limit_s
        with self._database.reading() as db:
            db.set_progress_handler(lambda: time.monotonic() > end, OPERATIONS)
            try:
                db.execute("VACUUM")
            except sqlite3.OperationalError as error:
                if "interrupted" not in str(error):
                    raise
                return False
            finally:
                db.set_progress_handler(None, 0)
        return True

    def checkpoint(self) -> bool:
        """Take what lies beside the file into it; False if a reader is in the way."""
        with self._database.reading() as db:
            return not db.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0]


def named(what: str, ids: Sequence[str], advice: str) -> IndexProblem:
    """A fault of several stories, of which some are named."""
    more = " …" if len(ids) >= NAMED else ""
    return IndexProblem(f"{what}: {', '.join(ids[:NAMED])}{more}", advice)


def _end(db: sqlite3.Connection) -> None:
    db.execute("DROP TRIGGER IF EXISTS rebuild")
    db.execute("DROP TABLE IF EXISTS rebuilding")
