"""The page log on Elasticsearch. `Index` documents the methods."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import datetime
from functools import reduce

from aggregator.index.elastic.documents import StoredDocument, conflict_retries, hash_id, read_documents
from aggregator.index.elastic.mapping import page_document, page_record, without_surrogates
from aggregator.index.elastic.server import ElasticServer
from aggregator.index.elastic.writes import BATCH_SIZE, BulkAction, bulk_write
from aggregator.index.epoch import to_microseconds
from aggregator.index.pagelog import merge_page_record
from aggregator.model import PageRecord
from aggregator.utils.printable import replace_surrogates


class ElasticPageLog:
    """index: the read alias. Writes go to the same name with "-write"."""

    def __init__(self, server: ElasticServer, index: str) -> None:
        self._server = server
        self._index = index
        self._write_alias = f"{index}-write"

    def get_pages(self, urls: Sequence[str]) -> tuple[PageRecord | None, ...]:
        """Return the record of each URL in the page log, or None for an unknown one. They are read in real time."""
        return tuple(map(_parse_record, self._read(urls)))

    def put_pages(self, records: Collection[PageRecord]) -> None:
        """Insert records into the page log, or merge them with the stored ones.

        Without conflicts, each batch takes one read and one write.
        """
        try:
            self._put(records)
        except UnicodeEncodeError:  # a lone surrogate is too rare to check for in advance
            self._put([without_surrogates(record) for record in records])

    def due_pages(self, site: str, now: datetime, limit: int) -> tuple[PageRecord, ...]:
        """Return up to `limit` of the site's pages that are due to be fetched, the most overdue first.

        It refreshes first, to see recent writes.
        """
        self._server.refresh(self._index)
        filters = [
            {"term": {"site": replace_surrogates(site)}},
            {"range": {"next_due_us": {"lte": to_microseconds(now)}}},
        ]
        body = {"query": {"bool": {"filter": filters}}, "sort": ["next_due_us", "url"]}
        return tuple(page_record(hit["_source"]) for hit in self._server.iter_hits(body, self._index, limit))

    def scan_pages(self, site: str | None) -> Iterator[PageRecord]:
        """Yield the page log of one site, or of all, sorted by URL. It refreshes first, to see recent writes."""
        self._server.refresh(self._index)
        filters = [] if site is None else [{"term": {"site": replace_surrogates(site)}}]
        body = {"query": {"bool": {"filter": filters}}, "sort": ["url"]}
        return (page_record(hit["_source"]) for hit in self._server.iter_hits(body, self._index))

    def delete_pages(self, urls: Collection[str]) -> int:
        """Return how many existed."""
        ids = sorted({hash_id(url) for url in urls})
        versions = bulk_write(self._server, [BulkAction(self._write_alias, id, None) for id in ids])
        return sum(version is not None for version in versions)

    def _read(self, urls: Collection[str]) -> list[StoredDocument]:
        return read_documents(self._server, [(self._index, hash_id(url)) for url in urls])

    def _put(self, records: Collection[PageRecord]) -> None:
        by_url: dict[str, list[PageRecord]] = {}
        for record in records:
            by_url.setdefault(record.url, []).append(record)
        urls = list(by_url)
        for start in range(0, len(urls), BATCH_SIZE):
            remaining = urls[start : start + BATCH_SIZE]
            for _ in conflict_retries():
                remaining = self._try_merge({url: by_url[url] for url in remaining})
                if not remaining:
                    break

    def _try_merge(self, by_url: Mapping[str, Sequence[PageRecord]]) -> list[str]:
        """Read, merge and write once. Returns the URLs that had a version conflict."""
        actions = {}
        for (url, records), document in zip(by_url.items(), self._read(by_url), strict=True):
            stored = _parse_record(document)
            merged = reduce(merge_page_record, records[1:], merge_page_record(stored, records[0]))
            if merged != stored:
                actions[url] = BulkAction(self._write_alias, hash_id(url), page_document(merged), document.version)
        versions = bulk_write(self._server, list(actions.values()))
        return [url for url, version in zip(actions, versions, strict=True) if version is None]


def _parse_record(document: StoredDocument) -> PageRecord | None:
    return None if document.fields is None else page_record(document.fields)
