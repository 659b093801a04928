"""Reads a listing page by page, for as long as its pages have new stories."""

from collections.abc import Sequence, Set
from dataclasses import dataclass, field

from scrapy.http import Response

from aggregator.crawl.discovery.fetcher import SourcePoll
from aggregator.crawl.discovery.listings import ListingLinks
from aggregator.crawl.discovery.recorder import LinkCounts
from aggregator.crawl.discovery.visit import SourceVisit
from aggregator.pipeline.extraction.script_pages import needs_javascript
from aggregator.utils.urls import canonical


@dataclass(frozen=True, slots=True)
class RecordedPage:
    """A page of a listing whose stories have been recorded.

    number: counted from 1. is_first_read: no earlier crawl has read it.
    """

    number: int
    response: Response
    listing: ListingLinks
    counts: LinkCounts
    is_first_read: bool


async def read_listing(visit: SourceVisit, url: str) -> list[str]:
    """Record the stories of a listing and of its further pages.

    Returns the URLs of those that the site's list of all posts shows to be old, if the listing links to such a list.
    """
    visited: set[str] = set()
    full_list: FullList | None = None
    page_url: str | None = url
    while page_url is not None and _may_read(visit, page_url, visited):
        visited.add(canonical(page_url))
        page = await _read_page(visit, page_url, number=len(visited))
        if page is None:
            break
        if full_list:
            full_list.add_page(page.counts.urls, is_first_read=page.is_first_read)
        if page.listing.full_list and visit.max_pages > 1:
            full_list = FullList(found_elsewhere=set(visit.recorder.found))
            visit.poll.forget_validators()  # the list of all posts may change while the home page doesn't
        elif not visit.poll.stories:
            visit.fetcher.record_failure(visit.poll, url, _explain_empty_page(visit, page.response))
        page_url = _choose_next_url(visit, page)
    return full_list.find_old_posts(visit.recorder.new_urls) if full_list else []


def _may_read(visit: SourceVisit, url: str, visited: set[str]) -> bool:
    return len(visited) < visit.max_pages and visit.spider.is_ours(url) and canonical(url) not in visited


async def _read_page(visit: SourceVisit, url: str, number: int) -> RecordedPage | None:
    """Record the stories of one page. Returns None if it has failed or has not changed."""
    poll = visit.poll
    page_poll = SourcePoll(is_trial=poll.is_trial or number > 1)  # later pages may fail
    response = await visit.fetcher.fetch(page_poll, url)
    poll.documents += page_poll.documents
    poll.was_complete |= page_poll.was_complete
    if response is None:
        poll.is_complete &= page_poll.is_complete
        poll.reason = poll.reason or page_poll.reason
        return None
    listing = await visit.parser(url, response).parse_listed_stories()
    if listing is None:
        return None
    counts = await visit.add_links(listing.links)
    return RecordedPage(number, response, listing, counts, is_first_read=not page_poll.was_read)


def _explain_empty_page(visit: SourceVisit, response: Response) -> str:
    """Return the reason of the failure: a script renders the links, or the spec allows none of them."""
    lacks_browser = not visit.spider.needs_browser and needs_javascript(response.body)
    return "needs JavaScript" if lacks_browser else "no stories"


def _choose_next_url(visit: SourceVisit, page: RecordedPage) -> str | None:
    """Return the URL of the next page. Returns None after a page with nothing new, as in an endless calendar."""
    has_unread = visit.count_unread(page.counts) > 0
    # A sidebar may have named this page's stories already. It then has a new one for each page so far.
    may_have_sidebar = page.counts.new >= page.number
    is_unfinished = page.number == 1 and not visit.poll.was_complete
    if has_unread or may_have_sidebar or is_unfinished or page.listing.full_list:
        return page.listing.next_page or page.listing.full_list
    return None


@dataclass(slots=True)
class FullList:
    """The stories in a site's list of all posts, by canonical URL.

    A site may have been crawled by its home page long before its link "Archive" is followed. The whole archive is then
    unknown, and if its posts have no dates, only their order shows that they are no news.

    found_elsewhere: those that this crawl has found before it read the list, for example on the home page.
    urls: those in the list so far, in its order, each with whether its page is read for the first time.
    """

    found_elsewhere: Set[str]
    urls: dict[str, bool] = field(default_factory=dict)

    def add_page(self, urls: Sequence[str], *, is_first_read: bool) -> None:
        """Add the stories of the list's next page."""
        for url in urls:
            self.urls.setdefault(url, is_first_read)

    def find_old_posts(self, new_urls: Set[str]) -> list[str]:
        """Return the unknown posts below the last known one. new_urls: those that no earlier crawl has found."""
        urls = list(self.urls)
        known_positions = [position for position, url in enumerate(urls) if url not in new_urls]
        if not known_positions:
            return []
        # The newest post is known or on the home page, so this list begins with the oldest, or has no order.
        if urls[0] in new_urls and urls[0] not in self.found_elsewhere:
            return []
        below = urls[known_positions[-1] + 1 :]
        # A post that is new on the home page stands below the known one, so that one is pinned, and tells nothing.
        if not self.found_elsewhere.isdisjoint(below):
            return []
        return [url for url in below if self.urls[url]]
