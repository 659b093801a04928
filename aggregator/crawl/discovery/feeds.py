"""Parses feeds: all versions of RSS and Atom, JSON Feed, and the list of posts in WordPress's API."""

import io
import json
import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from html import unescape
from itertools import chain
from mimetypes import guess_type
from typing import Any
from urllib.parse import urlsplit

import feedparser

from aggregator.crawl.discovery import wordpress
from aggregator.crawl.discovery.credentials import strip_credentials
from aggregator.crawl.discovery.entries import interpret_entry, is_empty_post
from aggregator.crawl.discovery.limits import OnLimit, fit_xml_entries, ignore_limit, newest_entries
from aggregator.crawl.discovery.links import Link, UnreadableSource, absolute_url, newest_links
from aggregator.crawl.discovery.markup import drop_truncated_entry, fix_entities
from aggregator.crawl.discovery.platforms import outlet_domain
from aggregator.crawl.discovery.raw_entries import id_checksum, split_feed
from aggregator.crawl.discovery.timestamps import lacks_time, parse_timestamp
from aggregator.fetch.transfer.decompress import GZIP_MAGIC, inflate
from aggregator.model import Headline
from aggregator.reading import jsonld
from aggregator.reading.charset import decode
from aggregator.reading.media import is_story_image
from aggregator.utils.batches import group_by_size

# Some servers have a web page at the same URL, and send it to clients that prefer HTML.
ACCEPT = "application/rss+xml, application/atom+xml, application/feed+json, application/xml;q=0.9, */*;q=0.5"
MAX_XML_CHARS = 1024 * 1024  # feedparser takes up to 5 s for a hostile MiB
MAX_ENTRIES = 500  # feeds have 10 to 100; at 0.2 ms each this is a tenth of a second
MAX_TAIL_CHARS = 1000  # of what follows the last entry of a feed that is too long
MAX_DECOMPRESSED_BYTES = 16 * 1024 * 1024
_BOM_AND_SPACE = "\ufeff \t\r\n"
_JSON_START = re.compile(r"\{|\[\s*[{\]]")
_ENTRY_TAG = re.compile(r"<(?:\w+:)?(?:item|entry)[\s>]", re.IGNORECASE)
# Everything before the root element is ignored: a PHP warning, or entity declarations that would expand.
_ROOT_TAG = re.compile(r"<(?:\w+:)?(?:rss|feed|rdf)[\s>]", re.IGNORECASE)
_LINK_WITH_REL = r"""<(?:\w+:)?link\b(?=[^>]*\srel=["']{}["'])[^>]*\shref=["']([^"']+)"""
_NEXT_PAGE = re.compile(_LINK_WITH_REL.format("next"), re.IGNORECASE)
_PREVIOUS_ARCHIVE = re.compile(_LINK_WITH_REL.format("prev-archive"), re.IGNORECASE)
_SUMMARY_TAG = re.compile(r"<(?:description|summary|content|content:encoded)[\s>]")
_NEW_FEED_URL = re.compile(r"<itunes:new-feed-url[^>]*>\s*(?:<!\[CDATA\[)?\s*([^<\]\s]+)", re.IGNORECASE)
# An image with a width or height of 1 is a tracking pixel. WordPress gives a writer's portrait the class "avatar".
_IMG_SRC = re.compile(
    r"""<img\b(?![^>]*\s(?:(?:width|height)=["']?1\b|class=["']?(?:[\w -]{0,80}[ -])?avatar\b))"""
    r"""[^>]*\ssrc=["']([^"']+)""",
    re.IGNORECASE,
)
_AVATAR_URL = re.compile(r"/avatars/|/avatar/[0-9a-f]{32}", re.IGNORECASE)  # the word alone may be the film
_IMAGE_SERVICE_URL = re.compile(r"https?://[^/?]+/?\?.")  # it has no file name, because its query names the picture


def parse_feed(body: bytes, url: str, content_type: str = "", *, on_limit: OnLimit = ignore_limit) -> tuple[Link, ...]:
    """Return links to the stories of the feed at *url*, newest first. Raises UnreadableSource if it is not a feed."""
    if body.startswith(GZIP_MAGIC):  # a .gz file, or compressed without a Content-Encoding
        body = inflate(body, MAX_DECOMPRESSED_BYTES)
    text = _decode_feed(body, url, content_type)
    if _JSON_START.match(text):
        parse = _parse_json_feed if text.startswith("{") else wordpress.parse_posts
        return _select_links(parse(text, url, on_limit))
    return _select_links(_parse_xml_feed(text, url, on_limit))


def parse_whole_feed(body: bytes, url: str, content_type: str, *, on_limit: OnLimit) -> tuple[Link, ...]:
    """Return links to a feed's stories as `parse_feed` does, but read an XML feed that exceeds the limits in parts.

    Such a feed may be a whole archive.
    """
    cuts: list[str] = []
    links = parse_feed(body, url, content_type, on_limit=cuts.append)
    if not cuts:
        return links
    xml = inflate(body, MAX_DECOMPRESSED_BYTES) if body.startswith(GZIP_MAGIC) else body
    feed = split_feed(_decode_feed(xml, url, content_type))
    if not feed.entries or len(feed.head) + len(feed.tail) > MAX_XML_CHARS // 4:
        on_limit(cuts[0])
        return links
    groups = group_by_size(feed.entries, len, MAX_XML_CHARS // 2, MAX_ENTRIES)
    parts = ("".join((feed.head, *entries, feed.tail)) for entries in groups)
    all_links = [link for part in parts for link in _parse_xml_feed(part, url, on_limit) if not is_empty_post(link)]
    return newest_links(all_links, len(all_links))


def _decode_feed(body: bytes, url: str, content_type: str) -> str:
    text = decode(body, {"content-type": content_type}, url)
    return strip_credentials(text.lstrip(_BOM_AND_SPACE))  # a private feed may repeat its password in its links


def next_page_url(body: bytes, url: str) -> str | None:
    """Return the URL of the feed's next page, with older stories (RFC 5005 or JSON Feed), or None."""
    text = body.decode("utf-8", "replace").lstrip(_BOM_AND_SPACE)
    if not text.startswith("{"):
        return _find_link(_NEXT_PAGE, body, url)
    try:
        next_url = json.loads(text).get("next_url")
    except ValueError, RecursionError:
        return None
    return absolute_url(strip_credentials(next_url), url) if next_url and isinstance(next_url, str) else None


def previous_archive_url(body: bytes, url: str) -> str | None:
    """Return the URL of the next older part of an archived feed (section 4 of RFC 5005), or None."""
    return _find_link(_PREVIOUS_ARCHIVE, body, url)


def _find_link(pattern: re.Pattern[str], body: bytes, url: str) -> str | None:
    match = pattern.search(body.decode("utf-8", "replace"))
    if match is None:
        return None
    return absolute_url(strip_credentials(unescape(match[1])), url)


def new_feed_url(body: bytes, url: str) -> str | None:
    """Return the URL that the feed says it has moved to, or None."""
    match = _NEW_FEED_URL.search(body.decode("utf-8", "replace"))
    return absolute_url(strip_credentials(unescape(match[1])), url) if match else None


def _select_links(links: Iterable[Link]) -> tuple[Link, ...]:
    return newest_links(link for link in links if not is_empty_post(link))


def _parse_xml_feed(text: str, url: str, on_limit: OnLimit) -> Iterator[Link]:
    if root := _ROOT_TAG.search(text):
        text = text[root.start() :]
    text, raw_entries = _limit_size(text, on_limit)
    xml = fix_entities(drop_truncated_entry(_hide_captions(text).encode("utf-8", "replace")))
    feed = feedparser.parse(
        io.BytesIO(xml),
        response_headers={"content-type": "application/xml; charset=utf-8"},
        sanitize_html=False,  # takes six times as long; a summary is cleaned when it becomes a story
        resolve_relative_uris=False,
    )
    if not feed.entries and not feed.get("version"):
        raise UnreadableSource(f"{url!r} is not a feed. Give an RSS, Atom or JSON feed, or use `listings`")
    feed_language = str(feed.feed.get("language") or "")
    feed_title = jsonld.plain_text(feed.feed.get("title"))
    home = absolute_url(str(feed.feed.get("link") or ""), url) or ""
    is_hosted_elsewhere = home and urlsplit(home).netloc != urlsplit(url).netloc
    base = home if is_hosted_elsewhere and feed.version.startswith("rss") else url
    logos = (_media_url(feed.feed.get("image") or {}), str(feed.feed.get("logo")), str(feed.feed.get("icon")))
    story_urls = _choose_story_urls([_candidate_urls(entry, base) for entry in feed.entries], url)
    if len(raw_entries) != len(feed.entries):  # the XML is so broken that they can't be matched
        raw_entries = [""] * len(feed.entries)
    for entry, story_url, raw_entry in zip(feed.entries, story_urls, raw_entries, strict=True):
        if story_url:
            language = str((entry.get("title_detail") or {}).get("language") or feed_language)
            link = _xml_entry_to_link(entry, story_url, language, logos, is_atom=feed.version.startswith("atom"))
            link = _with_source(replace(link, feed_url=url, feed_home=home), entry)
            yield interpret_entry(link, feed_title, raw_entry)


def _hide_captions(text: str) -> str:
    """Rename media:description to media:caption in a feed's XML, if its entries have summaries of their own.

    feedparser takes the first description as the summary. That of an image or video should count only if the
    entries have no other.
    """
    first_entry = _ENTRY_TAG.search(text)
    has_summaries = first_entry and _SUMMARY_TAG.search(text, first_entry.end())
    return text.replace("media:description", "media:caption") if has_summaries else text


def _with_source(link: Link, entry: Mapping[str, Any]) -> Link:
    """Add the outlet that the entry's <source> names, unless that is the feed's own."""
    source = entry.get("source") or {}
    source_home = absolute_url(str(source.get("href") or source.get("link") or ""), "")
    own_domains = ("", outlet_domain(link.feed_url), outlet_domain(link.feed_home))
    if not source_home or link.headline is None or outlet_domain(source_home) in own_domains:
        return link
    headline = replace(link.headline, publisher=jsonld.plain_text(source.get("title")))
    return replace(link, headline=headline, source_home=source_home)


def _candidate_urls(entry: Mapping[str, Any], base: str) -> list[str]:
    """Return the URLs in a feed entry that may be the story's, the likeliest first."""
    links = entry.get("links") or ()
    pages = [link.get("href") for link in links if link.get("rel") == "alternate" and link.get("type") == "text/html"]
    return _absolute_urls((entry.get("feedburner_origlink"), *pages[:1], entry.get("link"), _id_as_url(entry)), base)


def _id_as_url(entry: Mapping[str, Any]) -> str:
    entry_id = str(entry.get("id"))
    return entry_id if entry_id.startswith(("http://", "https://")) else ""


def _absolute_urls(hrefs: Iterable[Any], base: str) -> list[str]:
    return [url for href in hrefs if (url := absolute_url(str(href or ""), base))]


def _choose_story_urls(candidates: Sequence[Sequence[str]], feed_url: str) -> list[str | None]:
    """Pick one URL for each entry. Avoid the home page, the feed itself, and URLs that several entries share."""
    uses = Counter(url for urls in candidates for url in set(urls))

    def penalty(url: str) -> tuple[bool, bool]:
        parts = urlsplit(url)
        is_home = not parts.path.strip("/") and not parts.query
        return is_home, url == feed_url or uses[url] > 1

    return [min(urls, key=penalty, default=None) for urls in candidates]


def _xml_entry_to_link(
    entry: Mapping[str, Any], url: str, language: str, logos: Collection[str], *, is_atom: bool
) -> Link:
    date = str(entry.get("published") or entry.get("created") or "")
    published = parse_timestamp(date, language)
    updated = None
    if published is None and "updated" in entry:
        date = str(entry["updated"])
        updated = parse_timestamp(date, language)
    if not is_atom:  # RSS has no modification date, so this is the publication
        published = published or updated
    title = jsonld.plain_text(entry.get("title"))
    content = max((str(part.get("value") or "") for part in entry.get("content") or ()), key=len, default="")
    authors = [str(author.get("name") or "") for author in entry.get("authors") or ()]
    if len(authors) == 1:  # feedparser's list is wrong: for "desk@paper.online (Ann Lee)" it has "ne (Ann Lee"
        authors = [str(entry.get("author") or "")]
    headline = Headline(
        title,
        summary=str(entry.get("summary") or ""),
        published=published,
        authors=tuple(jsonld.plain_text(author) for author in authors if author),
        section=next((str(tag["term"]) for tag in entry.get("tags") or () if tag.get("term")), ""),
        image=_find_image(entry, logos),
        language=language,
        is_day=lacks_time(date),
        feed_id=id_checksum(entry.get("id")),
    )
    return Link(url, published or updated, title, headline, content)


def _find_image(entry: Mapping[str, Any], logos: Collection[str]) -> str:
    """Return the URL of the entry's default or widest image, else of one in its summary, or else an empty string.

    logos: the URLs of the feed's own images, which some feeds repeat in the entries that have no picture.
    """
    enclosures = (link for link in entry.get("links") or () if link.get("rel") == "enclosure")
    images = [medium for medium in (*(entry.get("media_content") or ()), *enclosures) if _is_image(medium)]
    thumbnails = entry.get("media_thumbnail") or ()
    media = (*sorted(images, key=_image_rank, reverse=True), *sorted(thumbnails, key=_image_rank, reverse=True))
    summary_urls = (unescape(match[1]) for match in _IMG_SRC.finditer(str(entry.get("summary") or "")))
    urls = chain(map(_media_url, media), summary_urls)
    return next((url for url in urls if _is_picture(url, logos)), "")


def _is_picture(url: str, logos: Collection[str]) -> bool:
    """Return whether an image may show the story, unlike an avatar, a logo or an emoji."""
    if not url or url in logos or _AVATAR_URL.search(url):
        return False
    return is_story_image(url) or bool(_IMAGE_SERVICE_URL.match(url))


def _media_url(medium: Mapping[str, Any]) -> str:
    return str(medium.get("url") or medium.get("href") or "")


def _is_image(medium: Mapping[str, Any]) -> bool:
    media_type = medium.get("medium") or medium.get("type") or guess_type(urlsplit(_media_url(medium)).path)[0]
    return bool(_media_url(medium)) and (not media_type or str(media_type).startswith("image"))


def _image_rank(medium: Mapping[str, Any]) -> tuple[bool, int]:
    width = str(medium.get("width") or "")
    return medium.get("isdefault") == "true", int(width) if width.isdecimal() else 0


def _limit_size(xml: str, on_limit: OnLimit) -> tuple[str, list[str]]:
    """Return as much of the feed as is within the limits, and the entries in it as the outlet wrote them."""
    feed = split_feed(xml)
    head, tail = feed.head[:MAX_XML_CHARS], feed.tail
    if len(xml) > MAX_XML_CHARS:
        tail = tail[:MAX_TAIL_CHARS]
    selected = fit_xml_entries(feed.entries, MAX_ENTRIES, MAX_XML_CHARS - len(head) - len(tail), on_limit)
    whole_count = sum(entry == feed.entries[position] for position, entry in selected.items())
    if whole_count < min(len(feed.entries), MAX_ENTRIES) or (head, tail) != (feed.head, feed.tail):
        shortened_count = len(selected) - whole_count
        on_limit(
            f"it is longer than the limit of {MAX_XML_CHARS:,} characters; of its {len(feed.entries):,} entries, "
            f"{whole_count:,} are read whole, and {shortened_count:,} without their long texts"
        )
    return "".join((head, *selected.values(), tail)), [feed.entries[position] for position in selected]


def _parse_json_feed(text: str, url: str, on_limit: OnLimit) -> Iterator[Link]:
    try:
        feed = json.loads(text)
        items = feed["items"]
    except (ValueError, KeyError, TypeError, RecursionError) as error:
        raise UnreadableSource(f"{url!r} is not a JSON Feed with a list of items ({type(error).__name__})") from error
    if not isinstance(items, list):
        return
    items = [item for item in items if isinstance(item, dict)]
    if len(items) > MAX_ENTRIES:
        positions = newest_entries(items, MAX_ENTRIES, lambda item: str(item.get("date_published") or ""), on_limit)
        items = [items[position] for position in sorted(positions)]
    candidates = [_absolute_urls((item.get("url"), _id_as_url(item), item.get("external_url")), url) for item in items]
    feed_title = jsonld.plain_text(feed.get("title"))
    logos = (str(feed.get("icon")), str(feed.get("favicon")))
    for item, story_url in zip(items, _choose_story_urls(candidates, url), strict=True):
        if story_url:
            link = _json_item_to_link(item, story_url, str(feed.get("language") or ""), logos)
            home = absolute_url(str(feed.get("home_page_url") or ""), url) or ""
            yield interpret_entry(replace(link, feed_url=url, feed_home=home), feed_title, json.dumps(item))


def _json_item_to_link(item: Mapping[str, Any], url: str, language: str, logos: Collection[str]) -> Link:
    published = parse_timestamp(str(item.get("date_published") or ""))
    title = jsonld.plain_text(item.get("title"))
    content = str(item.get("content_html") or item.get("content_text") or "")
    authors = item["authors"] if isinstance(item.get("authors"), list) else [item.get("author")]
    tags = item.get("tags")
    image = str(item.get("image") or "")
    headline = Headline(
        title,
        summary=str(item.get("summary") or ""),
        published=published,
        authors=tuple(str(author["name"]) for author in authors if isinstance(author, dict) and author.get("name")),
        section=str(tags[0]) if isinstance(tags, list) and tags else "",
        image=image if _is_picture(image, logos) else "",
        language=str(item.get("language") or language),
        is_day=lacks_time(str(item.get("date_published") or "")),
        feed_id=id_checksum(item.get("id")),
    )
    return Link(url, published or parse_timestamp(str(item.get("date_modified") or "")), title, headline, content)
