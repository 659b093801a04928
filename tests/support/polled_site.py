"""Runs the discovery phase of crawls on an invented site, which answers without a socket."""

import asyncio
import zlib
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from email.utils import format_datetime
from types import SimpleNamespace
from unittest.mock import Mock
from urllib.parse import urljoin

import time_machine
from scrapy import Request
from scrapy.http import Response

from aggregator.config import Config
from aggregator.crawl.discovery.recorder import DiscoveredStory
from aggregator.crawl.discovery.site import Site
from aggregator.crawl.discovery.sources import Discovery
from aggregator.crawl.discovery.state import DiscoveryState
from aggregator.index import Index
from aggregator.index.takedowns import TakedownCache
from aggregator.model import PageRecord
from aggregator.pipeline.stats.counts import CrawlCounts
from tests.support.clock import FakeClock

HOME = "https://news.example"
STORY_PREFIX = "odessa-quill-opens-bakery-"


@dataclass(frozen=True, slots=True)
class Entry:
    """A story as a source lists it. Tests call it by its name, which ends its URL."""

    name: str
    published: datetime | None = None
    folder: str = f"{HOME}/news"
    title: str = "Odessa Quill opens a bakery"

    @property
    def url(self) -> str:
        """Return the URL of the story."""
        return f"{self.folder}/{STORY_PREFIX}{self.name}"


class PolledSite:
    """A site's documents, and the page log of its crawls. Paths are relative to HOME, unless they are whole URLs.

    spec: the attributes of the spider. document_status: that with which it serves each document.
    is_out_of_time: a long Crawl-delay leaves a crawl no time for pages after its poll.
    requests, counts, found: those of the last poll.
    """

    def __init__(self, index: Index) -> None:
        self.clock = FakeClock()
        self.spec: dict[str, object] = {}
        self.document_status = 200
        self.is_out_of_time = False
        self.records: dict[str, PageRecord] = {}
        self.requests: list[Request] = []
        self.counts = CrawlCounts()
        self.found: dict[str, DiscoveredStory] = {}
        self._index = index
        self._config = Config.load()
        self._answers: dict[str, bytes | int | Exception] = {}
        self._redirects: dict[str, str] = {}

    def put(self, path: str, answer: str | int | Exception) -> None:
        """Answer the requests for a path with this text, this status or this error."""
        self._answers[urljoin(HOME, path)] = answer.encode() if isinstance(answer, str) else answer

    def redirect(self, path: str, target: str) -> None:
        """Redirect the requests for a path."""
        self._redirects[urljoin(HOME, path)] = urljoin(HOME, target)

    def put_feed(self, path: str, *entries: Entry | str, older: str = "", extra: str = "") -> None:
        """Serve an RSS feed. older: the path of its next page. extra: more markup for its channel."""
        if older:
            extra += f'<atom:link rel="next" href="{older}"/>'
        items = "".join(_format_item(entry) for entry in _as_entries(entries))
        self.put(path, f'<rss version="2.0"><channel><title>News</title>{extra}{items}</channel></rss>')

    def put_sitemap(self, path: str, *entries: Entry | str) -> None:
        """Serve a sitemap of stories."""
        urls = "".join(_format_location("url", entry.url, entry.published) for entry in _as_entries(entries))
        self.put(path, f"<urlset>{urls}</urlset>")

    def put_sitemap_index(self, path: str, children: dict[str, datetime | None]) -> None:
        """Serve an index of sitemaps. children: the time of each one's last change, by path."""
        sitemaps = "".join(_format_location("sitemap", HOME + child, changed) for child, changed in children.items())
        self.put(path, f"<sitemapindex>{sitemaps}</sitemapindex>")

    def put_listing(self, path: str, *entries: Entry | str, older: str = "", extra: str = "") -> None:
        """Serve a page with links to stories. older: the path of its next page. extra: more markup for its body."""
        if older:
            extra += f'<a rel="next" href="{older}">Older</a>'
        links = "".join(f'<a href="{entry.url}">{entry.title}</a>' for entry in _as_entries(entries))
        self.put(path, f"<html><body>{links}{extra}</body></html>")

    def poll(self, *, after: timedelta = timedelta(hours=1), again: bool = False) -> set[str]:
        """Let time pass, poll the sources, and return the names of the stories that have become due for a fetch."""
        self.clock.now += after
        self.requests = []
        self.counts = CrawlCounts()
        spider = self._make_spider()
        with time_machine.travel(self.clock(), tick=False):
            discovery = Discovery(spider, self._make_run(again=again), unconditional=again)
            asyncio.run(discovery.discover())
        self.found = discovery.found
        due_urls = [url for url, record in self.records.items() if record.next_due == self.clock()]
        return {url.rpartition(STORY_PREFIX)[2] for url in due_urls}

    @property
    def requested_paths(self) -> list[str]:
        """Return the paths that the last poll has requested, in order."""
        return [request.url.removeprefix(HOME) for request in self.requests]

    @property
    def state(self) -> DiscoveryState:
        """Return what the last poll has stored for the next."""
        return DiscoveryState.load(self._index, "news", self._make_spider().sources)

    def _make_spider(self) -> Site:
        spider = Site("news", **self.spec)
        spider.config = self._config
        spider.crawler = Mock(engine=SimpleNamespace(download_async=self._download))
        return spider

    def _make_run(self, *, again: bool) -> Mock:
        """Return the parts of a `Run` that discovery uses."""

        async def get_records(urls: Sequence[str]) -> dict[str, PageRecord]:
            return {url: self.records[url] for url in urls if url in self.records}

        async def write_record(record: PageRecord) -> None:
            self.records[record.url] = record

        async def due(site: str, limit: int) -> list[PageRecord]:
            return [record for record in self.records.values() if record.next_due][:limit]

        run = Mock(index=self._index, error=None, again=again, get_records=get_records, write_record=write_record)
        run.due = due
        run.counts_for = {"news": self.counts}.get
        run.is_out_of_time.return_value = self.is_out_of_time
        run.takedown_gate.takedowns = TakedownCache(self._index)
        return run

    async def _download(self, request: Request) -> Response:
        self.requests.append(request)
        url = self._redirects.get(request.url, request.url)
        answer = self._answers.get(url, 404)
        if isinstance(answer, Exception):
            raise answer
        if isinstance(answer, int):
            return Response(url, answer, request=request)
        etag = f'"{zlib.crc32(answer)}"'.encode()
        if request.headers.get("If-None-Match") == etag:
            return Response(url, 304, request=request)
        return Response(url, self.document_status, {"ETag": etag}, answer, request=request)


def _as_entries(entries: Sequence[Entry | str]) -> list[Entry]:
    return [Entry(entry) if isinstance(entry, str) else entry for entry in entries]


def _format_item(entry: Entry) -> str:
    date = f"<pubDate>{format_datetime(entry.published)}</pubDate>" if entry.published else ""
    return f"<item><title>{entry.title}</title><link>{entry.url}</link>{date}</item>"


def _format_location(tag: str, url: str, changed: datetime | None) -> str:
    date = f"<lastmod>{changed.isoformat()}</lastmod>" if changed else ""
    return f"<{tag}><loc>{url}</loc>{date}</{tag}>"
