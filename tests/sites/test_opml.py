"""Lists of feeds from other readers and for them."""

import pytest

from aggregator.errors import BadInput
from aggregator.sites.catalogue import SiteInfo, list_sites
from aggregator.sites.opml import MAX_BYTES, MAX_FEEDS, Subscription, group_by_site, read_opml, write_opml
from aggregator.sites.spec import generate_spider
from aggregator.spiders.base import NewsSpider
from aggregator.spiders.discovery.candidates import SourceCandidates

LIST = """<?xml version="1.0" encoding="{encoding}"?><opml version="2.0"><head><title>Mine</title></head><body>
<outline text="Gossip"><outline type="rss" text="Café  &amp; Vale" xmlUrl="https://a.example.com/feed?x=1&amp;y=2"/></outline>
<outline type="rss" text="Again" xmlUrl="https://a.example.com/feed?x=1&amp;y=2"/>
<outline type="rss" xmlUrl="http://b.example.com/rss"/><outline type="rss" text="Bad" xmlUrl="file:///etc/passwd"/>
<outline type="rss" text="None"/></body></opml>"""


@pytest.mark.parametrize("encoding", ["utf-8", "iso-8859-1", "utf-16"])
def test_the_feeds_of_a_list_are_read_each_once_whatever_its_charset(encoding: str) -> None:
    first, second = read_opml(LIST.format(encoding=encoding).encode(encoding))
    assert first == Subscription("Café & Vale", "https://a.example.com/feed?x=1&y=2")
    assert second.feed == "http://b.example.com/rss"


def test_what_is_written_is_read_again() -> None:
    sites = list_sites(("aggregator.spiders",), {})
    feeds = {feed for site in sites for feed in site.feeds}
    assert {subscription.feed for subscription in read_opml(write_opml(sites))} == feeds
    without = next(site.name for site in sites if not site.feeds)
    assert f'"{without}"'.encode() not in write_opml(sites)


@pytest.mark.parametrize(
    "body",
    [b"", b"<html></html>", b"{}", b"<opml></opml>", b"\x00\xff", b'<opml><outline xmlUrl="javascript:x"/></opml>'],
)
def test_a_list_without_a_feed_is_a_named_error(body: bytes) -> None:
    with pytest.raises(BadInput, match="list of feeds"):
        read_opml(body)


def test_a_list_that_is_too_large_is_a_named_error() -> None:
    with pytest.raises(BadInput, match="split"):
        read_opml(b"<opml>" + b" " * MAX_BYTES)


def test_of_a_very_long_list_the_beginning_is_read() -> None:
    outlines = "".join(f'<outline type="rss" xmlUrl="https://a.example.com/{n}"/>' for n in range(MAX_FEEDS + 50))
    assert len(read_opml(f"<opml><body>{outlines}</body></opml>".encode())) == MAX_FEEDS


def test_entities_of_a_list_are_not_expanded() -> None:
    lines = "".join(f'<!ENTITY l{n} "{f"&l{n - 1};" * 10}">' for n in range(1, 9))
    laughs = f'<!DOCTYPE opml [<!ENTITY l0 "ha">{lines}<!ENTITY f SYSTEM "file:///etc/passwd">]>'
    body = '<opml><body><outline text="&l8;&f;" xmlUrl="https://a.example.com/"/></body></opml>'
    (subscription,) = read_opml((laughs + body).encode())
    assert len(subscription.title) < 50
    assert "root:" not in subscription.title


def test_six_spellings_of_an_address_are_one_feed_in_whatever_folder() -> None:
    spellings = ("https://www.a.example.com/feed/", "http://a.example.com/feed", "HTTPS://A.example.com:443/feed")
    more = (
        "https://a.example.com/feed?utm_source=x",
        "https://a.example.com//feed",
        "https://m.a.example.com/feed#top",
    )
    outlines = "".join(f'<outline text="F"><outline xmlUrl="{url}"/></outline>' for url in (*spellings, *more))
    assert len(read_opml(f"<opml><body>{outlines}</body></opml>".encode())) == 1


def test_feeds_of_one_site_belong_together_but_not_those_of_a_feed_hosting_service() -> None:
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
    names: dict[str, type[NewsSpider]] = {}
    exec(generate_spider("example", SourceCandidates(feeds=(feed,), title=title)), names)
    site = SiteInfo("example", "", "en", "US", (feed,), (), (), None, outlet=names["Example"].outlet)
    assert read_opml(write_opml([site])) == (Subscription(title, feed),)


def test_an_address_that_was_made_for_feed_readers_is_that_of_a_page() -> None:
    outlines = "".join(
        f'<outline xmlUrl="{entry}"/>' for entry in ("feed:https://quay.example/rss", "FEED://port.example/rss")
    )
    feeds = read_opml(f"<opml><body>{outlines}</body></opml>".encode())
    assert [entry.feed for entry in feeds] == ["https://quay.example/rss", "http://port.example/rss"]
