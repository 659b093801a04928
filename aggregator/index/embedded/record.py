"""The embedded index's record: stories, page log and register in one SQLite file; what is here is never lost."""

import json
import sqlite3
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import starmap
from pathlib import Path
from typing import Any

from msgspec import defstruct
from msgspec.json import Decoder
from msgspec.structs import asdict

from aggregator.dedupe.assignments import clustering_inputs, fallback_profile, story_time
from aggregator.index.base import IndexCounts
from aggregator.index.embedded.database import LISTED, STORIES, Database, decode_stories, read
from aggregator.index.embedded.record_pages import Pages
from aggregator.index.embedded.record_places import RecordPlaces, free, note, regroup, wait
from aggregator.index.embedded.record_register import Register
from aggregator.index.embedded.remake import Remake, begin
from aggregator.index.epoch import optional_datetime, to_microseconds
from aggregator.index.old_verdicts import without_old_verdict
from aggregator.model import Story, to_dict, to_json
from aggregator.query.analysis import replace_surrogates
from aggregator.revisions.merge import merge_story, retag

SLICE = 500  # stories of which a few fields are read at once
PART = 100  # whole stories read at once: long ones take 50 kB each
FEW = 200  # stories that are kept in memory for the next who asks; of more, most would be gone by then
PAGE = 50  # the same for stories that are asked for by their ids: a web page shows no more, a desk takes more at once

_PLACE = ("duplicate_of", "duplicate_kind", "cluster", "joined")  # columns of their own, as they change most
# As bytes, which the parser takes. Texts would be decoded and encoded again, a sixth of the time that stories take.
_PLACED = ", ".join(f"'{name}', {name}" for name in _PLACE)
_STORED = f"CAST(story AS BLOB), CAST(json_object({_PLACED}) AS BLOB)"
_COLUMNS = ("id", "site", "published", "at", "first_seen", *_PLACE, "story")
_UPSERT = f"""
INSERT INTO stories ({", ".join(_COLUMNS)}) VALUES ({", ".join("?" * len(_COLUMNS))})
ON CONFLICT (id) DO UPDATE SET {", ".join(f"{name} = excluded.{name}" for name in _COLUMNS[1:])}
"""


class Record:
    """What the embedded index holds; every change of a story is also noted for the inverted index, which follows."""

    def __init__(self, file: Path) -> None:
        self._database = Database(file)
        self.pages = Pages(self._database)
        self.register = Register(self._database)
        self.places = RecordPlaces(self._database)
        self.remake = Remake(self._database)

    def close(self) -> None:
        """Let go of the file; it is opened again when it is needed."""
        self._database.close()

    def copy_to(self, file: Path) -> None:
        """See `EmbeddedIndex.copy_to`."""
        self._database.copy_to(file)

    def put(self, stories: Sequence[Story]) -> tuple[Story, ...]:
        """See `Index.put`."""
        stories = [without_old_verdict(story) for story in stories]
        try:
            return self._put(stories)
        except ValueError:  # a lone surrogate somewhere; rare, so it is looked for only now
            return self._put(decode_stories(map(_encoded, stories)))

    def _put(self, stories: Sequence[Story]) -> tuple[Story, ...]:
        with self._database.writing() as db:
            before = _stored(db, {story.id for story in stories})
            after = dict(before)
            for story in stories:
                after[story.id] = merge_story(after.get(story.id), story)
            changed = [story for key, story in after.items() if before.get(key) != story]
            db.executemany(_UPSERT, map(_columns, changed))
            note(db, [story.id for story in changed])
            moved = [
                one
                for one in changed
                if one.id not in before or clustering_inputs(one) != clustering_inputs(before[one.id])
            ]
            _keep_profiles(db, moved)
            wait(db, [story.id for story in moved])
        return tuple(after[story.id] for story in stories)

    def load(self, stories: Sequence[Story]) -> None:
        """See `Index.load`."""
        latest = {story.id: without_old_verdict(story) for story in stories}
        with self._database.writing() as db:
            db.executemany(_UPSERT, map(_columns, latest.values()))
            _keep_profiles(db, latest.values())
            wait(db, [story.id for story in latest.values() if story.cluster is None])
            note(db, latest)

    def retag(self, stories: Sequence[Story]) -> int:
        """See `Index.retag`."""
        stories = [without_old_verdict(story) for story in stories]
        with self._database.writing() as db:
            before = _stored(db, {story.id for story in stories})
            tagged = [(before[story.id], story) for story in stories if story.id in before]
            after = [(stored, retag(stored, story)) for stored, story in tagged]
            changed = [new for stored, new in after if new != stored]
            db.executemany(_UPSERT, map(_columns, changed))
            note(db, [story.id for story in changed])
        return len(changed)

    def regroup(self, clusters: Mapping[str, str], by: str) -> int:
        """See `Index.regroup`."""
        with self._database.writing() as db:
            return regroup(db, clusters, by)

    def get(self, ids: Sequence[str]) -> tuple[Story | None, ...]:
        """See `Index.get`."""
        wanted = [replace_surrogates(key) for key in ids]
        with self._database.reading() as db:
            texts = _written(db, wanted)
            found = STORIES.read(texts) if len(wanted) <= PAGE else decode_stories(texts)
        stored = {story.id: story for story in found}
        return tuple(stored.get(key) for key in wanted)

    def delete(self, ids: Collection[str]) -> int:
        """See `Index.delete`."""
        with self._database.writing() as db:
            gone = _stored(db, [replace_surrogates(key) for key in ids])
            note(db, gone)
            for table in ("profiles", "waiting", "stories"):  # the last one, by which the others are found
                found = f"SELECT row FROM stories WHERE id IN {LISTED}"
                db.execute(f"DELETE FROM {table} WHERE row IN ({found})", (json.dumps([*gone]),))
            free(db, gone)
        return len(gone)

    def counts(self, size_bytes: int) -> IndexCounts:
        """See `Index.counts`."""
        with self._database.reading() as db:
            stories, duplicates, sites, newest = db.execute(
                "SELECT (SELECT count(*) FROM stories), "
                "(SELECT count(*) FROM stories WHERE duplicate_of IS NOT NULL), "
                "(SELECT count(DISTINCT site) FROM stories), (SELECT max(published) FROM stories)"
            ).fetchone()
            pages = db.execute("SELECT count(*) FROM pages").fetchone()[0]
        return IndexCounts(stories, duplicates, pages, sites, size_bytes, optional_datetime(newest))

    def texts(self, rows: Collection[int]) -> dict[int, tuple[str, bytes]]:
        """The stories in the rows as (id, JSON object); a story deleted since is missing."""
        with self._database.reading() as db:
            return _texts(db, rows)

    def stories(self, rows: Collection[int]) -> dict[int, Story]:
        """The stories in the rows; a story deleted since is missing."""
        with self._database.reading() as db:
            return _in_rows(db, rows)

    def walk(self, rows: Collection[int]) -> Iterator[Story]:
        """The stories in the rows as they are now, by published (None last) and id, whatever is written meanwhile."""
        walk = self._walk(rows)
        next(walk)  # so that "now" is the moment of the call
        return (story for story in walk if story)

    def _walk(self, rows: Collection[int]) -> Iterator[Story | None]:
        ordered = f"SELECT row FROM stories WHERE row IN {LISTED} ORDER BY published IS NULL, published, id"
        with self._database.reading() as db:
            db.execute("BEGIN")
            order = [row for (row,) in db.execute(ordered, (json.dumps([*rows]),))]
            yield None
            for start in range(0, len(order), PART):
                slice_ = order[start : start + PART]
                stories = _in_rows(db, slice_, is_again=len(order) <= FEW)
                yield from map(stories.__getitem__, slice_)
            db.execute("COMMIT")

    def glance(self, rows: Collection[int], fields: Sequence[str]) -> Iterator[dict[str, Any]]:
        """Some fields of the stories in the rows; a story deleted since is missing."""
        asked, wanted = f"SELECT CAST(story AS BLOB) FROM stories WHERE row IN {LISTED}", sorted(rows)
        some = Decoder(defstruct("Some", [(field, Any, None) for field in fields]))  # passes over the other fields
        for start in range(0, len(wanted), SLICE):
            with self._database.reading() as db:
                texts = db.execute(asked, (json.dumps(wanted[start : start + SLICE]),))
                found = [asdict(some.decode(text)) for (text,) in texts]
            yield from found

    def pending(self, limit: int) -> tuple[int, list[int]]:
        """(seq, rows): the rows that changed first, up to and with the change numbered seq.

        seq is 0 if the inverted index has followed all changes. What a new one has yet to take over is not among them:
        that is told by `remake`.
        """
        with self._database.reading() as db:
            changes = db.execute("SELECT seq, row FROM changes WHERE seq > 0 ORDER BY seq LIMIT ?", (limit,)).fetchall()
        return (changes[-1][0] if changes else 0), sorted({row for _, row in changes})

    def parts(self, rows: Sequence[int]) -> Iterator[dict[int, Story | None]]:
        """What the rows hold now, some rows at a time: 1,000 long stories take 130 MB. A deleted story is None."""
        for start in range(0, len(rows), PART):
            part = rows[start : start + PART]
            stories = self._read_and_migrate(part)
            yield {row: stories.get(row) for row in part}

    def _read_and_migrate(self, rows: Collection[int]) -> dict[int, Story]:
        """Read stories for indexing, and write back those that had an old verdict, unless they changed meanwhile."""
        with self._database.reading() as db:
            select = f"SELECT row, {_STORED} FROM stories WHERE row IN {LISTED}"
            records = db.execute(select, (json.dumps([*rows]),)).fetchall()
        stories, updates = {}, []
        for row, text, place in records:
            (stored,) = read(Story, [_whole(text, place)])
            stories[row] = without_old_verdict(stored)
            if stories[row] is not stored:
                updates.append((to_json(stories[row]), row, text))
        if updates:
            with self._database.writing() as db:
                db.executemany("UPDATE stories SET story = ? WHERE row = ? AND CAST(story AS BLOB) = ?", updates)
        return stories

    def last_change(self) -> int:
        """The number of the last change that the inverted index has not followed; 0 if there is none."""
        with self._database.reading() as db:
            return int(db.execute("SELECT max(0, coalesce(max(seq), 0)) FROM changes").fetchone()[0])

    def is_behind(self) -> bool:
        """Whether the inverted index lacks any change, or has yet to take a story over."""
        with self._database.reading() as db:
            return bool(db.execute("SELECT EXISTS (SELECT 1 FROM changes)").fetchone()[0])

    def is_followed(self, seq: int) -> bool:
        """Whether the inverted index has followed all changes up to and with *seq*."""
        with self._database.reading() as db:
            found = db.execute("SELECT 1 FROM changes WHERE seq BETWEEN 1 AND ? LIMIT 1", (seq,)).fetchone()
        return found is None

    def followed(self, seq: int, name: str) -> bool:
        """Note that the inverted index has followed them, if *name* still is the one in use; whether it is."""
        with self._database.writing() as db:
            is_used = db.execute("UPDATE fulltext SET commits = commits + 1 WHERE name = ?", (name,)).rowcount == 1
            if is_used:
                db.execute("DELETE FROM changes WHERE seq BETWEEN 1 AND ?", (seq,))
        return is_used

    def size(self) -> tuple[int, bool]:
        """(stories, whether the inverted index has followed all of them)."""
        with self._database.reading() as db:
            size, follows = db.execute(
                "SELECT (SELECT count(*) FROM stories), NOT EXISTS (SELECT 1 FROM changes)"
            ).fetchone()
        return size, bool(follows)

    def fulltext(self) -> tuple[str, int]:
        """The folder's name of the inverted index, empty before the first, and how often it was committed."""
        with self._database.reading() as db:
            name, commits = db.execute("SELECT name, commits FROM fulltext").fetchone()
        return name, commits

    def standing(self) -> tuple[str, int, bool, bool]:
        """As `fulltext`; whether the inverted index has all stories of before it was made; and `is_behind`."""
        asked = "NOT EXISTS (SELECT 1 FROM changes WHERE seq < 0), EXISTS (SELECT 1 FROM changes)"
        with self._database.reading() as db:
            name, commits, is_whole, is_behind = db.execute(f"SELECT name, commits, {asked} FROM fulltext").fetchone()
        return name, commits, bool(is_whole), bool(is_behind)

    def start_over(self, old: str, new: str) -> None:
        """Have the inverted index *new*, which is empty, take all stories over, if *old* still is the one in use."""
        with self._database.writing() as db:
            if db.execute("UPDATE fulltext SET name = ? WHERE name = ?", (new, old)).rowcount:
                begin(db)


def _encoded(story: Story) -> str:
    return replace_surrogates(json.dumps(to_dict(story), ensure_ascii=False))


def _whole(text: bytes, place: bytes) -> bytes:
    """The stored text with the place, which repeats fields of it; of a repeated field the last value counts."""
    return b"%b,%b" % (text[:-1], place[1:])


def _columns(story: Story) -> tuple[str | int | None, ...]:
    published = None if story.published is None else to_microseconds(story.published)
    at, first_seen = to_microseconds(story_time(story)), to_microseconds(story.first_seen)
    place = story.duplicate_of, story.duplicate_kind, story.cluster or story.id, story.joined
    return story.id, story.site, published, at, first_seen, *place, to_json(story)


def _keep_profiles(db: sqlite3.Connection, stories: Iterable[Story]) -> None:
    """Keep what stories are compared by beside their texts, which are long."""
    rows = ((to_json(one.profile or fallback_profile(one.title, one.body)), one.id) for one in stories)
    db.executemany("INSERT OR REPLACE INTO profiles (profile, row) SELECT ?, row FROM stories WHERE id = ?", rows)


def _stored(db: sqlite3.Connection, ids: Collection[str]) -> dict[str, Story]:
    return {story.id: story for story in decode_stories(_written(db, ids))}


def _written(db: sqlite3.Connection, ids: Collection[str]) -> Iterator[bytes]:
    """The stories of these ids as JSON objects."""
    found = db.execute(f"SELECT {_STORED} FROM stories WHERE id IN {LISTED}", (json.dumps([*ids]),))
    return starmap(_whole, found)


def _in_rows(db: sqlite3.Connection, rows: Collection[int], *, is_again: bool = False) -> dict[int, Story]:
    """The stories in the rows. is_again: somebody may soon ask for the same ones, as for those of a day."""
    found = _texts(db, rows)
    texts = (text for _, text in found.values())
    return dict(zip(found, STORIES.read(texts) if is_again else decode_stories(texts), strict=True))


def _texts(db: sqlite3.Connection, rows: Collection[int]) -> dict[int, tuple[str, bytes]]:
    found = db.execute(f"SELECT row, id, {_STORED} FROM stories WHERE row IN {LISTED}", (json.dumps([*rows]),))
    return {row: (key, _whole(*text)) for row, key, *text in found}
