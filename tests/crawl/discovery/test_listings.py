"""Parsing listing pages: their links and their next page."""

import pytest

from aggregator.crawl.discovery.links import MAX_LINKS, Link, UnreadableSource
from aggregator.crawl.discovery.listings import parse_listing
from aggregator.utils.url_paths import is_listing

URL = "https://www.example.com/celebrity/"


def test_each_link_is_returned_once_with_its_longest_text() -> None:
    page = b"""<html><body><a href="/a-story"><img src="x.jpg"></a><a href="/a-story">Nova  Vale <b>leaves</b></a>
    <a href="other">Other</a><a href="#top">Up</a><a href="mailto:a@example.com">Mail</a>
    <a>No address</a><a href="">Empty</a></body></html>"""
    assert parse_listing(page, URL).links == (
        Link("https://www.example.com/a-story", None, "Nova Vale leaves"),
        Link("https://www.example.com/celebrity/other", None, "Other"),
        Link("https://www.example.com/celebrity/#top", None, "Up"),
    )


def test_links_are_resolved_against_the_base_element() -> None:
    page = b'<html><head><base href="https://cdn.example.com/x/"></head><body><a href="y">A story</a></body></html>'
    assert parse_listing(page, URL).links[0].url == "https://cdn.example.com/x/y"


@pytest.mark.parametrize(
    ("url", "markup", "expected"),
    [
        (URL, '<link rel="next" href="/celebrity/page/2/">', "https://www.example.com/celebrity/page/2/"),
        (URL, '<a rel="nofollow next" href="?page=2">Weiter</a>', "https://www.example.com/celebrity/?page=2"),
        (
            URL,
            '<a href="/celebrity/page/2/">2</a><a href="/celebrity/page/3/">3</a>',
            "https://www.example.com/celebrity/page/2/",
        ),
        (
            URL + "page/2/",
            '<a href="/celebrity/">1</a><a href="/celebrity/page/3">3</a>',
            "https://www.example.com/celebrity/page/3",
        ),
        (
            URL + "?sort=new&page=2",
            '<a href="?sort=new&page=3">3</a>',
            "https://www.example.com/celebrity/?sort=new&page=3",
        ),
        (
            URL + "?page=2&sort=new",
            '<a href="?page=3&sort=new">3</a>',
            "https://www.example.com/celebrity/?page=3&sort=new",
        ),
        (URL, '<a href="/older-ones">« Older posts</a>', "https://www.example.com/older-ones"),
        (URL, '<a href="/more" aria-label="Next page">»</a>', "https://www.example.com/more"),
        (URL, '<a href="/pagina/2">Siguiente ›</a>', "https://www.example.com/pagina/2"),
        (URL, '<a rel="next" href="/r">R</a><a href="/celebrity/page/2/">2</a>', "https://www.example.com/r"),
        (URL, '<a href="index2.html">&rang;</a>', URL + "index2.html"),
        (URL + "index2.html", '<a href="index.html">1</a><a href="index3.html">3</a>', URL + "index3.html"),
        (URL, '<a href="/sport/page/2/">2</a>', None),
        (URL, '<a rel="next" href="/celebrity/">Next</a>', None),
        (URL + "page/9/", '<a href="/celebrity/page/8/">8</a>', None),
        (URL, '<a href="/next-week-in-court">What happens next week in court</a>', None),
    ],
)
def test_the_next_page_is_found_by_rel_page_number_or_link_text(url: str, markup: str, expected: str | None) -> None:
    assert parse_listing(f"<html><body>{markup}</body></html>".encode(), url).next == expected


def test_a_page_in_a_legacy_charset_is_decoded() -> None:
    page = '<html><head><meta charset="windows-1252"></head><body><a href="/a">Farándula</a></body></html>'
    assert parse_listing(page.encode("windows-1252"), URL).links[0].title == "Farándula"


def test_the_number_of_links_is_limited() -> None:
    page = "".join(f'<a href="/{n}">x</a>' for n in range(MAX_LINKS + 1_000)).encode()
    assert len(parse_listing(page, URL).links) == MAX_LINKS


@pytest.mark.parametrize("body", [b"", b"   ", b"<!-- -->"])
def test_an_empty_document_raises_unreadable_source(body: bytes) -> None:
    with pytest.raises(UnreadableSource, match=r"www\.example\.com"):
        parse_listing(body, URL)


@pytest.mark.parametrize("body", [b"\x00\x01\x02\xff" * 50, b"{}", b"<" * 5000, b"<a href='http://[x'>y</a>"])
def test_garbage_has_no_links(body: bytes) -> None:
    assert parse_listing(body, URL).links == ()


def test_a_page_may_start_with_an_xml_declaration() -> None:
    page = b'<?xml version="1.0" encoding="iso-8859-1"?><html><body><a href="/a-story">Caf\xe9</a></body></html>'
    assert parse_listing(page, URL).links == (Link("https://www.example.com/a-story", None, "Caf\u00e9"),)


@pytest.mark.parametrize(
    ("path", "links", "next_url"),
    [
        ("/", "<a href='/old'>Archive</a><a href='/blog'>See all posts</a>", "https://glint.example/blog"),
        ("/", "<a href='/old'>the archive</a>", "https://glint.example/old"),
        ("/", "<a href='/blog'>All posts</a><a href='/older'>Older posts</a>", "https://glint.example/older"),
        ("/", "<a href='https://other.example/blog'>All posts</a><a href='#top'>All posts</a>", None),
        ("/royals/", "<a href='/blog'>All posts</a>", None),
        ("/tv/", "<a href='/blog'>All posts</a>", None),
        ("/?page=3", "<a href='/blog'>All posts</a>", None),
    ],
)
def test_only_a_home_page_without_a_next_page_leads_to_all_posts(path: str, links: str, next_url: str | None) -> None:
    assert parse_listing(f"<body>{links}</body>".encode(), f"https://glint.example{path}").next == next_url


def test_a_numbered_index_is_a_listing_unless_it_is_in_the_folder_of_a_story() -> None:
    assert is_listing("/index3.html")
    assert not is_listing("/2026/11/mira-solano-buys-a-lighthouse/index2.html")
