"""Extracts the links from a site's feeds, sitemaps and listing pages."""

from aggregator.crawl.discovery import feeds, listings, sitemaps
from aggregator.crawl.discovery.candidates import is_story_of
from aggregator.crawl.discovery.limits import OnLimit, ignore_limit
from aggregator.crawl.discovery.links import Link
from aggregator.errors import AggregatorError


def extract_links(
    kind: str, body: bytes, url: str, max_bytes: int, content_type: str = "", *, on_limit: OnLimit = ignore_limit
) -> tuple[Link, ...]:
    """Return the links in a "feed", "sitemap" or "listing". For a sitemap index, these are links to sitemaps.

    max_bytes: the limit for a decompressed sitemap. Raises UnreadableSource, TooLarge or BadEncoding.
    """
    if kind == "feed":
        return feeds.parse_feed(body, url, content_type, on_limit=on_limit)
    if kind == "sitemap":
        sitemap = sitemaps.parse_sitemap(body, url, max_bytes, content_type=content_type, on_limit=on_limit)
        return sitemap.links or sitemap.children
    listing = listings.parse_listing(body, url, content_type, on_limit=on_limit)
    return tuple(link for link in listing.links if is_story_of(link, url))


def is_feed(body: bytes, url: str, content_type: str = "") -> bool:
    """Return whether the document is a feed with at least one link."""
    try:
        return bool(feeds.parse_feed(body, url, content_type))
    except AggregatorError:
        return False
