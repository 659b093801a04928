"""Adds a blog to a `MockSite`: invented stories, and a feed that is paginated as in WordPress."""

import random
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from email.utils import format_datetime
from html import escape

import settings
from tests.support.invented_events import make_events
from tests.support.mock_site import MockSite

EVENTS = make_events(random.Random(3))
ITEMS_PER_PAGE = 3
FULL_PIPELINE = {"ITEM_PIPELINES": settings.ITEM_PIPELINES, "READ_PROCESSES": 1}


@dataclass(frozen=True, slots=True)
class Post:
    """A blog post. number: selects its text, from 0 to 19."""

    number: int
    published: datetime
    folder: str = "news"

    @property
    def title(self) -> str:
        return EVENTS[self.number].make_title(random.Random(self.number))

    @property
    def path(self) -> str:
        return f"/{self.folder}/story-of-the-day-{self.number}"

    def add_page(self, site: MockSite) -> str:
        """Add the post's page to the site, and return its URL."""
        text = "".join(f"<p>{line}</p>" for line in EVENTS[self.number].make_paragraphs(random.Random(self.number)))
        date = f'<meta property="article:published_time" content="{self.published.isoformat()}">'
        site.put(self.path, f'<html lang="en"><title>{self.title}</title>{date}<article><h1>{self.title}</h1>{text}')
        return site.url(self.path)

    def to_feed_item(self, url: str, extra_xml: str = "") -> str:
        date = format_datetime(self.published)
        return f"<item><title>{self.title}</title><link>{escape(url)}</link><pubDate>{date}</pubDate>{extra_xml}</item>"


def add_rss_feed(site: MockSite, path: str, *items: str) -> str:
    """Add an RSS feed with these items, and return its URL."""
    site.put(path, f'<rss version="2.0"><channel><title>Blog</title>{"".join(items)}</channel></rss>')
    return site.url(path)


def publish(site: MockSite, feed: str, posts: Sequence[Post]) -> str:
    """Add the posts, given oldest first, and all pages of their feed. Return the feed's URL."""
    items = [post.to_feed_item(post.add_page(site)) for post in reversed(posts)]
    for page, start in enumerate(range(0, len(items), ITEMS_PER_PAGE), 1):
        add_rss_feed(site, f"{feed}?paged={page}" if page > 1 else feed, *items[start : start + ITEMS_PER_PAGE])
    return site.url(feed)


def declare_feed(site: MockSite, feed: str) -> None:
    """Add a home page that links to this feed."""
    site.put("/", f'<html><head><link rel="alternate" type="application/rss+xml" href="{feed}"></head></html>')
