"""Walks through the pages of feeds and listings, from the newest to those before the day."""

from collections.abc import Sequence
from datetime import datetime
from statistics import median_high

from aggregator.crawl.backfill.lists import ListFailed, ListPage, ListReader
from aggregator.crawl.backfill.pages import BackfillPages
from aggregator.crawl.backfill.sitemap_dates import estimate_story_date, is_plainly_older
from aggregator.crawl.backfill.tally import FINAL_FAILURES, find_date, find_failure
from aggregator.crawl.discovery import listings
from aggregator.crawl.discovery.activity import measure_activity
from aggregator.crawl.discovery.links import Link
from aggregator.crawl.discovery.scope import section_of
from aggregator.crawl.discovery.site import Source
from aggregator.crawl.discovery.state import hash_link
from aggregator.drops import EmptyPage, Listing, NotAStory, NoText, RedirectedHome
from aggregator.model import PageRecord
from aggregator.pipeline.stats.backfill_report import BackfillReport

# How many pages in a row end a list, if they …
MAX_REPEATS = 2  # … have the same stories as the page before. One may, because new posts push the others back.
MAX_EMPTY_PAGES = 12  # … have no new story, as in an endless calendar.
MAX_UNDATED_PAGES = 500  # … get no further back in time.
MAX_FAILED_PAGES = 3
PAST_THE_END = frozenset({"http 400", "http 404", "http 410"})  # WordPress's API answers 400
_NO_STORY = frozenset(drop.reason for drop in (EmptyPage, Listing, NoText, NotAStory, RedirectedHome))


class PagedList:
    """A feed or a listing. is_guess: the spec doesn't name it, so it need not exist.

    url: its next page, or None at its end. position: the date that it has got to.
    """

    def __init__(
        self, source: Source, lists: ListReader, pages: BackfillPages, report: BackfillReport, *, is_guess: bool
    ) -> None:
        self.url: str | None = source.url
        self.position = report.began
        self.has_reached_day = False
        self._source = source
        self._lists = lists
        self._pages = pages
        self._report = report
        self._is_source_a_guess = is_guess
        self._is_next_a_guess = False  # nothing shows that the next page exists
        self._has_placeholder_dates = False
        self._visited: set[str] = set()
        self._seen_links: set[str] = set()
        self._empty_pages = self._undated_pages = self._failed_pages = 0

    async def advance(self) -> None:
        """Read the next page, and fetch its stories."""
        url, self.url = self.url, None
        assert url is not None
        read = self._lists.read_feed if self._source.kind == "feed" else self._lists.read_listing
        try:
            page = await read(url)
        except ListFailed as failure:
            self._skip_failed_page(url, failure)
            return
        if page.url != url and section_of(self._source.url) and not section_of(page.url):
            self._source = Source(self._source.kind, page.url)  # it lists the whole paper, so the scope applies
        elif self._source.kind == "feed" and not self._visited:
            self._learn_from_first_page(page)
        self._visited.add(url)
        self._failed_pages = 0
        await self._fetch_stories(self._take_new_links(page))
        if self.has_reached_day:
            return
        if end := self._describe_end(page):
            self._report.list_ends[url] = end
        elif self._undated_pages >= MAX_UNDATED_PAGES:
            self._report.unread_lists[url] = f"{MAX_UNDATED_PAGES} pages in a row got no further back in time"
        else:
            self.url = page.next
            self._is_next_a_guess = page.is_next_a_guess and len(self._visited) == 1

    def _skip_failed_page(self, url: str, failure: ListFailed) -> None:
        if not self._visited:
            self._lists.report_failure(url, failure, is_guess=self._is_source_a_guess)
            return
        if failure.reason in PAST_THE_END or (self._is_next_a_guess and not failure.may_pass):
            self._report.list_ends[url] = failure.reason
            return
        self._lists.report_failure(url, failure, is_guess=False)
        self._failed_pages += 1
        if self._failed_pages < MAX_FAILED_PAGES:
            self.url = listings.raise_page_number(url)
            self._is_next_a_guess = True

    def _learn_from_first_page(self, page: ListPage) -> None:
        """Note what an ordinary crawl learns from a feed: whether its dates are real, and where its stories are."""
        poller = self._lists.poller
        self._has_placeholder_dates = poller.reader.drop_placeholder_dates(page.links) is not page.links
        if page.links:
            urls = [link.url for link in page.links]
            poller.activity[self._source.url] = measure_activity(self._source.url, urls, [self.position])

    def _take_new_links(self, page: ListPage) -> list[Link]:
        """Return the links that no earlier page had. The others are pinned, or stand in a sidebar."""
        links = page.links
        if self._has_placeholder_dates:
            links = self._lists.poller.reader.drop_placeholder_dates(links)
        new_links = {key: link for link in links if (key := hash_link(link)) not in self._seen_links}
        self._seen_links.update(new_links)
        return list(new_links.values())

    async def _fetch_stories(self, links: Sequence[Link]) -> None:
        """Fetch the stories among these links, and judge by the dates of all where the list stands."""
        stories = await self._lists.select_stories(links, self._source)
        records = await self._pages.fetch(stories)
        dates = [find_date(record) or record.listed for record in records if _may_be_story(record)]
        story_urls = {link.url for link in stories}
        dates += [estimate_story_date(link) for link in links if link.url not in story_urls]
        known = [date for date in dates if date]
        wanted = [date for date in known if not is_plainly_older(date, self._report.since)]
        self._empty_pages = 0 if dates else self._empty_pages + 1
        self._undated_pages += 1
        if wanted:
            self._move_to(median_high(wanted))
        else:
            self.has_reached_day = len(known) > len(dates) / 2

    def _move_to(self, date: datetime) -> None:
        if date < self.position:
            self._undated_pages = 0
        self.position = date

    def _describe_end(self, page: ListPage) -> str:
        if page.next is None:
            return "it names no older page"
        if page.next in self._visited or (page.is_next_a_guess and self._empty_pages >= MAX_REPEATS):
            return "its pages repeat"
        if self._empty_pages >= MAX_EMPTY_PAGES:
            return f"{MAX_EMPTY_PAGES} pages in a row had no new story"
        return ""


def _may_be_story(record: PageRecord) -> bool:
    """Return False for a link that has led to nothing, or to another listing, as the days of a calendar do."""
    if record.listed or record.story:
        return True
    return record.outcome not in _NO_STORY and find_failure(record) not in FINAL_FAILURES
