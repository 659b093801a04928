"""Parsing sitemaps and sitemap indexes."""

import gzip
from datetime import UTC, datetime

import pytest

from aggregator.crawl.discovery import sitemaps
from aggregator.crawl.discovery.links import MAX_LINKS, Link, UnreadableSource
from aggregator.crawl.discovery.sitemaps import MAX_CHANGES_PER_DAY, parse_sitemap
from aggregator.fetch.failures import TooLarge
from tests.support.forbidden_targets import FORBIDDEN_FILE_URL

URL = "https://www.example.com/sitemap.xml"
NAMESPACE = 'xmlns="http://www.sitemaps.org/schemas/sitemap/0.9"'
LIMIT = 1024 * 1024
PAGES = f"""<?xml version="1.0" encoding="UTF-8"?>
<urlset {NAMESPACE} xmlns:image="http://www.google.com/schemas/sitemap-image/1.1">
<!-- made by hand -->
<url><loc> https://www.example.com/old </loc><lastmod>2026-11-01</lastmod></url>
<url><loc>/undated</loc><image:image><image:loc>https://www.example.com/picture.jpg</image:loc></image:image></url>
<url><loc>https://www.example.com/new</loc><lastmod>2026-11-21T10:00:00-05:00</lastmod></url>
<url><lastmod>2026-11-21</lastmod></url>
</urlset>"""


def test_a_sitemap_gives_its_pages_newest_first() -> None:
    assert parse_sitemap(PAGES.encode(), URL, LIMIT).links == (
        Link("https://www.example.com/new", datetime(2026, 11, 21, 15, tzinfo=UTC)),
        Link("https://www.example.com/old", datetime(2026, 11, 1, tzinfo=UTC)),
        Link("https://www.example.com/undated"),
    )


def test_a_gzipped_sitemap_is_read() -> None:
    assert parse_sitemap(gzip.compress(PAGES.encode()), URL, LIMIT) == parse_sitemap(PAGES.encode(), URL, LIMIT)


def test_a_news_sitemap_gives_the_title_and_the_publication_date() -> None:
    news = f"""<urlset {NAMESPACE} xmlns:news="http://www.google.com/schemas/sitemap-news/0.9"><url>
    <loc>https://www.example.com/a</loc><lastmod>2026-11-22</lastmod><news:news>
    <news:publication><news:name>Paper</news:name></news:publication>
    <news:publication_date>2026-11-20T08:00Z</news:publication_date>
    <news:title>Nova &amp; Vale</news:title></news:news></url></urlset>"""
    assert parse_sitemap(news.encode(), URL, LIMIT).links == (
        Link("https://www.example.com/a", datetime(2026, 11, 20, 8, tzinfo=UTC), "Nova & Vale"),
    )


def test_an_index_gives_its_sitemaps_newest_first_and_no_pages() -> None:
    index = f"""<sitemapindex {NAMESPACE}><sitemap><loc>/a.xml</loc><lastmod>2026-10-01</lastmod></sitemap>
    <sitemap><loc>/b.xml.gz</loc><lastmod>2026-11-01</lastmod></sitemap></sitemapindex>"""
    sitemap = parse_sitemap(index.encode(), URL, LIMIT)
    assert [child.url for child in sitemap.children] == [
        "https://www.example.com/b.xml.gz",
        "https://www.example.com/a.xml",
    ]
    assert sitemap.links == ()


def test_a_sitemap_without_its_namespace_is_read() -> None:
    assert len(parse_sitemap(b"<urlset><url><loc>/a</loc></url></urlset>", URL, LIMIT).links) == 1


def test_a_plain_text_sitemap_is_read() -> None:
    text = b"\xef\xbb\xbfhttps://www.example.com/a\nhttps://www.example.com/b\n"
    assert [link.url for link in parse_sitemap(text, URL, LIMIT).links] == [
        "https://www.example.com/a",
        "https://www.example.com/b",
    ]


def test_an_empty_sitemap_has_no_pages() -> None:
    assert parse_sitemap(f"<urlset {NAMESPACE}></urlset>".encode(), URL, LIMIT).links == ()


def test_a_truncated_sitemap_gives_its_complete_entries() -> None:
    assert len(parse_sitemap(PAGES[:-150].encode(), URL, LIMIT).links) >= 1


def test_only_the_newest_links_of_a_very_long_sitemap_are_returned() -> None:
    entries = "".join(f"<url><loc>/{n}</loc><lastmod>2026-11-{1 + n % 28:02}</lastmod></url>" for n in range(6000))
    links = parse_sitemap(f"<urlset {NAMESPACE}>{entries}</urlset>".encode(), URL, LIMIT).links
    assert len(links) == MAX_LINKS
    assert min(link.published for link in links if link.published) >= datetime(2026, 11, 19, tzinfo=UTC)


def test_the_middle_of_an_undated_sitemap_beyond_the_protocol_limit_is_ignored(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sitemaps, "MAX_PAGES", 500)
    entries = "<url><loc>/a</loc></url>" * 300
    entries = f"{entries}<url><loc>/middle</loc></url>{entries}<url><loc>/last</loc></url>"
    links = parse_sitemap(f"<urlset {NAMESPACE}>{entries}</urlset>".encode(), URL, 8 * LIMIT).links
    assert [link.url for link in links] == ["https://www.example.com/a", "https://www.example.com/last"]


def test_entities_are_not_expanded() -> None:
    entities = "".join(f'<!ENTITY l{n} "{f"&l{n - 1};" * 10}">' for n in range(1, 9))
    doctype = f'<!DOCTYPE urlset [<!ENTITY l0 "ha">{entities}<!ENTITY f SYSTEM "{FORBIDDEN_FILE_URL}">]>'
    sitemap = f"{doctype}<urlset><url><loc>/a&l8;&f;</loc></url><url><loc>/b</loc></url></urlset>"
    try:
        links = parse_sitemap(sitemap.encode(), URL, LIMIT).links
    except UnreadableSource:
        return
    assert all(len(link.url) < 100 for link in links)


def test_a_bomb_is_too_large() -> None:
    with pytest.raises(TooLarge):
        parse_sitemap(gzip.compress(b" " * 5 * LIMIT), URL, LIMIT)


@pytest.mark.parametrize("body", [b"", b"<html><body>Not found</body></html>", b"\x00\x01\x02", b"{}"])
def test_a_document_that_is_not_a_sitemap_raises_unreadable_source(body: bytes) -> None:
    with pytest.raises(UnreadableSource, match=r"www\.example\.com"):
        parse_sitemap(body, URL, LIMIT)


def test_lastmod_is_ignored_if_too_many_pages_share_one_day() -> None:
    def make_sitemap(count: int) -> bytes:
        entries = "".join(f"<url><loc>/{n}</loc><lastmod>2026-11-21T04:00:00Z</lastmod></url>" for n in range(count))
        return f"<urlset {NAMESPACE}>{entries}</urlset>".encode()

    assert all(link.published for link in parse_sitemap(make_sitemap(MAX_CHANGES_PER_DAY), URL, LIMIT).links)
    assert not any(link.published for link in parse_sitemap(make_sitemap(MAX_CHANGES_PER_DAY + 1), URL, LIMIT).links)


def test_a_very_long_undated_sitemap_is_read_alternately_from_both_ends() -> None:
    entries = "".join(f"<url><loc>/{n}</loc></url>" for n in range(6_000))
    urls = [link.url for link in parse_sitemap(f"<urlset {NAMESPACE}>{entries}</urlset>".encode(), URL, LIMIT).links]
    assert len(urls) == MAX_LINKS
    assert len(set(urls)) == MAX_LINKS
    assert urls[:4] == [f"https://www.example.com/{n}" for n in (0, 5_999, 1, 5_998)]


def test_ampersands_and_html_entities_in_urls_are_preserved() -> None:
    text = f"<urlset {NAMESPACE}><url><loc>/story.php?id=5&lang=en</loc></url><url><loc>/s&aelig;l</loc></url></urlset>"
    assert [link.url for link in parse_sitemap(text.encode(), URL, LIMIT).links] == [
        "https://www.example.com/story.php?id=5&lang=en",
        "https://www.example.com/sæl",
    ]


@pytest.mark.parametrize("tail", [b"", b"<!-- cached -->"])
def test_a_sitemap_that_is_gzipped_twice_is_read(tail: bytes) -> None:
    compressed = gzip.compress(gzip.compress(PAGES.encode())) + tail
    assert parse_sitemap(compressed, URL, LIMIT) == parse_sitemap(PAGES.encode(), URL, LIMIT)


NEWS = """<news:news><news:publication><news:name>Paper</news:name><news:language>en</news:language></news:publication>
<news:publication_date>2026-11-20T08:00Z</news:publication_date>
<news:title>Nova &amp;amp; Vale</news:title></news:news>"""
NEWS_NAMESPACE = 'xmlns:news="http://www.google.com/schemas/sitemap-news/0.9"'


@pytest.mark.parametrize(
    ("namespace", "news"),
    [
        (NEWS_NAMESPACE, NEWS),
        ("", NEWS),
        (NEWS_NAMESPACE.replace("http:", "https:"), NEWS),
        (NEWS_NAMESPACE.replace("xmlns:news", "xmlns:n"), NEWS.replace("news:", "n:")),
        (NEWS_NAMESPACE, NEWS.replace("<news:news>", "").replace("</news:news>", "")),
        (NEWS_NAMESPACE, NEWS.replace("publication_date", "publicationDate")),
    ],
)
def test_news_elements_are_parsed_despite_wrong_namespaces_or_names(namespace: str, news: str) -> None:
    text = f"<urlset {NAMESPACE} {namespace}><url><loc>/a</loc><lastmod>2026-11-22</lastmod>{news}</url></urlset>"
    (link,) = parse_sitemap(text.encode(), URL, LIMIT).links
    assert link.published == datetime(2026, 11, 20, 8, tzinfo=UTC)
    assert link.title == "Nova & Vale"


def test_a_video_title_is_not_used_as_the_story_title() -> None:
    video = "<video:video><video:title>Ark</video:title><video:publication_date>2026-11-20</video:publication_date>"
    text = f'<urlset {NAMESPACE} xmlns:video="v"><url><loc>/a</loc>{video}</video:video></url></urlset>'
    assert parse_sitemap(text.encode(), URL, LIMIT).links == (Link("https://www.example.com/a"),)


def test_a_truncated_url_is_skipped() -> None:
    truncated = b"<urlset><url><loc>/a</loc></url><url><loc>/nova-va"
    assert [link.url for link in parse_sitemap(truncated, URL, LIMIT).links] == ["https://www.example.com/a"]


def test_text_before_a_sitemap_is_ignored() -> None:
    assert parse_sitemap(b"<br />\n<b>Notice</b>: x\n" + PAGES.encode(), URL, LIMIT) == parse_sitemap(
        PAGES.encode(), URL, LIMIT
    )
    text = b"# all pages\nhttps://www.example.com/a\n"
    assert parse_sitemap(text, URL, LIMIT).links == (Link("https://www.example.com/a"),)


def test_a_sitemap_that_is_listed_as_a_page_is_treated_as_a_child() -> None:
    sitemap = parse_sitemap(
        b"<urlset><url><loc>/news-1.xml.gz</loc></url><url><loc>/a</loc></url></urlset>", URL, LIMIT
    )
    assert [link.url for link in sitemap.children] == ["https://www.example.com/news-1.xml.gz"]
    assert [link.url for link in sitemap.links] == ["https://www.example.com/a"]


def test_a_feed_is_accepted_as_a_sitemap() -> None:
    feed = b'<?xml version="1.0"?><rss><channel><item><title>A</title><link>/a</link></item></channel></rss>'
    assert parse_sitemap(feed, URL, LIMIT).links == (Link("https://www.example.com/a", title="A"),)


def test_an_index_entry_may_omit_the_loc_element() -> None:
    index = f"<sitemapindex {NAMESPACE}><sitemap>https://www.example.com/a.xml</sitemap></sitemapindex>"
    assert [child.url for child in parse_sitemap(index.encode(), URL, LIMIT).children] == [
        "https://www.example.com/a.xml"
    ]


def test_an_unclosed_entry_does_not_hide_the_following_urls() -> None:
    links = parse_sitemap(b"<urlset><url><loc>/a</loc><loc>/b</loc></url></urlset>", URL, LIMIT).links
    assert [link.url for link in links] == ["https://www.example.com/a", "https://www.example.com/b"]


@pytest.mark.parametrize("loc", ["&lt;![CDATA[{}]]&gt;", "[!CDATA:{}]", "<![CDATA[ {} ]]>"])
def test_escaped_cdata_markers_are_removed_from_a_url(loc: str) -> None:
    page = "https://www.example.com/a"
    (link,) = parse_sitemap(
        f"<urlset {NAMESPACE}><url><loc>{loc.format(page)}</loc></url></urlset>".encode(), URL, LIMIT
    ).links
    assert link.url == page


def test_the_first_of_two_timestamps_in_a_lastmod_is_used() -> None:
    entry = "<url><loc>https://quay.example/a</loc><lastmod>2026-08-28T10:00:00Z 2026-08-29T10:00:00Z</lastmod></url>"
    (link,) = parse_sitemap(f"<urlset>{entry}</urlset>".encode(), "https://quay.example/sitemap.xml", 1000).links
    assert link.published == datetime(2026, 8, 28, 10, tzinfo=UTC)
