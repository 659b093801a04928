"""Parses sitemaps: indexes, URL sets, the news extension and plain text, gzipped or not."""

import io
import re
from array import array
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any
from urllib.parse import urlsplit

from lxml import etree

from aggregator.crawl.discovery.feeds import parse_feed
from aggregator.crawl.discovery.limits import OnLimit, ignore_limit, newest_positions
from aggregator.crawl.discovery.links import MAX_LINKS, Link, UnreadableSource, absolute_url, newest_links
from aggregator.crawl.discovery.markup import drop_truncated_entry, fix_entities
from aggregator.crawl.discovery.raw_entries import entry_checksum
from aggregator.crawl.discovery.timestamps import lacks_time, parse_timestamp
from aggregator.fetch.transfer.decompress import GZIP_MAGIC, inflate
from aggregator.model import Headline
from aggregator.reading import jsonld
from aggregator.reading.charset import decode
from aggregator.utils.printable import comparison_key

MAX_PAGES = 50_000  # the limits of the sitemap protocol
MAX_BYTES = 50 * 1024 * 1024
MAX_CHANGES_PER_DAY = 500  # if <lastmod> claims more, it is the time when the sitemap was generated
DAY = timedelta(days=1)
MAX_SITEMAPS = 10  # fetched in one crawl of a site: the newest children of an index
_NON_STORY_SITEMAP = re.compile(
    r"(?:^|[^a-z])(?:tags?|category|categories|author|users?|products?|attachment|taxonom\w+)(?:[^a-z][\w-]*)?\.xml",
    re.IGNORECASE,
)
_NUMBER = re.compile(r"\d+")
_SNIFFED_BYTES = 1000  # the root element starts within these
_FEED_ROOT = re.compile(rb"<(?:rss|feed|rdf:RDF)[\s>]", re.IGNORECASE)  # the protocol allows a feed as a sitemap
_XML_START = re.compile(rb"<\?xml\s|<(?:\w+:)?(?:urlset|sitemapindex)[\s>]", re.IGNORECASE)
_ENTRY_START = re.compile(rb"<(?:\w+:)?(?:url|sitemap)[\s>]")
_ENTRY_END = re.compile(rb"</(?:\w+:)?(?:url|sitemap)\s*>")
_ISO_DATE = re.compile(rb"(?:lastmod|publication_date)>\s*(?:<!\[CDATA\[)?(\d{4}-[\d:T-]{2,14})")
_SITEMAP_PATH = re.compile(r"\.xml(?:\.gz)?$", re.IGNORECASE)  # some sites list sitemaps among their pages


@dataclass(frozen=True, slots=True)
class Sitemap:
    """children: other sitemaps, if this is an index. links: pages. By default, both are sorted newest first."""

    children: tuple[Link, ...]
    links: tuple[Link, ...]


def parse_sitemap(
    body: bytes,
    url: str,
    limit: int,
    *,
    content_type: str = "",
    on_limit: OnLimit = ignore_limit,
    max_links: int = MAX_LINKS,
    as_listed: bool = False,
) -> Sitemap:
    """Parse the sitemap at *url*. Raises UnreadableSource, TooLarge, BadEncoding.

    limit: the maximum bytes after decompression. max_links: how many pages, and how many children, are kept.
    as_listed: keep all pages of an XML sitemap in their order, and their dates even if very many are of one day.
    """
    for _ in range(2):  # some are gzipped twice
        if body.startswith(GZIP_MAGIC):
            body = inflate(body, limit)
    body = decode(body, {"content-type": content_type}, url).encode("utf-8", "replace")
    body = body.lstrip(b"\xef\xbb\xbf \t\r\n")
    head = body[:_SNIFFED_BYTES]
    if b"<" not in head and b"http" in head.lower():
        return Sitemap((), _keep_newest(_parse_plain_text(body, on_limit), max_links, on_limit))
    if _FEED_ROOT.search(head):
        return Sitemap((), parse_feed(body, url, "application/xml; charset=utf-8", on_limit=on_limit))
    if start := _XML_START.search(head):  # skip a PHP warning or a comment
        body = body[start.start() :]
    body = _limit_entries(drop_truncated_entry(body), on_limit)
    children: list[Link] = []
    links: list[Link] = []
    for tag, link in _parse_entries(fix_entities(body), url):
        if len(links) + len(children) == MAX_PAGES:  # its entries aren't closed, so that they couldn't be counted
            on_limit(f"only its first {MAX_PAGES:,} URLs are read, which is the limit for a sitemap")
            break
        if tag == "sitemap" or _SITEMAP_PATH.search(urlsplit(link.url).path):
            children.append(link)
        else:
            links.append(link)
    if as_listed:
        has_one_date = len({link.published for link in links}) == 1  # which may be a placeholder
        pages = tuple(_drop_implausible_dates(links) if has_one_date else links)
    else:
        pages = _keep_newest(_drop_implausible_dates(links), max_links, on_limit)
    return Sitemap(newest_links(children, max_links), pages)


def _parse_plain_text(body: bytes, on_limit: OnLimit) -> list[Link]:
    urls = [word for word in body.decode("utf-8", "replace").split() if word[:4].lower() == "http"]
    if len(urls) > MAX_PAGES:
        on_limit(f"only {MAX_PAGES:,} of its {len(urls):,} URLs are read, which is the limit for a sitemap")
        del urls[MAX_PAGES // 2 : -MAX_PAGES // 2]  # new ones may be at either end
    return [Link(url) for url in urls]


def _limit_entries(body: bytes, on_limit: OnLimit) -> bytes:
    """Remove the oldest entries of a sitemap that has too many. Parsing them all would take minutes."""
    ends = array("L", (match.end() for match in _ENTRY_END.finditer(body)))
    first_entry = _ENTRY_START.search(body)
    if len(ends) <= MAX_PAGES or first_entry is None:
        return body
    on_limit(f"only the newest {MAX_PAGES:,} of its {len(ends):,} URLs are read, which is the limit for a sitemap")
    starts = array("L", [first_entry.start()]) + ends[:-1]
    matches = (_ISO_DATE.search(body, start, end) for start, end in zip(starts, ends, strict=True))
    dates = (match[1].decode() if match else "" for match in matches)
    positions = sorted(newest_positions(dates, len(ends), MAX_PAGES))
    entries = [body[starts[position] : ends[position]] for position in positions]
    return b"".join((body[: starts[0]], *entries, body[ends[-1] :]))


def _keep_newest(links: Sequence[Link], limit: int, on_limit: OnLimit) -> tuple[Link, ...]:
    newest = newest_links(links, limit)
    if len(newest) == limit < len(links):
        on_limit(f"only the newest {limit:,} of {len(links):,} links are taken, which is the limit for a source")
    return newest


def may_list_stories(url: str) -> bool:
    """Return whether a sitemap may list stories, that is, whether it is not named after tags, authors or the like."""
    return not _NON_STORY_SITEMAP.search(url)


def reading_order(children: Sequence[Link]) -> list[list[Link]]:
    """Arrange the sitemaps of an index that may list stories into groups, in the order in which to read them.

    Each group starts where new stories are likeliest. Once a sitemap has no recent story, the rest of its group
    need not be read. Without dates, each numbered series is read from its end, where WordPress adds posts, and from
    its start, where other systems do.
    """
    children = [child for child in children if may_list_stories(child.url)]
    if len(children) <= MAX_SITEMAPS or len({child.published for child in children}) > 1:
        return [[child] for child in children]
    by_name: dict[str, list[Link]] = defaultdict(list)
    for child in children:
        by_name[_NUMBER.sub("", child.url)].append(child)
    half = MAX_SITEMAPS // 2
    numbered = sorted((series for series in by_name.values() if len(series) > 1), key=len, reverse=True)
    single = [series for series in by_name.values() if len(series) == 1]
    if len(single) > MAX_SITEMAPS:
        single = single[:half] + single[-half:][::-1]
    news = [series for series in single if "news" in urlsplit(series[0].url).path]
    ends = [series[::-1][:half] for series in numbered]
    starts = [series[:half] for series in numbered]
    return [*news[:1], *ends[:1], *starts[:1], *ends[1:], *single, *starts[1:]]


def _drop_implausible_dates(links: list[Link]) -> list[Link]:
    """Remove the <lastmod> dates if too many pages claim to have changed on the latest day."""
    changes = [link.published for link in links if link.published and not link.headline]
    latest = max(changes, default=None)
    if latest is None or sum(latest - change < DAY for change in changes) <= MAX_CHANGES_PER_DAY:
        return links
    return [link if link.headline else replace(link, published=None) for link in links]


def _parse_entries(body: bytes, url: str) -> Iterator[tuple[str, Link]]:
    """Parse an XML sitemap, and yield (tag, link) for each link. The tag of its entry is "url" or "sitemap"."""
    events = etree.iterparse(
        io.BytesIO(body),
        tag=("{*}url", "{*}sitemap", "{*}urlset", "{*}sitemapindex"),
        encoding="utf-8",  # whatever the XML declaration still says
        recover=True,
        resolve_entities=False,
        no_network=True,
        load_dtd=False,
        remove_comments=True,
    )
    is_sitemap = False
    try:
        for _, element in events:
            is_sitemap = True
            tag = etree.QName(element).localname
            if tag in ("url", "sitemap"):
                yield from ((tag, link) for link in _entry_links(element, url))
            element.clear()
    except etree.XMLSyntaxError as error:
        raise UnreadableSource(f"The sitemap {url!r} is not valid XML ({error})") from error
    if not is_sitemap:
        raise UnreadableSource(f"{url!r} is not a sitemap. Give a sitemap, or use `feeds` or `listings`")


def _entry_links(entry: Any, url: str) -> Iterator[Link]:
    """Yield the link of a sitemap entry, and those of the entries that ended up inside it because it was not closed."""
    if link := _entry_to_link(entry, url):
        yield link
    for location in entry.findall("{*}loc")[1:]:
        if page_url := absolute_url(location.text or "", url):
            yield Link(page_url)


def _entry_to_link(entry: Any, url: str) -> Link | None:
    page_url = absolute_url(entry.findtext("{*}loc") or entry.text or "", url)
    if not page_url:
        return None
    news = _news_fields(entry)
    title = jsonld.plain_text(news.get("title"))
    published = parse_timestamp(news.get("publicationdate", ""))
    headline = None
    if title or published:
        image = entry.findtext("{*}image/{*}loc") or ""
        language, is_day = news.get("language", "").strip(), lacks_time(news.get("publicationdate", ""))
        headline = Headline(title, published=published, image=image.strip(), language=language, is_day=is_day)
        headline = replace(headline, checksum=entry_checksum(news.get("title", "")))
    return Link(page_url, published or parse_timestamp(entry.findtext("{*}lastmod") or ""), title, headline)


def _news_fields(entry: Any) -> dict[str, str]:
    """Return the fields of an entry's news extension, keyed by the letters of their names ("publicationdate").

    lxml puts the namespace before a tag, or the prefix if that was not declared. Both contain "news".
    """
    fields = (field for field in entry.iter(etree.Element) if "news" in field.tag)
    return {comparison_key(re.split("[}:]", field.tag)[-1]): field.text or "" for field in fields}
