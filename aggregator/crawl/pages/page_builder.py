"""Builds a spider's pages, from a response or from what a feed or sitemap says."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import UTC, datetime

from scrapy.http import Response

from aggregator.crawl.discovery.article import page_from_feed
from aggregator.crawl.discovery.links import Link
from aggregator.crawl.discovery.recorder import DiscoveredStory
from aggregator.crawl.discovery.site import Site
from aggregator.crawl.pages.linked_outlets import OtherOutlets
from aggregator.errors import NOT_REQUESTED
from aggregator.fetch.page_headers import lower_headers
from aggregator.model import Headline, Page, PageRecord


class PageBuilder:
    """Serves one spider during one crawl. get_found: returns the stories discovered so far, by canonical URL."""

    def __init__(self, spider: Site, get_found: Callable[[], Mapping[str, DiscoveredStory]]) -> None:
        self._spider = spider
        self._get_found = get_found
        self.outlets = OtherOutlets(spider)

    def get_link(self, record: PageRecord) -> Link | None:
        """Return the story's entry in a source of this crawl."""
        story = self._get_found().get(record.url)
        return story.link if story else None

    def get_headline(self, record: PageRecord) -> Headline | None:
        """Return the story's metadata from a feed or sitemap of this crawl."""
        link = self.get_link(record)
        return link.headline if link else None

    def build_page(self, response: Response, record: PageRecord) -> Page:
        """Return the page of a response."""
        requested_url = record.request_url
        url = self._spider.stable_url(requested_url, response.url)
        return Page(
            url=url,
            body=response.body,
            site=self._spider.name,
            fetched=datetime.now(UTC),
            status=response.status,
            headers=lower_headers(response),
            requested=requested_url,
            listed=record.listed,
            headline=self.get_headline(record),
            outlet=self.outlets.credit(url, self.get_link(record)),
        )

    def build_page_from_feed(self, record: PageRecord) -> Page | None:
        """Return a page built from the feed, if that carries the full text."""
        story = self._get_found().get(record.url)
        if story is None or story.link.headline is None or story.link.headline.is_whole_post:
            return None
        url = record.request_url
        page = page_from_feed(url, self._spider.name, datetime.now(UTC), story.link.headline, story.link.text)
        return page and replace(page, outlet=self.outlets.credit(url, self.get_link(record)))

    def build_headline_page(self, record: PageRecord) -> Page:
        """Return a page with only what the feed or sitemap says, in place of one that cannot be fetched."""
        return self.build_page_from_feed(record) or Page(
            url=record.request_url,
            body=b"",
            site=self._spider.name,
            fetched=datetime.now(UTC),
            status=NOT_REQUESTED,
            listed=record.listed,
            headline=self.get_headline(record),
            outlet=self.outlets.credit(record.request_url, self.get_link(record)),
        )
