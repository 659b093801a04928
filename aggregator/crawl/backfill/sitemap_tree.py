"""Walks through a site's sitemaps, one at a time and the newest first."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime

from aggregator.crawl.backfill import sitemap_dates
from aggregator.crawl.backfill.lists import ListFailed, ListReader
from aggregator.crawl.backfill.pages import BackfillPages
from aggregator.crawl.backfill.sitemap_dates import estimate_story_date, is_plainly_older
from aggregator.crawl.backfill.tally import find_date
from aggregator.crawl.discovery.links import Link
from aggregator.crawl.discovery.site import Source
from aggregator.crawl.discovery.sitemaps import may_list_stories
from aggregator.pipeline.stats.backfill_report import BackfillReport
from aggregator.pipeline.writing.backfill_pages import find_outcome

BATCH_SIZE = 200  # links that are looked up at once
SAMPLE_SIZE = 2  # pages that are fetched from each end of an undated sitemap, to find its newer end
MAX_OLD_IN_A_ROW = 1000  # pages of a series that one run fetches in vain
# So many links of a sitemap with one day as their <lastmod> may be old posts that were saved again. If the feeds
# cover the period, so many of them in a row are fetched in vain.
CROWD_SIZE = 50
MAX_CONFIRMATIONS = 2  # sitemaps in a row that are as old as their index says, after which it is believed
MAX_OUT_OF_SCOPE = 5  # sitemaps of a series in a row without a link in the scope, if the feeds have none either
MAX_DEPTH = 5  # of indexes in indexes; the protocol allows none
_STATIC_PAGES = re.compile(r"/(?:wp-sitemap-posts-page-\d+|page-sitemap\d*)\.xml")  # WordPress's "About us"
# Not "people", which is what French outlets call their celebrity news.
_PERSON_PAGES = re.compile(
    r"(?:/|sitemaps?[-_.]|posts-)persons?(?:[-_]?(?:sitemap|index|\d+))*(?:/|\.xml)", re.IGNORECASE
)

_Group = tuple[str, date | None]  # the name of a series, and the day of a crowd of its links or None for the others


@dataclass(frozen=True, slots=True)
class _Waiting:
    """A sitemap that is yet to be read. source: the one whose scope applies. latest: the date of its newest story.

    is_put_off: it comes after all others.
    """

    url: str
    source: Source
    latest: datetime
    depth: int = 0
    is_guess: bool = False
    is_put_off: bool = False


class SitemapTree:
    """The sitemaps of one site, with those that they lead to. Add the first ones, and then call `walk`."""

    def __init__(self, lists: ListReader, pages: BackfillPages, report: BackfillReport) -> None:
        self._lists = lists
        self._pages = pages
        self._report = report
        self._waiting: dict[str, _Waiting] = {}  # by URL
        self._visited: set[str] = set()
        self._old_in_a_row: Counter[_Group] = Counter()
        self._out_of_scope_in_a_row: Counter[str] = Counter()  # by series
        self._doubtful: list[list[_Waiting]] = []  # of each series, those that only a <lastmod> calls old, oldest first
        self._adjoining: list[list[_Waiting]] = []  # the same by their numbers, from each end that is not called old
        self._confirmed: set[str] = set()  # the URLs of those that have proved to be old

    def add(self, source: Source, *, is_guess: bool = False) -> None:
        """Add a sitemap. is_guess: nothing names it, so it need not exist."""
        self._enqueue(_Waiting(source.url, source, self._report.began, is_guess=is_guess))

    async def add_named(self, sitemaps: Sequence[Link], parent: _Waiting | None = None) -> None:
        """Add those of the sitemaps in robots.txt or in an index that may have stories since the day."""
        sitemaps = [link for link in sitemaps if _may_list_posts(link.url)]
        depth = parent.depth + 1 if parent else 0
        limit = parent.latest if parent else self._report.began
        for series in sitemap_dates.group_series(self._drop_stale_dates(sitemaps)):
            wanted, doubtful = [], []
            dated_by_name = sitemap_dates.date_series([Link(link.url) for link in series])
            for link, by_name in zip(sitemap_dates.date_series(series), dated_by_name, strict=True):
                latest = min(link.published or limit, limit)
                sitemap = _Waiting(link.url, self._choose_source(link.url, parent), latest, depth)
                if is_plainly_older(link.published, self._report.since):
                    self._report.has_older = True
                    if not is_plainly_older(by_name.published, self._report.since):
                        doubtful.append(sitemap)
                elif link.url not in self._visited and link.url not in self._waiting:
                    wanted.append(sitemap)
            self._doubtful.append(sorted(doubtful, key=lambda waiting: waiting.latest))
            if not is_plainly_older(series[-1].published, self._report.since):
                self._adjoining.append(doubtful[::-1])
            if not is_plainly_older(series[0].published, self._report.since):
                self._adjoining.append(doubtful)
            for sitemap in await self._order_series(wanted):
                self._enqueue(sitemap)

    async def walk(self) -> None:
        """Read the sitemaps that were added. While stories may be missing, doubt the dates of their indexes."""
        await self._read_waiting()
        # The stories of a misdated sitemap need not leave a gap that is long enough to be noticed.
        while self._adjoining and not self._report.is_covered_by_feeds:
            await self._check_dates(self._adjoining.pop(0))
        while self._doubtful and not self._report.covers_period:
            series = self._doubtful.pop(0)
            await self._check_dates(series[::-1])
            if not self._report.covers_period:  # some systems put new posts into their first sitemap
                await self._check_dates(series)

    async def _read_waiting(self) -> None:
        while self._waiting:
            sitemap = max(self._waiting.values(), key=lambda waiting: (not waiting.is_put_off, waiting.latest))
            del self._waiting[sitemap.url]
            self._visited.add(sitemap.url)
            try:
                await self._read(sitemap)
            except ListFailed as failure:
                self._lists.report_failure(sitemap.url, failure, is_guess=sitemap.is_guess)

    async def _check_dates(self, sitemaps: Sequence[_Waiting]) -> None:
        """Read sitemaps that their index calls too old, for as long as that proves wrong."""
        confirmations = 0
        for sitemap in sitemaps:
            if confirmations == MAX_CONFIRMATIONS:
                return
            if sitemap.url not in self._visited:
                is_newer = await self._read_if_newer(replace(sitemap, latest=self._report.began))
                if not is_newer:
                    self._confirmed.add(sitemap.url)
            confirmations = confirmations + 1 if sitemap.url in self._confirmed else 0

    async def _read_if_newer(self, sitemap: _Waiting) -> bool:
        """Return whether a sitemap leads to stories since the day, and fetch them if so."""
        self._visited.add(sitemap.url)
        try:
            children, links = await self._load(sitemap)
        except ListFailed as failure:
            self._lists.report_failure(sitemap.url, failure, is_guess=True)
            return False
        stories_before = self._report.days.total()
        await self.add_named(children, sitemap)
        await self._read_waiting()
        if await self._estimate_latest(links) <= self._report.since:
            return self._report.days.total() > stories_before
        await self._fetch_links(links, sitemap)
        return True

    def _enqueue(self, sitemap: _Waiting) -> None:
        if sitemap.url not in self._visited:
            self._waiting.setdefault(sitemap.url, sitemap)

    def _choose_source(self, url: str, parent: _Waiting | None) -> Source:
        """Return the parent's source, unless this sitemap is named after the site's section."""
        own = Source("sitemap", url)
        return parent.source if parent and self._lists.poller.scope_for(own) else own

    def _drop_stale_dates(self, sitemaps: list[Link]) -> list[Link]:
        """Return the sitemaps, with the newest date removed if all claim to be older than the backfill's first day.

        Some sitemap indexes never update their dates.
        """
        newest = max((link.published or self._report.began for link in sitemaps), default=None)
        if not is_plainly_older(newest, self._report.since):
            return sitemaps
        return [replace(link, published=None) if link.published == newest else link for link in sitemaps]

    async def _order_series(self, series: list[_Waiting]) -> list[_Waiting]:
        """Put the newer end first if no dates show it. WordPress adds sitemaps at the end, and others at the start."""
        dates = [sitemap.latest for sitemap in series]
        if len(series) < 2 or not _are_alike(dates) or sitemap_dates.has_date_in_url(series[-1].url):
            return series[::-1]
        series = [replace(sitemap, latest=max(dates)) for sitemap in series]
        first, last = await self._sample_sitemap(series[0]), await self._sample_sitemap(series[-1])
        return series if first > last else series[::-1]

    async def _sample_sitemap(self, sitemap: _Waiting) -> datetime:
        try:
            _, links = await self._load(sitemap)
        except ListFailed:  # it is reported when its turn comes
            return self._report.since
        return await self._estimate_latest(links)

    async def _estimate_latest(self, links: list[Link]) -> datetime:
        dates = list(filter(None, map(estimate_story_date, links)))
        return await self._sample(links[:1] + links[-1:]) if _are_alike(dates) else max(dates)

    async def _sample(self, links: Sequence[Link]) -> datetime:
        """Fetch these pages, and return the latest of their dates, or the day if they have none."""
        dates = map(find_date, await self._pages.fetch(links))
        return max(filter(None, dates), default=self._report.since)

    async def _load(self, sitemap: _Waiting) -> tuple[Sequence[Link], list[Link]]:
        """Return the further sitemaps and the stories that a sitemap lists. Raises ListFailed."""
        if sitemap.depth > MAX_DEPTH:
            raise ListFailed(f"it is more than {MAX_DEPTH} indexes deep")
        series = sitemap_dates.name_series(sitemap.url)
        share_without_section = self._lists.measure_share_without_section(sitemap.source)
        if share_without_section == 1 and self._out_of_scope_in_a_row[series] >= MAX_OUT_OF_SCOPE:
            return (), []
        parsed = await self._lists.read_sitemap(sitemap.url)
        in_scope_before = self._report.in_scope
        links = await self._lists.select_stories(parsed.links, sitemap.source)
        if parsed.links:
            self._report.lacks_sections |= share_without_section > 1 / 2
            self._out_of_scope_in_a_row[series] += 1
        if self._report.in_scope > in_scope_before:
            self._out_of_scope_in_a_row[series] = 0
        return parsed.children, links

    async def _read(self, sitemap: _Waiting) -> None:
        children, links = await self._load(sitemap)
        await self.add_named(children, sitemap)
        if not sitemap.is_put_off and self._lists.may_be_other_edition(links):  # a story keeps its first URL
            self._waiting[sitemap.url] = replace(sitemap, is_put_off=True)
        else:
            await self._fetch_links(links, sitemap)

    async def _fetch_links(self, links: list[Link], sitemap: _Waiting) -> None:
        """Fetch each crowd on its own, so that old posts that were saved again can't keep us from the others."""
        series = sitemap_dates.name_series(sitemap.url)
        for day, members in _split_off_crowds(links).items():
            limit = CROWD_SIZE if day and self._report.is_covered_by_feeds else MAX_OLD_IN_A_ROW
            await self._fetch_group(await self._order_links(members), (series, day), limit)

    async def _fetch_group(self, links: list[Link], group: _Group, limit: int) -> None:
        """Fetch the links until *limit* pages of their group in a row have proved too old."""
        if self._old_in_a_row[group] >= limit:  # this sitemap may begin with newer stories again
            await self._fetch(links[:SAMPLE_SIZE], group)
            links = links[SAMPLE_SIZE:]
        while links and self._old_in_a_row[group] < limit:
            size = min(BATCH_SIZE, limit - self._old_in_a_row[group])
            await self._fetch(links[:size], group)
            links = links[size:]
        self._report.unchecked += sum(not self._pages.has_counted(link) for link in links)

    async def _order_links(self, links: list[Link]) -> list[Link]:
        """Return the dated links, the newest first, and then the others, from the end that has the newer stories.

        The pages at its ends only show where to begin. All of an undated sitemap is fetched, because it need not be in
        order.
        """
        dates = {link.url: latest for link in links if (latest := estimate_story_date(link))}
        if _are_alike(list(dates.values())):
            dates = {}
        dated = sorted((link for link in links if link.url in dates), key=lambda link: dates[link.url], reverse=True)
        undated = [link for link in links if link.url not in dates]
        if len(undated) > 4 * SAMPLE_SIZE:
            last, first = await self._sample(undated[-SAMPLE_SIZE:]), await self._sample(undated[:SAMPLE_SIZE])
            if last > first:
                undated.reverse()
        return dated + undated

    async def _fetch(self, links: Sequence[Link], group: _Group) -> None:
        records = await self._pages.fetch(links)
        for record in records:
            outcome = find_outcome(record)
            if outcome == "stored":
                self._old_in_a_row[group] = 0
            elif outcome == "too_old" and record.checked and record.checked >= self._report.began:
                self._old_in_a_row[group] += 1


def _may_list_posts(url: str) -> bool:
    return may_list_stories(url) and not _STATIC_PAGES.search(url) and not _PERSON_PAGES.search(url)


def _split_off_crowds(links: Sequence[Link]) -> dict[date | None, list[Link]]:
    """Return the links of each day that has at least CROWD_SIZE, the newest day first. All others come before them.

    If an outlet saves its old posts again, as when it renames a category, they all get that day as their <lastmod>.
    """
    days = [latest.date() if latest else None for latest in map(estimate_story_date, links)]
    crowded_days = [day for day, count in Counter(days).items() if day and count >= CROWD_SIZE]
    groups: dict[date | None, list[Link]] = {day: [] for day in (None, *sorted(crowded_days, reverse=True))}
    for link, day in zip(links, days, strict=True):
        groups[day if day in groups else None].append(link)
    return groups


def _are_alike(dates: Sequence[datetime]) -> bool:
    """Return whether dates say nothing about an order, as when they are the time at which a sitemap was made."""
    return not dates or max(dates) - min(dates) < sitemap_dates.ZONE_MARGIN
