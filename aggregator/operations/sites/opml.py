"""Imports and exports lists of feeds as OPML, the exchange format of feed readers."""

import logging
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field

import listparser
from lxml import etree

from aggregator.crawl.discovery.credentials import strip_credentials
from aggregator.crawl.discovery.links import absolute_url
from aggregator.crawl.discovery.markup import fix_entities
from aggregator.crawl.discovery.platforms import is_shared, outlet_domain
from aggregator.crawl.specs.loading import Spec
from aggregator.errors import BadInput
from aggregator.reading.charset import decode
from aggregator.utils.encodings import decode_text
from aggregator.utils.urls import BadUrl, canonical, canonical_source

log = logging.getLogger(__name__)
MAX_BYTES = 2 * 1024 * 1024  # about ten thousand feeds
MAX_FEEDS = 2000
MAX_TITLE_CHARS = 200


@dataclass(frozen=True, slots=True)
class Subscription:
    """An entry in a list of feeds. title: may be empty. feed: its URL. home: that of the outlet, if given.

    is_feed_title: a program copied the title from the feed, so it may be "RSS" or "Celebrity". Else the user wrote it.
    """

    title: str
    feed: str
    home: str = ""
    is_feed_title: bool = field(default=False, compare=False)


def read_opml(body: bytes, warn: Callable[[str], object] = log.warning) -> tuple[Subscription, ...]:
    """Return the first MAX_FEEDS feeds of an OPML file, including those in folders, without duplicates.

    *warn* is called if there are more, for each entry that is skipped, and if the file is not Unicode.
    Raises BadInput if the file is too large, is not OPML, or has no HTTP feed.
    """
    check_list_size(len(body))
    text = decode_text(body, "the list of feeds", warn).lstrip()
    if "<opml" not in text[:2000].lower():
        raise BadInput("the list of feeds is not OPML; export an OPML file from your feed reader")
    start = text.lower().find("<opml")  # skips the prolog, which may declare another charset or entities
    xml = b'<?xml version="1.0" encoding="utf-8"?>' + text[start:].encode("utf-8", "replace")
    document = listparser.parse(xml)
    outlines = _read_outlines(xml)
    homes = _find_homes(outlines)
    feeds: dict[str, Subscription] = {}
    for feed in document.feeds:
        url = absolute_url(str(feed.url), "")
        if url and (key := feed_key(url)):
            title = " ".join(str(feed.get("title") or "").split())
            feeds.setdefault(key, Subscription(title[:MAX_TITLE_CHARS], url, homes.get(key, ""), is_feed_title=True))
    for outline in outlines:
        if feed_key(_get_url(outline, "xmlurl")) not in feeds:
            warn(_describe_skipped(outline))
    if not feeds:
        raise BadInput("the list of feeds has no http or https URL; export it again from your feed reader")
    return limit_feeds(tuple(feeds.values()), warn)


def check_list_size(size_bytes: int) -> None:
    """Raise BadInput if a list of feeds is larger than MAX_BYTES."""
    if size_bytes > MAX_BYTES:
        raise BadInput(f"the list of feeds is too large ({size_bytes:,} bytes, limit {MAX_BYTES:,}); split it")


def limit_feeds(feeds: tuple[Subscription, ...], warn: Callable[[str], object]) -> tuple[Subscription, ...]:
    """Return the first MAX_FEEDS feeds, and call *warn* if there are more."""
    if len(feeds) > MAX_FEEDS:
        first_omitted = strip_credentials(feeds[MAX_FEEDS].feed)
        warn(
            f"the list has {len(feeds):,} feeds, and only the first {MAX_FEEDS:,} are imported; "
            f"put the rest, from {first_omitted} on, into another file"
        )
    return feeds[:MAX_FEEDS]


def _read_outlines(xml: bytes) -> list[dict[str, str]]:
    """Return the attributes of each OPML entry that is meant as a feed or a link, with their names in lower case."""
    root = etree.fromstring(fix_entities(xml), etree.XMLParser(recover=True, resolve_entities=False))
    outlines = []
    for element in root.iter(etree.Element) if root is not None else ():
        outline = {str(name).lower(): str(value) for name, value in element.items()}
        is_meant_as_feed = _find_address(outline) or outline.get("type", "").lower() in ("rss", "atom")
        is_folder = len(element) > 0 and not outline.get("xmlurl")
        if is_meant_as_feed and not is_folder:
            outlines.append(outline)
    return outlines


def _find_homes(outlines: Iterable[dict[str, str]]) -> dict[str, str]:
    """Return the home page (htmlUrl) of each feed, by `feed_key`. listparser leaves it out."""
    homes = {}
    for outline in outlines:
        key, home = feed_key(_get_url(outline, "xmlurl")), _get_url(outline, "htmlurl")
        if key and feed_key(home):
            homes[key] = strip_credentials(home)
    return homes


def _get_url(outline: dict[str, str], attribute: str) -> str:
    return absolute_url(outline.get(attribute, ""), "") or ""


def _find_address(outline: dict[str, str]) -> str:
    return outline.get("xmlurl") or outline.get("url") or outline.get("htmlurl", "")


def _describe_skipped(outline: dict[str, str]) -> str:
    title = outline.get("text") or outline.get("title")
    details = [repr(strip_credentials(text)[:MAX_TITLE_CHARS]) for text in (title, _find_address(outline)) if text]
    name = " at ".join(details) or "an entry without a name"
    return f'skipped {name}: a feed needs type="rss" and an xmlUrl of the form https://news.example/feed'


def is_opml(body: bytes) -> bool:
    """Return whether the file has an <opml> tag near its start."""
    return "<opml" in decode(body[:2000], {}).lower()


def group_by_site(feeds: Iterable[Subscription]) -> tuple[tuple[Subscription, ...], ...]:
    """Group feeds by the domain of their outlet. Each feed on a platform such as YouTube is a separate site."""
    groups: dict[str, list[Subscription]] = {}
    for subscription in feeds:
        url = subscription.home or subscription.feed
        site = canonical(subscription.feed) if is_shared(url) else outlet_domain(url)
        groups.setdefault(site, []).append(subscription)
    return tuple(tuple(group) for group in groups.values())


def write_opml(sites: Iterable[Spec]) -> bytes:
    """Return the bytes of an OPML file with the sites' feeds, in the given order. Sites without a feed are omitted."""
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
    """Return a key for comparing feed URLs, or None if the URL is invalid.

    The key is the `canonical_source` without its scheme and "www.".
    """
    try:
        return canonical_source(url).partition("://")[2].removeprefix("www.")
    except BadUrl:
        return None


def endpoint_key(url: str) -> str | None:
    """Return a key like `feed_key` that is the same for feeds that differ only by a parameter like "source=royals"."""
    return feed_key(url) and feed_key(canonical(url))
