"""The page log in SQLite."""

import json
import sqlite3
from collections.abc import Collection, Iterator, Sequence
from datetime import datetime

from aggregator.index.embedded.database import JSON_LIST, Database, decode_objects
from aggregator.index.epoch import to_microseconds
from aggregator.index.pagelog import merge_page_record
from aggregator.model import PageRecord
from aggregator.serialization import to_dict
from aggregator.utils.printable import replace_surrogates

CHUNK_SIZE = 500

_UPSERT = """
INSERT INTO pages (url, site, next_due, record) VALUES (?, ?, ?, ?)
ON CONFLICT (url) DO UPDATE SET site = excluded.site, next_due = excluded.next_due, record = excluded.record
"""


class SqlitePageLog:
    """One row per URL, with the `PageRecord` as JSON."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def get_pages(self, urls: Sequence[str]) -> tuple[PageRecord | None, ...]:
        """Return the record of each URL in the page log, or None for an unknown one. See `Index.get_pages`."""
        stored_urls = [replace_surrogates(url) for url in urls]
        with self._database.connection() as db:
            by_url = _select_records(db, stored_urls)
        return tuple(by_url.get(url) for url in stored_urls)

    def put_pages(self, records: Collection[PageRecord]) -> None:
        """Insert records into the page log, or merge them with the stored ones. See `Index.put_pages`."""
        urls = [replace_surrogates(record.url) for record in records]
        with self._database.transaction() as db:
            by_url = _select_records(db, urls)
            for url, record in zip(urls, records, strict=True):
                by_url[url] = merge_page_record(by_url.get(url), record)
            db.executemany(_UPSERT, (_column_values(url, record) for url, record in by_url.items()))

    def due_pages(self, site: str, now: datetime, limit: int) -> tuple[PageRecord, ...]:
        """Return the site's pages that are due to be fetched, the most overdue first. See `Index.due_pages`."""
        select = "SELECT record FROM pages WHERE site = ? AND next_due <= ? ORDER BY next_due, url LIMIT ?"
        with self._database.connection() as db:
            rows = db.execute(select, (replace_surrogates(site), to_microseconds(now), max(0, limit))).fetchall()
        return tuple(decode_objects(PageRecord, (text for (text,) in rows)))

    def scan_pages(self, site: str | None) -> Iterator[PageRecord]:
        """Yield the page log of one site, or of all, sorted by URL. See `Index.scan_pages`."""
        site_filter, site_values = ("", ()) if site is None else ("AND site = ?", (replace_surrogates(site),))
        select = f"SELECT url, record FROM pages WHERE url > ? {site_filter} ORDER BY url LIMIT {CHUNK_SIZE}"
        last_url = ""
        while True:
            with self._database.connection() as db:
                rows = db.execute(select, (last_url, *site_values)).fetchall()
            yield from decode_objects(PageRecord, (text for _, text in rows))
            if len(rows) < CHUNK_SIZE:
                return
            last_url = rows[-1][0]

    def delete_pages(self, urls: Collection[str]) -> int:
        """Remove URLs from the page log, and return how many existed. See `Index.delete_pages`."""
        stored_urls = [replace_surrogates(url) for url in urls]
        with self._database.transaction() as db:
            return db.execute(f"DELETE FROM pages WHERE url IN {JSON_LIST}", (json.dumps(stored_urls),)).rowcount


def _column_values(url: str, record: PageRecord) -> tuple[str | int | None, ...]:
    due_us = None if record.next_due is None or record.dead is not None else to_microseconds(record.next_due)
    text = json.dumps(to_dict(record), ensure_ascii=False)
    return url, replace_surrogates(record.site), due_us, replace_surrogates(text)


def _select_records(db: sqlite3.Connection, urls: list[str]) -> dict[str, PageRecord]:
    texts = dict(db.execute(f"SELECT url, record FROM pages WHERE url IN {JSON_LIST}", (json.dumps(urls),)))
    return dict(zip(texts, decode_objects(PageRecord, texts.values()), strict=True))
