"""Fetches feeds, sitemaps and listing pages with conditional requests, and records them in the page log."""

import asyncio
import logging
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from hashlib import sha256

from scrapy import Request
from scrapy.http import Response

from aggregator.crawl.discovery.headers import conditional_headers, decode_header
from aggregator.crawl.discovery.limits import describe_size_limit
from aggregator.crawl.discovery.scope import Scope
from aggregator.crawl.discovery.site import Site
from aggregator.errors import BLOCKED_STATUSES
from aggregator.fetch.failures import TooLarge
from aggregator.fetch.reason_groups import HOST_FAILURES, LONG_DELAY
from aggregator.fetch.reasons import SUCCESS, failure_reason
from aggregator.fetch.transfer.truncation import has_feed_end_tag
from aggregator.model import PageRecord
from aggregator.pipeline.run import Run
from aggregator.utils.urls import BadUrl, canonical_source

log = logging.getLogger(__name__)
MAX_VALIDATOR_AGE = timedelta(days=1)  # then a source is fetched unconditionally: some servers answer 304 for ever


@dataclass(slots=True)
class SourcePoll:
    """The progress of reading one feed, sitemap or listing, including its further pages.

    is_trial: the URL is only a guess, so its failure does not count against the site.
    documents: the page log records of its documents, which are written at the end.
    is_complete: no document has failed. was_complete: an earlier crawl read it to its end.
    stories: the number of story links. reason: of the last failure.
    section: only stories with this path segment are taken. urls, dates: of its stories, including old ones.
    scope: if given, only the stories in it are taken.
    is_widened: it is a section's feed, and has redirected to that of the whole site. source: see `Headline`.
    was_read: an earlier crawl has read one of its documents, even if another one failed.
    is_deferred: none of its documents was requested; see `SourceFetcher`.
    """

    is_trial: bool = False
    documents: list[PageRecord] = field(default_factory=list)
    is_complete: bool = True
    was_complete: bool = False
    stories: int = 0
    reason: str = ""
    section: str = ""
    urls: list[str] = field(default_factory=list)
    dates: list[datetime] = field(default_factory=list)
    scope: Scope | None = None
    is_widened: bool = False
    source: str = ""
    was_read: bool = False
    is_deferred: bool = False

    @property
    def works(self) -> bool:
        """Whether the source could be read, even if one of its further documents failed."""
        return self.is_complete or self.stories > 0

    @property
    def is_out_of_scope(self) -> bool:
        """Whether a source that is limited to a scope was read, and has no link in it."""
        return self.scope is not None and bool(self.documents) and not self.urls

    def forget_validators(self) -> None:
        """Make the next crawl fetch the latest document unconditionally."""
        self.documents[-1] = replace(self.documents[-1], etag=None, last_modified=None)


class SourceFetcher:
    """Downloads and parses the documents of a site's sources, and counts their failures.

    unconditional: fetch documents even if they have not changed.
    may_defer: leave the documents for which a long Crawl-delay leaves no time to the next crawl, and list them in
        `deferred`. The crawl's first document fails instead, because the next crawl would get no further.
    """

    def __init__(self, spider: Site, run: Run, now: datetime, *, unconditional: bool = False) -> None:
        self._spider = spider
        self._run = run
        self._now = now
        self._unconditional = unconditional
        self._request_count = 0
        self.may_defer = False
        self.deferred: list[str] = []

    async def fetch(
        self, poll: SourcePoll, url: str, max_bytes: int | None = None, accept: str = ""
    ) -> Response | None:
        """Fetch a feed, sitemap or listing, and return the response, or None if it failed, is unchanged or is deferred.

        A trial is fetched unconditionally.
        max_bytes: replaces DOWNLOAD_MAXSIZE. accept: replaces the default Accept header.
        """
        try:
            canonical_url = canonical_source(url)  # two feeds must not share their validators
        except BadUrl as error:
            log.warning("%s", error)
            self.record_failure(poll, url, "bad address")
            return None
        record = (await self._run.get_records([canonical_url])).get(canonical_url)
        poll.was_read |= record is not None
        poll.was_complete |= record is not None and record.content_hash is not None
        engine = self._spider.crawler.engine
        if engine is None:
            raise RuntimeError(f"The spider {self._spider.name!r} has no engine. Start it with a crawl command")
        headers = self._build_headers(poll, url, record, accept)
        meta = {"download_maxsize": max_bytes} if max_bytes else {}
        self._request_count += 1
        may_defer = self.may_defer and self._request_count > 1 and not poll.is_trial
        try:
            response = await engine.download_async(Request(url, headers=headers, dont_filter=True, meta=meta))
        except Exception as error:  # noqa: BLE001 - one failing source must not stop the others
            reason = getattr(error, "cause", "") or failure_reason(error)  # `cause`: why robots.txt failed
            if reason == LONG_DELAY and may_defer:
                self.deferred.append(url)
                self._run.counts_for(self._spider.name).discovery_failed[reason] += 1
                return None
            if reason == TooLarge.reason:
                limit_bytes = max_bytes or self._spider.config.download_maxsize
                self.log_limit(poll, url, describe_size_limit(limit_bytes))
        else:
            if _has_document(response):
                record = record or PageRecord(canonical_url, self._spider.name, self._now)
                poll.documents.append(self._update_record(record, url, response))
                # A sitemap index is kept while its sitemaps are fetched. Scrapy would count its own response against
                # RESPONSE_MAX_ACTIVE_SIZE all that time, and hold back each request for seconds.
                return response.copy()
            if response.status == 304:
                return None
            reason = failure_reason(response.status)
        if record:
            poll.documents.append(record)  # `finish` clears its validators
        self.record_failure(poll, url, reason)
        return None

    async def parse[**P, T](
        self, poll: SourcePoll, url: str, parser: Callable[P, T], *args: P.args, **kwargs: P.kwargs
    ) -> T | None:
        """Run *parser* and return its result. If it fails, record the source as unreadable and return None.

        The parser runs in a thread, because hostile input takes seconds.
        """
        try:
            return await asyncio.to_thread(parser, *args, **kwargs)
        except Exception as error:  # noqa: BLE001 - parsers can raise anything on hostile input
            level = logging.INFO if poll.is_trial else logging.WARNING
            log.log(level, "unreadable site=%s: %s", self._spider.name, error)
            self.record_failure(poll, url, "unreadable")
            return None

    def log_limit(self, poll: SourcePoll, url: str, message: str) -> None:
        """Log that a limit has cut a document."""
        level = logging.INFO if poll.is_trial else logging.WARNING
        log.log(level, "source cut site=%s %s: %s", self._spider.name, url, message)

    def record_failure(self, poll: SourcePoll, url: str, reason: str) -> None:
        """Log and count a document that could not be fetched or parsed."""
        poll.is_complete = False
        poll.reason = reason
        level = logging.INFO if poll.is_trial or reason in HOST_FAILURES else logging.WARNING
        log.log(level, "source failed site=%s reason=%s %s", self._spider.name, reason, url)
        if not poll.is_trial:
            self._run.counts_for(self._spider.name).discovery_failed[reason] += 1

    async def finish(self, poll: SourcePoll) -> None:
        """Write the documents' records. After a failure they get no validators, so the next crawl reads them all."""
        if poll.works and (poll.stories > 0 or not poll.is_trial):
            self._run.counts_for(self._spider.name).sources += 1
        for record in poll.documents:
            if not poll.is_complete:
                record = replace(record, content_hash=None, etag=None, last_modified=None)
            await self._run.write_record(record)

    def _build_headers(self, poll: SourcePoll, url: str, record: PageRecord | None, accept: str) -> dict[str, str]:
        is_stale = (
            record is not None and record.checked is not None and abs(self._now - record.checked) > MAX_VALIDATOR_AGE
        )
        headers = {} if poll.is_trial or is_stale or self._unconditional else conditional_headers(record)
        headers |= self._spider.authorization(url)
        if accept:
            headers["Accept"] = accept
        return headers

    def _update_record(self, record: PageRecord, url: str, response: Response) -> PageRecord:
        return replace(
            record,
            checked=self._now,
            etag=decode_header(response.headers.get("ETag")),
            last_modified=decode_header(response.headers.get("Last-Modified")),
            content_hash=sha256(response.body).hexdigest()[:32],
            address="" if url == record.url else url,
        )


def _has_document(response: Response) -> bool:
    """Return whether the response has a document that is worth parsing.

    Some servers send a complete feed with an error status, and that counts too.
    """
    if response.status in SUCCESS:
        return response.status == 200 or bool(response.body.strip())
    return response.status not in BLOCKED_STATUSES and has_feed_end_tag(response.body)
