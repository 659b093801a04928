"""Finds a site's possible feeds, sitemaps and listing pages on its home page and in its robots.txt."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from lxml import etree

from aggregator.crawl.discovery import wordpress
from aggregator.crawl.discovery.links import Link, UnreadableSource, absolute_url
from aggregator.crawl.discovery.listings import parse_listing
from aggregator.crawl.discovery.markup import parse_html
from aggregator.crawl.discovery.scope import section_of
from aggregator.crawl.discovery.site_names import find_site_name
from aggregator.utils.urls import find_domain, is_story_like

COMMON_FEED_PATHS = ("/feed/", "/rss.xml")
MAX_CANDIDATES = 5  # feeds, and as many sitemaps
MIN_LISTING_STORIES = 3
_FEED_TYPE = re.compile(r"rss|atom|rdf|feed\+json|/(?:xml|json)\s*(?:;|$)", re.IGNORECASE)
_FEED_PATH = re.compile(r"/(?:feed|rss|atom)(?:[./?]|$)|\.rss$", re.IGNORECASE)
_FEED_LABEL = re.compile(r"(?:rss|atom)(?:[ -]?feed)?|feed", re.IGNORECASE)
_NON_STORY_FEED = re.compile(r"comment|kommentar|podcast|oembed|wp-json", re.IGNORECASE)
_SITEMAP_LINE = re.compile(r"^[ \t]*sitemap[ \t]*:[ \t]*(\S+)", re.IGNORECASE | re.MULTILINE)


@dataclass(frozen=True, slots=True)
class SourceCandidates:
    """feeds, sitemaps, listings: URLs, the likeliest first. title: the site's name; may be empty.

    home: the URL of the site if one of the sources is on another host, otherwise empty.
    sections: if the sources list more than the section that is wanted, the path segments of its stories.
    is_feed_title: the title is that of an imported feed, which need not be the site's name.
    """

    feeds: tuple[str, ...] = ()
    sitemaps: tuple[str, ...] = ()
    listings: tuple[str, ...] = ()
    title: str = ""
    home: str = ""
    sections: tuple[str, ...] = ()
    is_feed_title: bool = False


def discover(body: bytes, url: str, robots: str = "", content_type: str = "") -> SourceCandidates:
    """Return the possible feeds, sitemaps and listings found on a home or section page and in robots.txt.

    None of them is fetched. The page itself is a listing if it links to enough stories. Raises UnreadableSource if
    it is not HTML.
    """
    try:
        page = parse_html(body, content_type, url)
    except (etree.ParserError, ValueError) as error:
        raise UnreadableSource(f"{url!r} is not an HTML page ({error}). Give a home page or a section page") from error
    linked = [anchor.get("href") for anchor in page.xpath("//a[@href]") if _is_feed_anchor(anchor)]
    feeds = [*_declared_feeds(page, url), *_same_site_urls(linked, url)]
    stories = {link.url for link in parse_listing(body, url, content_type).links if is_story_of(link, url)}
    if (section := section_of(url)) and not is_story_like(url):
        feeds.sort(key=lambda feed: section_of(feed) != section)
    feeds += default_candidates("", url).feeds
    feeds = [*dict.fromkeys(feed for feed in feeds if not _NON_STORY_FEED.search(feed))][:MAX_CANDIDATES]
    if posts_url := wordpress.find_posts_url(page, url):
        feeds.append(posts_url)
    return SourceCandidates(
        feeds=tuple(feeds),
        sitemaps=find_sitemaps(robots, url),
        listings=(url,) if len(stories) >= MIN_LISTING_STORIES else (),
        title=find_site_name(page, url),
    )


def default_candidates(robots: str, url: str) -> SourceCandidates:
    """Return the usual feed URLs and the sitemaps in robots.txt, for a site whose home page cannot be fetched."""
    section_feed = f"{url.partition('?')[0].rstrip('/')}/feed/"
    return SourceCandidates(_same_site_urls([section_feed, *COMMON_FEED_PATHS], url), find_sitemaps(robots, url))


def find_sitemaps(robots: str, url: str) -> tuple[str, ...]:
    """Return up to MAX_CANDIDATES sitemap URLs: those in robots.txt, news sitemaps first, and then /sitemap.xml.

    They may be on another host.
    """
    hrefs = sorted([*_SITEMAP_LINE.findall(robots), "/sitemap.xml"], key=lambda href: "news" not in href.lower())
    return tuple(dict.fromkeys(sitemap for href in hrefs if (sitemap := absolute_url(href, url))))[:MAX_CANDIDATES]


def list_named_sitemaps(robots: str, url: str) -> list[str]:
    """Return the URLs of all sitemaps that the robots.txt of the site at *url* names."""
    return [sitemap for href in _SITEMAP_LINE.findall(robots) if (sitemap := absolute_url(href, url))]


def is_story_of(link: Link, url: str) -> bool:
    """Return whether a link looks like a story of the site at *url*."""
    return _is_same_site(link.url, url) and is_story_like(link.url)


def _is_feed_anchor(anchor: Any) -> bool:
    """Return whether the URL, the type or the label of an ordinary link says that it leads to a feed."""
    labels = (anchor.text_content(), anchor.get("title", ""), anchor.get("aria-label", ""))
    has_label = any(_FEED_LABEL.fullmatch(label.strip()) for label in labels)
    return has_label or bool(_FEED_PATH.search(anchor.get("href")) or _FEED_TYPE.search(anchor.get("type", "")))


def _declared_feeds(page: Any, url: str) -> Iterator[str]:
    """Yield the URLs of the links whose `rel` and `type` declare a feed.

    Unlike other links, these are trusted on other hosts, too.
    """
    base = absolute_url(page.xpath("string(//base/@href)"), url) or url
    for link in page.xpath("(//link | //a)[@href][@rel][@type]"):
        has_feed_relation = not {"alternate", "feed"}.isdisjoint(link.get("rel").lower().split())
        is_feed = has_feed_relation and _FEED_TYPE.search(link.get("type"))
        feed_url = absolute_url(link.get("href"), base)
        if is_feed and feed_url and not _NON_STORY_FEED.search(link.get("title") or ""):
            yield feed_url


def _same_site_urls(hrefs: Iterable[str], url: str) -> tuple[str, ...]:
    """Return the hrefs that are on the same site as *url* as absolute URLs, in order and without repeats."""
    links = (absolute_url(href, url) for href in hrefs)
    return tuple(dict.fromkeys(link for link in links if link and _is_same_site(link, url)))


def _is_same_site(first_url: str, second_url: str) -> bool:
    domain = find_domain(first_url)
    return bool(domain) and domain == find_domain(second_url)
