"""The noting of links: every story that a source names is in the page log before the source counts as read."""

import asyncio
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from aggregator.model import PageRecord
from aggregator.spiders.discovery.links import Link
from aggregator.spiders.discovery.site import Site
from aggregator.text.urls import canonical, plain

if TYPE_CHECKING:
    from aggregator.pipeline.run import Run

LOOKUP = 1000  # URLs asked of the page log at a time
AHEAD = timedelta(days=1)  # a link dated later than this from now is taken as undated


@dataclass(frozen=True, slots=True)
class Found:
    """A story's link, and what the page log says of it."""

    link: Link
    record: PageRecord


@dataclass(frozen=True, slots=True)
class Noted:
    """What a document came to. stories: links of the site's stories. unknown: those that the page log did not have."""

    stories: int = 0
    unknown: int = 0


class Notes:
    """The stories that were found in one look at a site. found: by canonical URL."""

    def __init__(self, spider: Site, run: "Run", now: datetime) -> None:
        self.found: dict[str, Found] = {}
        self._spider = spider
        self._run = run
        self._now = now

    async def note(self, links: Iterable[Link], since: datetime | None = None) -> Noted:
        """Note the stories among the links, the unknown ones in the page log too.

        since: leave out what is older or has no date. Raises IndexUnavailable.
        """
        wanted = await asyncio.to_thread(self._wanted, links, since)  # 2000 links take a tenth of a second
        fresh = {key: link for key, link in wanted.items() if key not in self.found}
        known = await self._known(tuple(fresh))
        unknown = [self._pending(key, link) for key, link in fresh.items() if key not in known]
        await asyncio.gather(*map(self._run.log, unknown))
        known.update((record.url, record) for record in unknown)
        self.found.update((known[key].url, Found(link, known[key])) for key, link in fresh.items())
        return Noted(len(wanted), len(unknown))

    def is_recent(self, link: Link) -> bool:
        """Whether a link is undated, or no older than the site's stories are wanted."""
        return link.published is None or link.published >= self._now - timedelta(days=self._spider.max_age_days)

    def _wanted(self, links: Iterable[Link], since: datetime | None) -> dict[str, Link]:
        wanted: dict[str, Link] = {}
        for link in links:
            is_new = since is None or (link.published is not None and link.published >= since)
            if is_new and self.is_recent(link) and self._spider.is_story(link.url):
                key = canonical(link.url)  # is_story has seen that it is an address
                if not self._run.gate.forgotten.has(self._spider.name, key):
                    wanted.setdefault(key, link)
        return wanted

    async def _known(self, keys: Sequence[str]) -> dict[str, PageRecord]:
        """The records of canonical URLs; those of a site that has moved also under their address before the move."""
        known: dict[str, PageRecord] = {}
        for start in range(0, len(keys), LOOKUP):
            known.update(await self._run.known(keys[start : start + LOOKUP]))
        earlier = {name: key for key in keys if key not in known for name in self._spider.names(key)}
        for start in range(0, len(earlier), LOOKUP):
            records = await self._run.known(tuple(earlier)[start : start + LOOKUP])
            known.update((earlier[name], record) for name, record in records.items())
        return known

    def _pending(self, key: str, link: Link) -> PageRecord:
        at = link.published if link.published and link.published <= self._now + AHEAD else None
        address = plain(link.url)
        return PageRecord(
            url=key,
            site=self._spider.name,
            first_seen=self._now,
            published=at,  # until the page is read, so that the newest are asked for first
            listed=at if link.headline else None,  # else it is the page's last change, as a plain sitemap has it
            next_due=self._now,
            address="" if address == key else address,
        )
