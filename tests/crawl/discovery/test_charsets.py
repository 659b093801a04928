"""Feeds and sitemaps are decoded like pages."""

import pytest

from aggregator.crawl.discovery.feeds import parse_feed
from aggregator.crawl.discovery.sitemaps import parse_sitemap

URL = "https://glint.example/list.xml"
STORY_URL = "https://glint.example/zoë-müller"
CHARSETS = pytest.mark.parametrize(
    ("charset", "declared", "content_type"),
    [
        ("cp1252", "utf-8", "text/xml; charset=iso-8859-1"),
        ("cp1252", "iso-8859-1", "text/xml"),
        ("utf-8", "iso-8859-1", "text/xml"),
        ("utf-8", "utf-8", "text/xml; charset=iso-8859-1"),
        ("utf-8", "utf-16", "text/xml"),
        ("utf-16", "utf-16", "text/xml"),
    ],
)
FEED = f"<rss><channel><item><title>Zoë sails</title><link>{STORY_URL}</link></item></channel></rss>"


def encode_xml(xml: str, charset: str, declared: str) -> bytes:
    return f'<?xml version="1.0" encoding="{declared}"?>{xml}'.encode(charset)


@CHARSETS
def test_a_feed_reads_like_its_copy_in_utf8(charset: str, declared: str, content_type: str) -> None:
    assert parse_feed(encode_xml(FEED, charset, declared), URL, content_type) == parse_feed(FEED.encode(), URL)


@CHARSETS
@pytest.mark.parametrize("xml", [f"<urlset><url><loc>{STORY_URL}</loc></url></urlset>", FEED])
def test_a_sitemap_reads_like_its_copy_in_utf8(xml: str, charset: str, declared: str, content_type: str) -> None:
    sitemap = parse_sitemap(encode_xml(xml, charset, declared), URL, 10_000, content_type=content_type)
    assert [link.url for link in sitemap.links] == [parse_feed(FEED.encode(), URL)[0].url]
