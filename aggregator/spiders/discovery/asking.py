"""The asking for the documents of a source: conditionally, and with a record of each in the page log."""

import asyncio
import logging
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from hashlib import sha256
from typing import TYPE_CHECKING, ParamSpec, TypeVar

from scrapy import Request
from scrapy.http import Response

from aggregator.errors import REFUSALS
from aggregator.fetch.reasons import SUCCESS, reason
from aggregator.fetch.transfer.wholeness import is_list
from aggregator.model import PageRecord
from aggregator.spiders.discovery.headers import text, validators
from aggregator.spiders.discovery.site import Site
from aggregator.text.urls import BadUrl, canonical

if TYPE_CHECKING:
    from aggregator.pipeline.run import Run

P = ParamSpec("P")
T = TypeVar("T")
log = logging.getLogger(__name__)
SILENT = frozenset(  # reasons that concern the whole host: its other pages would fail in the same way
    {"dns", "refused", "timeout", "reset", "tls", "left alone", "no network", "robots unreachable", "stopped"}
)
TRUST = timedelta(days=1)  # after which "not modified" is not believed: some servers say it for ever


@dataclass(slots=True)
class Look:
    """One look at a feed, sitemap or listing, with its further pages.

    is_trial: whether it is a guess, whose failure is none of the site's. documents: their records, written when all is
    read. was_whole: whether an earlier crawl read it to its end. stories: links of the site's stories. reason: of the
    last failure.
    """

    is_trial: bool = False
    documents: list[PageRecord] = field(default_factory=list)
    is_whole: bool = True
    was_whole: bool = False
    stories: int = 0
    reason: str = ""

    @property
    def works(self) -> bool:
        """Whether it could be read, though one of its further documents may have failed."""
        return self.is_whole or self.stories > 0


def _is_document(response: Response) -> bool:
    """Whether the answer is a document: some servers give a whole feed with the status of an error."""
    if response.status in SUCCESS:
        return response.status == 200 or bool(response.body.strip())
    return response.status not in REFUSALS and is_list(response.body)


class Asking:
    """Asks for documents as a crawl does, and accounts for them."""

    def __init__(self, spider: Site, run: "Run", now: datetime, *, is_whole: bool = False) -> None:
        self._is_whole = is_whole
        self._spider = spider
        self._run = run
        self._now = now

    async def ask(self, look: Look, url: str, max_bytes: int | None = None, accept: str = "") -> Response | None:
        """The document, if it can be had and is another than last time; its record waits in the look.

        On trial it is given also if it is the same as last time.

        max_bytes: what it may have, if that is more than DOWNLOAD_MAXSIZE. accept: the header, if not that of a page.
        """
        try:
            key = canonical(url)
        except BadUrl as error:
            log.warning("%s", error)
            self.fail(look, url, "bad address")
            return None
        known = (await self._run.known([key])).get(key)
        look.was_whole |= known is not None and known.content_hash is not None
        engine = self._spider.crawler.engine
        if engine is None:
            raise RuntimeError(f"the spider {self._spider.name!r} runs without an engine; start it by a crawl")
        is_old = known is not None and known.checked is not None and self._now - known.checked > TRUST
        headers = {} if look.is_trial or is_old or self._is_whole else validators(known)
        if accept:
            headers["Accept"] = accept
        meta = {"download_maxsize": max_bytes} if max_bytes else {}
        try:
            response = await engine.download_async(Request(url, headers=headers, dont_filter=True, meta=meta))
        except Exception as error:  # noqa: BLE001 - whatever ails one source must not stop the others
            look.documents += [known] if known else []
            self.fail(look, url, getattr(error, "cause", "") or reason(error))  # of a robots.txt the failure behind it
            return None
        if _is_document(response):
            record = known or PageRecord(key, self._spider.name, self._now)
            look.documents.append(self._document(record, url, response))
            return response
        if response.status != 304:
            look.documents += [known] if known else []  # next time it is asked for without conditions
            self.fail(look, url, reason(response.status))
        return None

    def _document(self, record: PageRecord, url: str, response: Response) -> PageRecord:
        return replace(
            record,
            checked=self._now,
            etag=text(response.headers.get("ETag")),
            last_modified=text(response.headers.get("Last-Modified")),
            content_hash=sha256(response.body).hexdigest()[:32],
            address="" if url == record.url else url,
        )

    async def read(self, look: Look, url: str, read: Callable[P, T], *args: P.args, **kwargs: P.kwargs) -> T | None:
        """What *read* makes of a document, in a thread: a hostile one takes seconds."""
        try:
            return await asyncio.to_thread(read, *args, **kwargs)
        except Exception as error:  # noqa: BLE001 - what parsers raise of hostile input is not foreseen
            log.log(logging.INFO if look.is_trial else logging.WARNING, "unreadable site=%s: %s", self._name, error)
            self.fail(look, url, "unreadable")
            return None

    def fail(self, look: Look, url: str, why: str) -> None:
        """Account for a document that could not be had or read."""
        look.is_whole, look.reason = False, why
        level = logging.INFO if look.is_trial or why in SILENT else logging.WARNING
        log.log(level, "source failed site=%s reason=%s %s", self._name, why, url)
        if not look.is_trial:
            self._run.tally(self._name).discovery_failed[why] += 1

    async def close(self, look: Look) -> None:
        """Write the documents' records; without validators if not all was read, so that all is read next time."""
        self._run.tally(self._name).sources += look.works and (look.stories > 0 or not look.is_trial)
        for record in look.documents:
            whole = record if look.is_whole else replace(record, content_hash=None, etag=None, last_modified=None)
            await self._run.log(whole)

    @property
    def _name(self) -> str:
        return self._spider.name
