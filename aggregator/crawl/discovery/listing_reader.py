"""Reads a listing page by page, for as long as its pages have new stories."""

from dataclasses import dataclass

from scrapy.http import Response

from aggregator.crawl.discovery.fetcher import SourcePoll
from aggregator.crawl.discovery.full_lists import FullList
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
