"""Imports and exports lists of feeds as OPML, the exchange format of feed readers."""

from collections.abc import Iterable
from dataclasses import dataclass

import listparser
from lxml import etree

from aggregator.errors import BadInput
from aggregator.reading.charset import decode
from aggregator.sites.catalogue import SiteInfo
from aggregator.spiders.discovery.links import absolute_url
from aggregator.text.urls import BadUrl, canonical, site_of

MAX_BYTES = 2 * 1024 * 1024  # about ten thousand feeds
MAX_FEEDS = 2000
MAX_TITLE_CHARS = 200
FEED_HOSTING_SERVICES = frozenset({"feedburner.com", "feedblitz.com", "rss.app", "rsshub.app", "google.com"})


@dataclass(frozen=True, slots=True)
class Subscription:
    """An entry in a list of feeds. title: may be empty. feed: its URL."""

    title: str
    feed: str


def read_opml(body: bytes) -> tuple[Subscription, ...]:
    """The first MAX_FEEDS feeds of an OPML file, including those in folders, without duplicates.

    Raises BadInput if the file is too large, is not OPML, or has no HTTP feed.
    """
    if len(body) > MAX_BYTES:
        raise BadInput(f"the list of feeds is too large ({len(body)} bytes, limit {MAX_BYTES}); split it")
    text = decode(body, {}).lstrip("\ufeff \t\r\n")
    if "<opml" not in text[:2000].lower():
        raise BadInput("the list of feeds is not OPML; export an OPML file from your feed reader")
    start = text.lower().find("<opml")  # skips the prolog, which may declare another charset or entities
    document = listparser.parse(b'<?xml version="1.0" encoding="utf-8"?>' + text[start:].encode("utf-8", "replace"))
    feeds: dict[str, Subscription] = {}
    for feed in document.feeds[:MAX_FEEDS]:
        url = absolute_url(str(feed.url), "")
        if url and (key := feed_key(url)):
            title = " ".join(str(feed.get("title") or "").split())
            feeds.setdefault(key, Subscription(title[:MAX_TITLE_CHARS], url))
    if not feeds:
        raise BadInput("the list of feeds has no http or https URL; export it again from your feed reader")
    return tuple(feeds.values())


def is_opml(body: bytes) -> bool:
    """Whether the file has an <opml> tag near its start."""
    return "<opml" in decode(body[:2000], {}).lower()


def group_by_site(feeds: Iterable[Subscription]) -> tuple[tuple[Subscription, ...], ...]:
    """Group feeds by domain. Each feed on a hosting service such as FeedBurner counts as a separate site."""
    groups: dict[str, list[Subscription]] = {}
    for subscription in feeds:
        site = site_of(subscription.feed).removeprefix("www.")
        if site in FEED_HOSTING_SERVICES:
            site = canonical(subscription.feed)
        groups.setdefault(site, []).append(subscription)
    return tuple(tuple(group) for group in groups.values())


def write_opml(sites: Iterable[SiteInfo]) -> bytes:
    """An OPML file with the sites' feeds, in the given order. Sites without a feed are omitted."""
    root = etree.Element("opml", version="2.0")
    etree.SubElement(etree.SubElement(root, "head"), "title").text = "Celebrity news"
    body = etree.SubElement(root, "body")
    for site in sites:
        text = site.outlet or site.name
        title = site.outlet or site.title
        for feed in site.feeds:
            etree.SubElement(body, "outline", type="rss", text=text, title=title, xmlUrl=feed)
    document: bytes = etree.tostring(root, encoding="utf-8", xml_declaration=True, pretty_print=True)
    return document


def feed_key(url: str) -> str | None:
    """The canonical URL without scheme and "www.", for comparing feeds. None if the URL is invalid."""
    try:
        return canonical(url).partition("://")[2].removeprefix("www.")
    except BadUrl:
        return None
