"""The page log of the embedded index: one table of its SQLite file."""

import json
import sqlite3
from collections.abc import Collection, Iterator, Sequence
from datetime import datetime

from aggregator.index.embedded.database import LISTED, Database, read
from aggregator.index.epoch import to_microseconds
from aggregator.index.pagelog import merge_page_record
from aggregator.model import PageRecord, to_dict
from aggregator.query.analysis import replace_surrogates

SLICE = 500  # notes read at once

_NOTE_PAGE = """
INSERT INTO pages (url, site, next_due, record) VALUES (?, ?, ?, ?)
ON CONFLICT (url) DO UPDATE SET site = excluded.site, next_due = excluded.next_due, record = excluded.record
"""


class Pages:
    """What the embedded index notes of pages."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def get_pages(self, urls: Sequence[str]) -> tuple[PageRecord | None, ...]:
        """See `Index.records`."""
        wanted = [replace_surrogates(url) for url in urls]
        with self._database.reading() as db:
            known = _known(db, wanted)
        return tuple(known.get(url) for url in wanted)

    def put_pages(self, records: Collection[PageRecord]) -> None:
        """See `Index.record`."""
        with self._database.writing() as db:
            known = _known(db, [replace_surrogates(page.url) for page in records])
            for page in records:
                url = replace_surrogates(page.url)
                known[url] = merge_page_record(known.get(url), page)
            db.executemany(_NOTE_PAGE, (_page_columns(url, page) for url, page in known.items()))

    def due_pages(self, site: str, now: datetime, limit: int) -> tuple[PageRecord, ...]:
        """See `Index.due`."""
        asked = "SELECT record FROM pages WHERE site = ? AND next_due <= ? ORDER BY next_due, url LIMIT ?"
        with self._database.reading() as db:
            found = db.execute(asked, (replace_surrogates(site), to_microseconds(now), max(0, limit))).fetchall()
        return tuple(read(PageRecord, (text for (text,) in found)))

    def scan_pages(self, site: str | None) -> Iterator[PageRecord]:
        """See `Index.noted`."""
        which = "" if site is None else "AND site = ?"
        given = () if site is None else (replace_surrogates(site),)
        asked = f"SELECT url, record FROM pages WHERE url > ? {which} ORDER BY url LIMIT {SLICE}"
        last = ""
        while True:
            with self._database.reading() as db:
                found = db.execute(asked, (last, *given)).fetchall()
            yield from read(PageRecord, (text for _, text in found))
            if len(found) < SLICE:
                return
            last = found[-1][0]

    def delete_pages(self, urls: Collection[str]) -> int:
        """See `Index.unrecord`."""
        gone = json.dumps([*{replace_surrogates(url) for url in urls}])
        with self._database.writing() as db:
            return db.execute(f"DELETE FROM pages WHERE url IN {LISTED}", (gone,)).rowcount


def _page_columns(url: str, page: PageRecord) -> tuple[str | int | None, ...]:
    due = None if page.next_due is None or page.dead is not None else to_microseconds(page.next_due)
    return url, replace_surrogates(page.site), due, replace_surrogates(json.dumps(to_dict(page), ensure_ascii=False))


def _known(db: sqlite3.Connection, urls: Collection[str]) -> dict[str, PageRecord]:
    found = db.execute(f"SELECT url, record FROM pages WHERE url IN {LISTED}", (json.dumps([*urls]),)).fetchall()
    return dict(zip((url for url, _ in found), read(PageRecord, (text for _, text in found)), strict=True))
