"""Stories that are split over several pages."""

import pytest

from aggregator.crawl.discovery.pagination import find_page_link, merge_pages
from tests.support.pages import make_page as make_fetched_page

URL = "https://news.example.com/2026/11/nova-vale-leaves"


def find_link(body, url, first_url, number=2):
    return find_page_link(make_fetched_page(body, url), first_url, number)


@pytest.mark.parametrize(
    ("url", "href", "expected"),
    [
        (URL, f"{URL}/2", f"{URL}/2"),
        (f"{URL}/", "/2026/11/nova-vale-leaves/page/2/", f"{URL}/page/2/"),
        (f"{URL}/2/", f"{URL}/3/", f"{URL}/3/"),
        (URL, "/2026/11/another-story", None),
        (URL, f"{URL}/3", None),
        (f"{URL}/2", URL, None),
        (URL, "//[x", None),
        ("https://quay.example/?p=7", "/?p=7&#038;page=2", "https://quay.example/?p=7&page=2"),
        ("https://quay.example/?p=7", "/?p=8&#038;page=2", None),
    ],
)
def test_the_next_page_of_a_story_has_its_path_and_the_next_number(url: str, href: str, expected: str | None) -> None:
    body = f'<head><link rel="prev" href="/x"><link rel="next" href="{href}"></head>'.encode()
    first_url, number = (URL, 3) if url.startswith(f"{URL}/2") else (url, 2)
    assert find_link(body, url, first_url, number) == expected


def make_page(text: str) -> bytes:
    """Return one page of the story, with the headline and links to all pages."""
    pager = f'<div>Pages: <a href="{URL}">1</a> <a href="{URL}/2">2</a></div>'
    return f"<body><article><h1>Nova Vale</h1><p>{text}</p>{pager}</article><p>More</p></body>".encode()


def test_pages_are_merged_into_one_article_with_one_headline() -> None:
    merged = merge_pages(URL, make_page("She left."), [make_page("Café")], "text/html; charset=utf-8").decode()
    assert merged.count("<h1>") == 1
    assert merged.index("She left.") < merged.index("Café") < merged.index("</article>")
    assert "Pages:" not in merged


def test_pages_without_an_article_element_are_not_merged() -> None:
    first = b"<body><p>She left.</p></body>"
    assert merge_pages(URL, first, [make_page("Two")], "text/html") is first


def test_the_next_month_of_a_calendar_is_not_a_next_page() -> None:
    page = b'<link rel="next" href="/calendar/2026/12">'
    url = "https://quay.example/calendar/2026/11"
    assert find_link(page, url, url, 12) is None


def test_tags_and_attributes_are_case_insensitive() -> None:
    page = b'<LINK rel="Next" HREF="/2026/11/nova-vale-leaves/2">'
    assert find_link(page, URL, URL) == f"{URL}/2"
