"""Downloads the further pages of a story that its site spreads over several, and merges them into the first.

A story counts as cut unless the next page is clearly another post, or has nothing new. The recheck of a merged or cut
story is never conditional, because a 304 for the first page says nothing about the others.
"""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field, replace

from scrapy import Request

from aggregator import drops
from aggregator.crawl.discovery import pagination
from aggregator.crawl.discovery.continuations import (
    Continuation,
    FirstPage,
    NoContinuation,
    has_texts,
    is_faithful,
    split_paragraphs,
)
from aggregator.crawl.discovery.platforms import outlet_domain
from aggregator.crawl.discovery.site import Site
from aggregator.fetch.page_headers import lower_headers
from aggregator.fetch.reasons import SUCCESS, failure_reason
from aggregator.fetch.retry import IS_FURTHER_PAGE
from aggregator.index.takedowns import normalise_url
from aggregator.model import Page, Story
from aggregator.pipeline.workers.pool import UnreadablePage
from aggregator.utils.page_numbers import is_in_slug

ReadPage = Callable[[Page], Awaitable[Story]]
TOO_MANY = "that is the limit for one story"
NOT_MERGED = "the next page could not be merged"
TAKEN_DOWN = "the next page was taken down"
ONLY_TEASERS = "the last page seems to have only teasers of other stories"
_WALLS_AND_ERRORS = (drops.LoginWall, drops.Consent, drops.SoftError)
_OTHER_PAGED_KINDS = (drops.Listing, drops.Forum, drops.Product)


@dataclass(frozen=True, slots=True)
class MergedPage:
    """The first page of a story, with the further ones that could be merged into it.

    problem: why pages are left out, as a clause; empty if none is. failure: the reason, if a download has failed.
    """

    page: Page
    problem: str = ""
    failure: str = ""


@dataclass(slots=True)
class _Downloads:
    """The further pages of one story. `MergedPage` explains *problem* and *failure*.

    urls: their canonical URLs.
    wordpress_bodies: the pages whose URL alone shows that they belong to the story.
    continuations: what each page adds, up to the first that could not be shown to continue the story.
    """

    urls: list[str] = field(default_factory=list)
    wordpress_bodies: list[bytes] = field(default_factory=list)
    continuations: list[Continuation] = field(default_factory=list)
    problem: str = ""
    failure: str = ""


class FurtherPages:
    """Completes the stories of one spider.

    read: extracts the story of a page. is_own_post: says whether a source has announced a URL with a headline.
    is_taken_down: says whether a takedown covers a canonical URL.
    """

    def __init__(
        self,
        spider: Site,
        read: ReadPage,
        is_own_post: Callable[[str], Awaitable[bool]] | None = None,
        is_taken_down: Callable[[str], bool] = lambda url: False,
    ) -> None:
        self._spider = spider
        self._read = read
        self._is_own_post = is_own_post
        self._is_taken_down = is_taken_down

    async def append(self, page: Page) -> MergedPage:
        """Download the further numbered pages of a story, if any, and return the page with them merged in.

        Raises IndexUnavailable.
        """
        if not await self._find_link(page, page.url, 2):
            return MergedPage(page)
        story = await read_part(self._read, page, _OTHER_PAGED_KINDS)
        first = await asyncio.to_thread(FirstPage, page, story) if story else None
        downloads = await self._download_all(page, first)
        merged = await self._merge(page, first, downloads)
        found_pages = 1 + max(len(downloads.wordpress_bodies), len(downloads.continuations))
        problem = NOT_MERGED if first and merged.parts < found_pages else downloads.problem
        merged = replace(merged, is_cut=bool(problem), part_urls=tuple(downloads.urls[: merged.parts - 1]))
        return MergedPage(merged, problem, downloads.failure)

    async def _find_link(self, page: Page, first_url: str, number: int) -> str | None:
        """Return the URL that a page declares for the page with this number, unless that is a post of its own."""
        url = pagination.find_page_link(page, first_url, number)
        if url and is_in_slug(url) and self._is_own_post and await self._is_own_post(url):
            return None
        return url

    async def _download_all(self, start: Page, first: FirstPage | None) -> _Downloads:
        """Follow the links from page to page. first: None if the first page alone is no story."""
        downloads = _Downloads()
        page, count, is_wordpress = start, 0, True
        while url := await self._find_link(page, start.url, count + 2):
            is_wordpress = is_wordpress and pagination.is_wordpress_page(url, start.url, count + 2)
            if first is None and not is_wordpress:
                break
            if count == pagination.MAX_PAGES:
                return replace(downloads, problem=TOO_MANY)
            if self._is_taken_down(normalise_url(url)):
                may_be_other_post = count == 0 and is_in_slug(url)
                return replace(downloads, problem="" if may_be_other_post else TAKEN_DOWN)
            result = await self._download(url, start)
            if isinstance(result, str):
                return replace(downloads, problem=f"the next page failed ({result})", failure=result)
            page = result
            continuation: Continuation | NoContinuation = NoContinuation.DOUBTFUL
            if first and len(downloads.continuations) == count:
                continuation = await self._find_continuation(first, page, url)
            if isinstance(continuation, Continuation):
                downloads.continuations.append(continuation)
            elif not is_wordpress:
                return replace(downloads, problem=NOT_MERGED if continuation is NoContinuation.DOUBTFUL else "")
            if is_wordpress:
                downloads.wordpress_bodies.append(page.body)
            downloads.urls.append(normalise_url(url))
            count += 1
        return _without_final_teasers(downloads)

    async def _download(self, url: str, start: Page) -> Page | str:
        """Return a further page of *start*, or the reason why its download has failed."""
        request = Request(url, headers=self._spider.authorization(url), dont_filter=True, meta={IS_FURTHER_PAGE: True})
        try:
            response = await self._spider.crawler.engine.download_async(request)
        except Exception as error:  # noqa: BLE001 - the first page is still a story
            return failure_reason(error)
        if response.status not in SUCCESS:
            return failure_reason(response.status)
        if outlet_domain(response.url) != outlet_domain(url):
            return "off site"
        if self._is_taken_down(normalise_url(response.url)):
            return "taken down"
        return replace(start, url=response.url, requested=url, body=response.body, headers=lower_headers(response))

    async def _find_continuation(self, first: FirstPage, page: Page, url: str) -> Continuation | NoContinuation:
        story = await read_part(self._read, page)
        if story is None:
            return NoContinuation.DOUBTFUL
        return await asyncio.to_thread(first.find_continuation, page, story, is_in_slug=is_in_slug(url))

    async def _merge(self, page: Page, first: FirstPage | None, downloads: _Downloads) -> Page:
        """Merge the articles of the pages, which keeps their markup. If that loses text, merge their paragraphs."""
        merged = page
        if bodies := downloads.wordpress_bodies:
            content_type = page.headers.get("content-type", "")
            body = await asyncio.to_thread(pagination.merge_pages, page.url, page.body, bodies, content_type)
            if body is not page.body:
                merged = _with_body(page, body, parts=1 + len(bodies))
        parts = 1 + len(downloads.continuations)
        if first is None or parts == 1 or parts < merged.parts:
            return merged

        texts = [continuation.paragraphs for continuation in downloads.continuations]
        if parts == merged.parts:
            story = await read_part(self._read, merged)
            if story and has_texts(story, texts):
                return merged
        if with_paragraphs := await asyncio.to_thread(first.merge, downloads.continuations):
            candidate = _with_body(page, with_paragraphs, parts=parts)
            story = await read_part(self._read, candidate)
            if story and is_faithful(story, [split_paragraphs(first.story), *texts]):
                return candidate
        return merged


async def read_part(read: ReadPage, page: Page, unwanted: tuple[type[drops.Drop], ...] = ()) -> Story | None:
    """Return what is extracted from one page of a story, even if that alone is too little for a story.

    Returns None for a wall, an error page, and a page that is dropped for one of the *unwanted* reasons.
    """
    try:
        return await read(replace(page, headline=None))
    except UnreadablePage:
        return None
    except drops.Drop as drop:
        return None if isinstance(drop, _WALLS_AND_ERRORS + unwanted) else drop.read


def _without_final_teasers(downloads: _Downloads) -> _Downloads:
    """Leave out the last page if it alone looks like teasers. Several such pages are a list story."""
    continuations = downloads.continuations
    if not continuations or [each for each in continuations if each.may_be_teasers] != continuations[-1:]:
        return downloads
    has_markup = len(downloads.wordpress_bodies) >= len(continuations)  # extraction then decides, as on a single page
    return replace(downloads, continuations=continuations[:-1], problem="" if has_markup else ONLY_TEASERS)


def _with_body(page: Page, body: bytes, *, parts: int) -> Page:
    headers = {**page.headers, "content-type": "text/html; charset=utf-8", "content-length": str(len(body))}
    return replace(page, body=body, headers=headers, parts=parts)
