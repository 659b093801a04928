"""Where the stories of the embedded index's record belong."""

import json
import sqlite3
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime

from aggregator.dedupe.assignments import Assignment, ClusteredStory, profile_from_dict, reassign
from aggregator.index.embedded.database import LISTED, Database
from aggregator.index.epoch import from_microseconds, to_microseconds

_PLACE = "s.id, s.cluster, s.joined, s.duplicate_of, s.duplicate_kind"
_WAITING = "SELECT id, seq FROM waiting CROSS JOIN stories USING (row) ORDER BY first_seen, id LIMIT ?"
"""CROSS JOIN makes SQLite begin with the stories that wait. Otherwise it may go through all stories."""
_TOLD = f"""
SELECT s.at, s.first_seen, p.profile, {_PLACE} FROM stories AS s JOIN profiles AS p USING (row)
WHERE s.at >= ? AND s.at < ? AND s.row NOT IN (SELECT row FROM waiting) ORDER BY s.at DESC
"""
_MOVE = "UPDATE stories SET cluster = ?, joined = ?, duplicate_of = ?, duplicate_kind = ? WHERE id = ?"


class RecordPlaces:
    """`Places` of the record."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def pending(self, limit: int) -> dict[str, int]:
        """See `Places.waiting`."""
        with self._database.reading() as db:
            return dict(db.execute(_WAITING, (limit,)))

    def clustered_between(self, since: datetime, until: datetime) -> Iterator[ClusteredStory]:
        """See `Places.told`."""
        with self._database.reading() as db:
            found = db.execute(_TOLD, (to_microseconds(since), to_microseconds(until)))
            for told, first_seen, profile, *place in found:
                yield (
                    Assignment(*place),
                    profile_from_dict(json.loads(profile)),
                    from_microseconds(told),
                    from_microseconds(first_seen),
                )

    def save(self, places: Collection[Assignment], taken: Mapping[str, object]) -> None:
        """See `Places.move`."""
        with self._database.writing() as db:
            before = {one.id: one for one in _places(db, [one.id for one in places])}
            _write(db, [one for one in places if one.id in before and one.replaces(before[one.id])])
            db.executemany("DELETE FROM waiting WHERE seq = ?", ((mark,) for mark in taken.values()))


def regroup(db: sqlite3.Connection, clusters: Mapping[str, str], by: str) -> int:
    """See `Index.regroup`; in an open transaction."""
    moved = {one.id: one for one in reassign(_places(db, clusters), clusters, by)}
    copies = db.execute(f"SELECT {_PLACE} FROM stories AS s WHERE duplicate_of IN {LISTED}", (json.dumps([*moved]),))
    following = [Assignment(*copy) for copy in copies.fetchall()]
    _write(db, [*moved.values(), *(replace(one, cluster=moved[one.duplicate_of or ""].cluster) for one in following)])
    wait(db, [one for one in moved if not clusters[one]])
    return len(moved) + len(following)


def free(db: sqlite3.Connection, gone: Collection[str]) -> None:
    """Have the copies of stories that are gone stand alone until a desk takes them."""
    found = db.execute(f"SELECT id FROM stories WHERE duplicate_of IN {LISTED}", (json.dumps([*gone]),)).fetchall()
    _write(db, [Assignment(id, id) for (id,) in found])
    wait(db, [id for (id,) in found])


def wait(db: sqlite3.Connection, ids: Iterable[str]) -> None:
    """Have stories wait for a desk."""
    asked = f"INSERT OR REPLACE INTO waiting (row) SELECT row FROM stories WHERE id IN {LISTED}"
    db.execute(asked, (json.dumps([*ids]),))


def note(db: sqlite3.Connection, ids: Iterable[str]) -> None:
    """Note for the inverted index that stories have changed."""
    db.execute(f"INSERT INTO changes (row) SELECT row FROM stories WHERE id IN {LISTED}", (json.dumps([*ids]),))


def _places(db: sqlite3.Connection, ids: Iterable[str]) -> list[Assignment]:
    found = db.execute(f"SELECT {_PLACE} FROM stories AS s WHERE id IN {LISTED}", (json.dumps([*ids]),))
    return [Assignment(*one) for one in found]


def _write(db: sqlite3.Connection, places: Collection[Assignment]) -> None:
    rows = ((one.cluster, one.joined, one.duplicate_of, one.duplicate_kind, one.id) for one in places)
    db.executemany(_MOVE, rows)
    note(db, [one.id for one in places])
