"""A source that is too large keeps its newest stories, and the limit is named."""

import asyncio
import gzip
import json
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime
from functools import partial
from unittest.mock import AsyncMock, MagicMock, Mock

import pytest

from aggregator.crawl.discovery import feeds, listings, pagination, polling, sitemaps, sources, wordpress
from aggregator.crawl.discovery.links import UnreadableSource
from aggregator.crawl.discovery.polling import MAX_ROBOTS_BYTES
from aggregator.crawl.discovery.raw_entries import split_feed
from aggregator.fetch.failures import TooLarge
from tests.support.pages import make_page

URL = "https://news.example/source"
NAMESPACE = 'xmlns:content="http://purl.org/rss/1.0/modules/content/"'
NOW = datetime(2026, 11, 23, tzinfo=UTC)


def make_rss(ages, text=""):
    items = (
        f"<item><title>A</title><link>/story/{age}</link>"
        f"<pubDate>{format_datetime(NOW - timedelta(days=age))}</pubDate>"
        f"<description>Short.</description><content:encoded><![CDATA[{text}]]></content:encoded></item>"
        for age in ages
    )
    return f'<rss version="2.0" {NAMESPACE}><channel>{"".join(items)}</channel></rss>'


def make_json_feed(ages):
    items = [{"url": f"/story/{age}", "date_published": (NOW - timedelta(days=age)).isoformat()} for age in ages]
    return json.dumps({"items": items})


def make_sitemap(ages):
    urls = (
        f"<url><loc>/story/{age}</loc><lastmod>{(NOW - timedelta(days=age)).date()}</lastmod></url>" for age in ages
    )
    return f"<urlset>{''.join(urls)}</urlset>"


def parse(parser, document):
    messages = []
    return parser(document.encode(), URL, on_limit=messages.append), messages


def list_ages(links):
    return [int(link.url.rpartition("/")[2]) for link in links]


parse_sitemap = partial(sitemaps.parse_sitemap, limit=1 << 20)


@pytest.mark.parametrize("step", [1, -1])
@pytest.mark.parametrize("make_feed", [make_rss, make_json_feed])
def test_a_feed_with_too_many_entries_keeps_its_newest(make_feed, step):
    links, messages = parse(feeds.parse_feed, make_feed(range(600)[::step]))
    assert list_ages(links) == list(range(500))
    assert messages == ["only the newest 500 of its 600 entries are read, which is the limit for a feed"]


@pytest.mark.parametrize("step", [1, -1])
def test_a_feed_that_is_too_long_loses_only_the_full_texts_of_its_oldest_entries(step):
    links, (message,) = parse(feeds.parse_feed, make_rss(range(100)[::step], "word " * 3200))
    assert list_ages(links) == list(range(100))
    assert list_ages(link for link in links if link.text) == list(range(64))
    assert {link.headline.summary for link in links} == {"Short."}
    assert "limit of 1,048,576 characters; of its 100 entries, 64 are read whole, and 36 without" in message


def test_the_newest_entries_keep_their_text_even_if_the_links_alone_fill_the_limit():
    feed = make_rss(range(400), "word " * 1000).replace("<item>", f"<item><category>{'x' * 3000}</category>")
    links, _ = parse(feeds.parse_feed, feed)
    assert list_ages(link for link in links if link.text)[:30] == list(range(30))


def test_one_huge_entry_does_not_hide_the_others():
    feed = make_rss(range(3)).replace("<item>", f"<item><category>{'x' * feeds.MAX_XML_CHARS}</category>", 1)
    links, messages = parse(feeds.parse_feed, feed)
    assert (list_ages(links), len(messages)) == ([1, 2], 1)


def test_a_sitemap_with_too_many_urls_keeps_its_newest_wherever_they_are(monkeypatch, rng):
    monkeypatch.setattr(sitemaps, "MAX_PAGES", 20)
    sitemap, messages = parse(parse_sitemap, make_sitemap(rng.sample(range(100), 100)))
    assert list_ages(sitemap.links) == list(range(20))
    assert messages == ["only the newest 20 of its 100 URLs are read, which is the limit for a sitemap"]


def test_a_plain_sitemap_with_too_many_urls_keeps_both_ends():
    numbers = [0] + [1] * 24_999 + [2] * 10 + [3] * 24_999 + [4]
    sitemap, (message,) = parse(parse_sitemap, "\n".join(f"{URL}/{number}" for number in numbers))
    assert list_ages(sitemap.links) == [0, 1, 3, 4]
    assert "only 50,000 of its 50,010 URLs" in message


def test_the_limit_for_the_links_of_a_source_is_named():
    _, from_sitemap = parse(parse_sitemap, make_sitemap(range(2001)))
    _, from_listing = parse(listings.parse_listing, "".join(f'<a href="/{number}">x</a>' for number in range(2001)))
    assert ["2,000" in message for message in from_sitemap + from_listing] == [True, True]


def test_a_source_that_just_fits_names_no_limit(monkeypatch):
    monkeypatch.setattr(sitemaps, "MAX_PAGES", 10)  # 50,000 entries take a second or more
    assert parse(feeds.parse_feed, make_rss(range(500)))[1] == parse(parse_sitemap, make_sitemap(range(10)))[1] == []


def test_splitting_a_feed_loses_nothing(rng):
    pieces = ["<item>", "</item>", "<entry ", "</entry>", "<![CDATA[", "]]>", "text", "<rss>"]
    for _ in range(300):
        xml = "".join(rng.choices(pieces, k=rng.randrange(12)))
        feed = split_feed(xml)
        assert "".join((feed.head, *feed.entries, feed.tail)) == xml


def test_an_entry_tag_in_a_text_starts_no_entry():
    assert len(split_feed(make_rss(range(2), "<item>")).entries) == 2


def test_a_gzipped_feed_that_is_too_large_when_unpacked_is_refused():
    feed = make_rss(range(20), "word " * 200_000)
    with pytest.raises(TooLarge):
        feeds.parse_feed(gzip.compress(feed.encode()), URL)


@pytest.mark.parametrize("template", ["LONG<item><link>/a</link></item>", "<item><link>/a</link></item>LONG"])
def test_the_text_around_the_entries_of_a_feed_is_cut(template):
    channel = template.replace("LONG", f"<description>{'x' * 5_000_000}</description>")
    xml, _ = feeds._limit_size(f"<rss><channel>{channel}</channel></rss>", lambda message: None)
    assert len(xml) < 2_000_000


def test_only_the_first_posts_of_a_wordpress_response_are_read():
    posts = [{"link": f"/story/{number}", "title": {"rendered": "A"}} for number in range(wordpress.MAX_POSTS + 1)]
    links, (message,) = parse(feeds.parse_feed, json.dumps(posts))
    assert list_ages(links) == list(range(wordpress.MAX_POSTS))
    assert "limit for WordPress" in message


def test_a_wordpress_response_that_is_too_deep_to_parse_is_unreadable():
    with pytest.raises(UnreadableSource):
        list(wordpress.parse_posts("[" * 100_000, URL))


def test_a_sitemap_whose_entries_are_not_closed_keeps_its_first_urls(monkeypatch):
    monkeypatch.setattr(sitemaps, "MAX_PAGES", 20)
    sitemap, (message,) = parse(parse_sitemap, make_sitemap(range(50)).replace("</url>", ""))
    assert len(sitemap.links) == 20
    assert "only its first 20 URLs" in message


@pytest.mark.slow
def test_only_the_first_links_of_a_listing_are_read():
    markup = '<a href="/0">x</a>' * 19_999 + '<a href="/1">x</a><a href="/2">x</a>'
    listing, (message,) = parse(listings.parse_listing, markup)
    assert list_ages(listing.links) == [0, 1]
    assert "only the first 20,000 of its 20,001 links" in message


def test_the_number_of_links_in_the_json_of_a_listing_is_limited():
    data = json.dumps([{"url": f"https://news.example/story/{number}"} for number in range(3000)])
    listing, _ = parse(listings.parse_listing, f'<script type="application/json">{data}</script><p>Stories</p>')
    assert list_ages(listing.links) == list(range(2000))


def test_only_the_first_candidates_for_the_next_page_of_a_story_are_read():
    other, following = b'<a rel="next" href="/other/">', b'<a rel="next" href="/story/2/">'
    url = "https://news.example/story/"
    assert pagination.find_page_link(make_page(other + following, url), url, 2) == f"{url}2/"
    assert pagination.find_page_link(make_page(other * pagination.MAX_PAGE_LINKS + following, url), url, 2) is None


def test_a_gzipped_sitemap_that_is_too_large_when_unpacked_is_refused():
    with pytest.raises(TooLarge):
        sitemaps.parse_sitemap(gzip.compress(make_sitemap(range(50)).encode()), URL, 1000)


def test_a_sitemap_at_the_end_of_a_very_long_robots_txt_does_not_fill_a_gap(monkeypatch):
    robots = f"Sitemap: {URL}/early.xml\n#{'-' * MAX_ROBOTS_BYTES}\nSitemap: {URL}/late.xml\n"
    fetcher = Mock(fetch=AsyncMock(return_value=Mock(body=robots.encode())))
    poll = AsyncMock(return_value=Mock(stories=0))
    monkeypatch.setattr(polling, "SourceFetcher", Mock(return_value=fetcher))
    monkeypatch.setattr(sources, "LinkRecorder", Mock())
    monkeypatch.setattr(sources.Discovery, "_try_source", poll)
    asyncio.run(sources.Discovery(MagicMock(home_url=URL), MagicMock())._fill_gap(NOW))
    polled = [call.args[0].url for call in poll.await_args_list]
    assert polled == [f"{URL}/early.xml", "https://news.example/sitemap.xml"]
