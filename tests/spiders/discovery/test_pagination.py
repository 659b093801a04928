"""Stories over several pages."""

import pytest

from aggregator.spiders.discovery.pagination import merge_pages, next_page_url

URL = "https://news.example.com/2026/11/nova-vale-leaves"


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
    ],
)
def test_the_next_page_of_a_story_has_its_path_and_the_next_number(url: str, href: str, expected: str | None) -> None:
    body = f'<head><link rel="prev" href="/x"><link rel="next" href="{href}"></head>'.encode()
    assert next_page_url(body, url) == expected


def page(text: str) -> bytes:
    """A page of the story, with its headline and the links to the others."""
    pager = f'<div>Pages: <a href="{URL}">1</a> <a href="{URL}/2">2</a></div>'
    return f"<body><article><h1>Nova Vale</h1><p>{text}</p>{pager}</article><p>More</p></body>".encode()


def test_the_texts_of_all_pages_stand_in_one_article_under_one_headline() -> None:
    whole = merge_pages(URL, page("She left."), [page("Café")], "text/html; charset=utf-8").decode()
    assert whole.count("<h1>") == 1
    assert whole.index("She left.") < whole.index("Café") < whole.index("</article>")
    assert "Pages:" not in whole


def test_pages_without_a_single_article_are_left_apart() -> None:
    first = b"<body><p>She left.</p></body>"
    assert merge_pages(URL, first, [page("Two")], "text/html") is first


def test_the_next_month_of_a_calendar_is_no_further_page() -> None:
    page = b'<link rel="next" href="/calendar/2026/12">'
    assert next_page_url(page, "https://quay.example/calendar/2026/11") is None


def test_the_letter_case_of_markup_means_nothing() -> None:
    page = b'<LINK rel="Next" HREF="/2026/11/nova-vale-leaves/2">'
    assert next_page_url(page, URL) == f"{URL}/2"
