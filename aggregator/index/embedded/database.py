"""The SQLite file of the embedded index: its tables, connections and transactions."""

import errno
import os
import sqlite3
from collections.abc import Iterable, Iterator
from contextlib import closing, contextmanager, suppress
from itertools import islice
from pathlib import Path
from threading import Lock
from typing import TypeVar

from aggregator.errors import IndexUnavailable, IndexVersionError
from aggregator.index.old_verdicts import without_old_verdict
from aggregator.model import Story, from_json

T = TypeVar("T")

SCHEMA = 5  # raised by every change of the tables, or of the meaning of stored values
BUSY_S = 60  # a write waits so long for another process's; a batch of 500 takes 0.1 s

REPLAY = "name a new folder and fill it with `aggregator replay --all`"
NO_ROOM = (sqlite3.SQLITE_FULL, sqlite3.SQLITE_IOERR_SHMSIZE)  # who only reads needs a little room beside the file
_OF_THE_COPY = (sqlite3.SQLITE_FULL, sqlite3.SQLITE_IOERR_WRITE)  # a backup only reads the original

LISTED = "(SELECT value FROM json_each(?))"  # any number of values as one parameter
_REGISTER = """
CREATE TABLE register (version INTEGER PRIMARY KEY AUTOINCREMENT, kind TEXT NOT NULL, key TEXT NOT NULL,
    value TEXT NOT NULL, UNIQUE (kind, key));
"""
_PLACES = """
CREATE TABLE IF NOT EXISTS waiting (seq INTEGER PRIMARY KEY AUTOINCREMENT, row INTEGER NOT NULL UNIQUE);
CREATE INDEX IF NOT EXISTS stories_by_at ON stories (at);
"""
_TABLES = f"""
CREATE TABLE stories (row INTEGER PRIMARY KEY AUTOINCREMENT, id TEXT NOT NULL UNIQUE, site TEXT NOT NULL,
    published INTEGER, at INTEGER NOT NULL, first_seen INTEGER NOT NULL, duplicate_of TEXT, duplicate_kind TEXT,
    cluster TEXT NOT NULL, joined TEXT NOT NULL, story TEXT NOT NULL);
CREATE INDEX stories_by_site ON stories (site);
CREATE INDEX stories_by_published ON stories (published);
CREATE INDEX stories_by_cluster ON stories (cluster);
CREATE INDEX stories_folded ON stories (duplicate_of) WHERE duplicate_of IS NOT NULL;
CREATE TABLE profiles (row INTEGER PRIMARY KEY, profile TEXT NOT NULL);
CREATE TABLE pages (url TEXT PRIMARY KEY, site TEXT NOT NULL, next_due INTEGER, record TEXT NOT NULL) WITHOUT ROWID;
CREATE INDEX pages_due ON pages (site, next_due) WHERE next_due IS NOT NULL;
CREATE TABLE changes (seq INTEGER PRIMARY KEY AUTOINCREMENT, row INTEGER NOT NULL);
CREATE TABLE fulltext (name TEXT NOT NULL, commits INTEGER NOT NULL);
{_REGISTER}
{_PLACES}
"""
_RENEWED = f"{_PLACES} DROP TABLE IF EXISTS keys; DROP TABLE IF EXISTS terms;"
_LACKING = {2: _REGISTER + _RENEWED, 3: _RENEWED, 4: ""}  # earlier schema → SQL that upgrades it


class Database:
    """Connections to the file, for any number of threads; what fails in it is an IndexUnavailable that names it."""

    def __init__(self, file: Path) -> None:
        self.file = file
        self._idle: list[sqlite3.Connection] = []
        with self.reading() as db:
            version = db.execute("PRAGMA user_version").fetchone()[0]
        if version == 0 or version in _LACKING:
            self._set_up()
        elif version != SCHEMA:
            advice = "install the newer version" if version > SCHEMA else REPLAY
            raise IndexVersionError(
                f"INDEX: {file.parent} has schema {version}, this version of the program needs {SCHEMA}; {advice}"
            )

    def _set_up(self) -> None:
        with self.writing() as db:
            version = db.execute("PRAGMA user_version").fetchone()[0]
            if version != SCHEMA:  # another process may have been first
                for statement in filter(str.strip, _LACKING.get(version, _TABLES).split(";")):
                    db.execute(statement)
                if version == 0:
                    db.execute("INSERT INTO fulltext VALUES (?, 0)", ("",))
                db.execute(f"PRAGMA user_version = {SCHEMA}")

    def close(self) -> None:
        """Close the idle connections."""
        with suppress(IndexError):
            while True:
                self._idle.pop().close()

    def _connect(self) -> sqlite3.Connection:
        db = sqlite3.connect(self.file, timeout=BUSY_S, isolation_level=None, check_same_thread=False)
        try:
            if db.execute("PRAGMA journal_mode = WAL").fetchone()[0] != "wal":
                raise sqlite3.OperationalError("its disk has no memory that processes share; put it on another one")
            db.execute("PRAGMA synchronous = FULL")  # acknowledged is on the disk
        except sqlite3.Error:
            db.close()
            raise
        return db

    @contextmanager
    def reading(self) -> Iterator[sqlite3.Connection]:
        """A connection of one's own; it goes back to the idle ones unless it failed."""
        try:
            try:
                db = self._idle.pop()
            except IndexError:
                db = self._connect()
            try:
                yield db
            except BaseException:
                db.close()
                raise
        except sqlite3.Error as error:
            if getattr(error, "sqlite_errorcode", None) in NO_ROOM:
                raise IndexUnavailable(f"INDEX: {self.file}: the disk is full; make room, nothing was lost") from error
            raise IndexUnavailable(
                f"INDEX: {self.file}: {error}; see that it is a file of this program, "
                "that its folder can be written to, also by who only searches, and that the disk has room"
            ) from error
        self._idle.append(db)

    def copy_to(self, file: Path) -> None:
        """Write a copy to a new file, as of one moment: in one step, which no writer can make begin again."""
        with self.reading() as db, closing(sqlite3.connect(file)) as copy:
            try:
                db.backup(copy)
                copy.execute("PRAGMA journal_mode = DELETE")  # one file, with nothing beside it
            except sqlite3.Error as error:
                if error.sqlite_errorcode in _OF_THE_COPY:
                    raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC), str(file)) from error
                raise

    @contextmanager
    def writing(self) -> Iterator[sqlite3.Connection]:
        """The same within a transaction, the only one of all processes."""
        with self.reading() as db:
            db.execute("BEGIN IMMEDIATE")
            yield db
            db.execute("COMMIT")


def read(kind: type[T], objects: Iterable[str | bytes]) -> list[T]:
    """The dataclasses that are stored as these JSON objects. Raises IndexVersionError."""
    try:
        return from_json(kind, objects)
    except ValueError as error:
        raise IndexVersionError(
            f"INDEX: a stored {kind.__name__} does not fit this version of the program ({error}); {REPLAY}"
        ) from error


def decode_stories(objects: Iterable[str | bytes]) -> list[Story]:
    """Decode stored stories, replacing old verdicts. Raises IndexVersionError."""
    return [without_old_verdict(story) for story in read(Story, objects)]


class Stories:
    """The stories that were last asked for, by the JSON objects that they are stored as: readers ask for them again.

    Safe for several threads.
    """

    def __init__(self, most: int = 500) -> None:
        """most: stories that are kept; 500 take 6 MB, long ones 30 MB."""
        self._most = most
        self._lock = Lock()
        self._kept: dict[bytes, Story] = {}

    def read(self, objects: Iterable[bytes]) -> list[Story]:
        """The stories of these JSON objects. Raises IndexVersionError."""
        texts = [*objects]
        known = {text: story for text in texts if (story := self._kept.get(text))}
        if lacking := [text for text in dict.fromkeys(texts) if text not in known]:
            known.update(zip(lacking, decode_stories(lacking), strict=True))
            with self._lock:
                self._kept.update((text, known[text]) for text in lacking)
                for text in [*islice(self._kept, max(0, len(self._kept) - self._most))]:
                    del self._kept[text]
        return [known[text] for text in texts]


STORIES = Stories()
