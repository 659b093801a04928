"""Importing and exporting OPML feed lists."""

import pytest

from aggregator.crawl.discovery.candidates import SourceCandidates
from aggregator.crawl.specs.loading import Spec
from aggregator.errors import BadInput
from aggregator.operations.sites.catalogue import list_sites
from aggregator.operations.sites.opml import MAX_BYTES, MAX_FEEDS, Subscription, group_by_site, read_opml, write_opml
from aggregator.operations.sites.spec import generate_spider
from aggregator.spiders.base import NewsSpider
from tests.support.forbidden_targets import FORBIDDEN_FILE_URL

OPML = """<?xml version="1.0" encoding="{encoding}"?><opml version="2.0"><head><title>Mine</title></head><body>
<outline text="Gossip"><outline type="rss" text="Café  &amp; Vale" xmlUrl="https://a.example.com/feed?x=1&amp;y=2"/></outline>
<outline type="rss" text="Again" xmlUrl="https://a.example.com/feed?x=1&amp;y=2"/>
<outline type="rss" xmlUrl="http://b.example.com/rss"/><outline type="rss" text="Bad" xmlUrl="file:///etc/passwd"/>
<outline type="rss" text="None"/></body></opml>"""


@pytest.mark.parametrize("encoding", ["utf-8", "iso-8859-1", "utf-16"])
def test_each_feed_is_read_once_in_any_charset(encoding: str) -> None:
    first, second = read_opml(OPML.format(encoding=encoding).encode(encoding))
    assert first == Subscription("Café & Vale", "https://a.example.com/feed?x=1&y=2")
    assert second.feed == "http://b.example.com/rss"


def test_an_export_can_be_imported_again() -> None:
    sites = list_sites(("aggregator.spiders",), {})
    feeds = {feed for site in sites for feed in site.feeds}
    assert {subscription.feed for subscription in read_opml(write_opml(sites))} == feeds
    site_without_feeds = next(site.name for site in sites if not site.feeds)
    assert f'"{site_without_feeds}"'.encode() not in write_opml(sites)


@pytest.mark.parametrize(
    "body",
    [b"", b"<html></html>", b"{}", b"<opml></opml>", b"\x00\xff", b'<opml><outline xmlUrl="javascript:x"/></opml>'],
)
def test_a_list_without_a_feed_raises_bad_input(body: bytes) -> None:
    with pytest.raises(BadInput, match="list of feeds"):
        read_opml(body)


def test_an_oversized_list_raises_bad_input() -> None:
    with pytest.raises(BadInput, match="split"):
        read_opml(b"<opml>" + b" " * MAX_BYTES)


def test_the_number_of_feeds_is_limited() -> None:
    outlines = "".join(f'<outline type="rss" xmlUrl="https://a.example.com/{n}"/>' for n in range(MAX_FEEDS + 50))
    assert len(read_opml(f"<opml><body>{outlines}</body></opml>".encode())) == MAX_FEEDS


def test_entities_of_a_list_are_not_expanded() -> None:
    entities = "".join(f'<!ENTITY l{n} "{f"&l{n - 1};" * 10}">' for n in range(1, 9))
    doctype = f'<!DOCTYPE opml [<!ENTITY l0 "ha">{entities}<!ENTITY f SYSTEM "{FORBIDDEN_FILE_URL}">]>'
    body = '<opml><body><outline text="&l8;&f;" xmlUrl="https://a.example.com/"/></body></opml>'
    (subscription,) = read_opml((doctype + body).encode())
    assert len(subscription.title) < 50
    assert "secret:" not in subscription.title


def test_equivalent_urls_in_different_folders_are_one_feed() -> None:
    spellings = ("https://www.a.example.com/feed/", "http://a.example.com/feed", "HTTPS://A.example.com:443/feed")
    more_spellings = (
        "https://a.example.com/feed?utm_source=x",
        "https://a.example.com//feed",
        "https://m.a.example.com/feed#top",
    )
    outlines = "".join(
        f'<outline text="F"><outline xmlUrl="{url}"/></outline>' for url in (*spellings, *more_spellings)
    )
    assert len(read_opml(f"<opml><body>{outlines}</body></opml>".encode())) == 1


def test_feeds_are_grouped_by_site_except_on_feed_hosting_services() -> None:
    urls = ("https://a.example.com/news", "https://feeds.feedburner.com/a", "https://feeds.feedburner.com/b")
    feeds = group_by_site(Subscription("", url) for url in (*urls, "https://www.example.com/tv"))
    assert [[entry.feed for entry in site] for site in feeds] == [
        ["https://a.example.com/news", "https://www.example.com/tv"],
        ["https://feeds.feedburner.com/a"],
        ["https://feeds.feedburner.com/b"],
    ]


@pytest.mark.parametrize("title", ["Gossip & Glitter", "Звёздный вестник", 'The "Real" <Tea>', "Stars."])
def test_the_name_of_an_outlet_is_the_same_after_import_and_export(title: str) -> None:
    feed = "https://a.example.com/feed"
    namespace: dict[str, type[NewsSpider]] = {}
    exec(generate_spider("example", SourceCandidates(feeds=(feed,), title=title)), namespace)
    site = Spec("example", feeds=(feed,), outlet=namespace["Example"].outlet)
    assert read_opml(write_opml([site])) == (Subscription(title, feed),)


def test_feed_scheme_urls_are_converted_to_http() -> None:
    outlines = "".join(
        f'<outline xmlUrl="{entry}"/>' for entry in ("feed:https://quay.example/rss", "FEED://port.example/rss")
    )
    feeds = read_opml(f"<opml><body>{outlines}</body></opml>".encode())
    assert [entry.feed for entry in feeds] == ["https://quay.example/rss", "http://port.example/rss"]


@pytest.mark.parametrize(
    "attributes",
    [
        'type="rss"',
        'xmlUrl="ftp://ada:secret@b.example.com/feed"',
        'xmlUrl="/feed"',
        'xmlUrl="" htmlUrl="https://b.example.com/"',
        'type="link" url="https://b.example.com/feed"',
        'type="source" xmlUrl="https://b.example.com/list"',
    ],
)
def test_a_feed_that_is_skipped_is_named(attributes: str) -> None:
    sound = '<outline text="Quay" xmlUrl="https://a.example.com/feed?a=1&b=2"/>'
    body = f'<opml><body><outline text="Folder">{sound * 2}<outline text="Pier" {attributes}/></outline></body></opml>'
    warnings: list[str] = []
    assert len(read_opml(body.encode(), warnings.append)) == 1
    (warning,) = warnings
    assert warning.startswith("skipped 'Pier'")
    assert "secret" not in warning
