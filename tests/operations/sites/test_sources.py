"""Finding candidate sources in a home page and in robots.txt."""

import pytest

from aggregator.crawl.discovery.candidates import discover
from aggregator.crawl.discovery.links import UnreadableSource
from aggregator.operations.sites.sources import extract_links, is_feed

URL = "https://www.example.com/celebrity/"
HOME = """<html><head><title>Celebrity | Example</title><meta property="og:site_name" content="Example  News">
<link rel="alternate" type="application/rss+xml" href="/celebrity/feed/" title="Stories">
<link rel="alternate" type="application/rss+xml" href="/comments/feed/" title="Comments">
<link rel="alternate" type="application/json+oembed" href="/wp-json/oembed">
<link rel="alternate" hreflang="de" href="/de/">
<link rel="stylesheet" type="text/css" href="/feed.css"></head><body>
<a href="/nova-vale-leaves-the-island">One</a><a href="/story/2">Two</a><a href="/2026/11/20/three">Three</a>
<a href="/about">About</a><a href="https://elsewhere.example.org/rss.xml">Theirs</a>
<a href="/sport/rss">RSS</a></body></html>"""
ROBOTS = """User-agent: *
Sitemap: https://www.example.com/map.xml
sitemap:https://www.example.com/news-map.xml
Sitemap: /x
"""


def test_declared_feeds_come_before_feed_links_and_default_urls() -> None:
    assert discover(HOME.encode(), URL).feeds == (
        "https://www.example.com/celebrity/feed/",
        "https://www.example.com/sport/rss",
        "https://www.example.com/feed/",
        "https://www.example.com/rss.xml",
    )


def test_a_feed_that_the_page_declares_may_be_hosted_elsewhere() -> None:
    home = '<link rel="alternate" type="application/rss+xml" href="https://feeds.example.org/example">'
    assert discover(home.encode(), URL).feeds[0] == "https://feeds.example.org/example"


def test_sitemaps_from_robots_txt_are_found_with_news_sitemaps_first() -> None:
    assert discover(HOME.encode(), URL, ROBOTS).sitemaps == (
        "https://www.example.com/news-map.xml",
        "https://www.example.com/map.xml",
        "https://www.example.com/x",
        "https://www.example.com/sitemap.xml",
    )


def test_a_listing_needs_at_least_three_story_links() -> None:
    assert discover(HOME.encode(), URL).listings == (URL,)
    assert discover(HOME.replace("/story/2", "/about").encode(), URL).listings == ()


def test_the_title_is_og_site_name_or_else_the_page_title() -> None:
    assert discover(HOME.encode(), URL).title == "Example News"
    assert discover(HOME.replace("og:site_name", "x").encode(), URL).title == "Example"


def test_the_number_of_candidate_feeds_is_limited() -> None:
    page = "".join(f'<a href="/{n}/feed/">x</a>' for n in range(1_000))
    assert len(discover(page.encode(), URL, ROBOTS * 1000).feeds) == 5


@pytest.mark.parametrize("href", ["http://[broken/feed/", "javascript:/feed/", "data:,/feed/", ""])
def test_an_invalid_feed_link_is_skipped(href: str) -> None:
    candidates = discover(
        f'<a href="{href}">x</a><link rel="alternate" type="application/rss+xml" href="{href}">'.encode(), URL
    )
    assert all(feed.startswith("https://www.example.com/") for feed in candidates.feeds)


def test_an_empty_document_raises_unreadable_source() -> None:
    with pytest.raises(UnreadableSource, match=r"example\.com"):
        discover(b"", URL)


def test_extract_links_reads_feeds_sitemaps_and_listings() -> None:
    feed = b"<rss><channel><item><link>/a</link></item></channel></rss>"
    index = b"<sitemapindex><sitemap><loc>/b.xml</loc></sitemap></sitemapindex>"
    assert [link.url for link in extract_links("feed", feed, URL, 10**6)] == ["https://www.example.com/a"]
    assert [link.url for link in extract_links("sitemap", index, URL, 10**6)] == ["https://www.example.com/b.xml"]
    assert len(extract_links("listing", HOME.encode(), URL, 10**6)) == 3


def test_a_feed_is_distinguished_from_a_page() -> None:
    assert is_feed(b"<rss><channel><item><link>/a</link></item></channel></rss>", URL)
    assert not is_feed(HOME.encode(), URL)


@pytest.mark.parametrize(
    "link",
    [
        '<link rel="alternate" type="application/rdf+xml" href="/news.xml">',
        '<link rel="alternate" type="text/xml" href="/news.xml">',
        '<link rel="alternate" type="application/rss+xml; charset=utf-8" href="/news.xml">',
        '<link rel="feed" type="application/atom+xml" href="../news.xml">',
        '<link rel="alternate" type="application/rss+xml" href="feed:https://www.example.com/news.xml">',
        '<link rel="alternate" type="application/rss+xml" href="feed://www.example.com/news.xml">',
        '<base href="https://www.example.com/"><link rel="alternate" type="application/rss+xml" href="./news.xml">',
    ],
)
def test_a_feed_is_found_however_the_page_declares_it(link: str) -> None:
    comments = '<link rel="alternate" type="application/rss+xml" title="Example: Comments Feed" href="/c.xml">'
    home = f"<html><head>{comments}{link}</head><body><p>Example</p></body></html>"
    assert discover(home.encode(), URL).feeds[0] == "https://www.example.com/news.xml"


@pytest.mark.parametrize("anchor", ['type="application/rss+xml">News', ">RSS", 'aria-label="RSS feed">'])
def test_a_feed_that_is_only_linked_in_the_footer_is_a_candidate(anchor: str) -> None:
    page = f'<html><body><footer><a href="/syndication/latest.xml" {anchor}</a></footer></body></html>'
    assert discover(page.encode(), URL).feeds[0].endswith("/syndication/latest.xml")


@pytest.mark.parametrize(
    ("title", "path", "name"),
    [
        ("Quay Street | Celebrity news, photos and gossip", "/", "Quay Street"),
        ("Celebrity News - The Quay Street Post - Always first", "/", "The Quay Street Post"),
        ("Quay Street: all the stars", "/", "Quay Street"),
        ("Home » Harbour Post", "/", "Harbour Post"),
        ("Harbour Post – Always first", "/", "Harbour Post"),
        ("Showbiz | Harbour Post", "/showbiz/", "Harbour Post"),
        ("All the news about the stars that you love", "/", "quaystreet.example"),
    ],
)
def test_an_outlet_without_a_declared_name_is_named_by_a_part_of_its_title(title: str, path: str, name: str) -> None:
    page = f'<meta charset="utf-8"><title>{title}</title>'.encode()
    assert discover(page, f"https://www.quaystreet.example{path}").title == name
