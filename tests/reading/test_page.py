from weakref import ref

import pytest

from aggregator.drops import EmptyPage, NotHtml
from aggregator.reading.page import (
    MAX_CHARS,
    MAX_ELEMENTS,
    Reading,
    cached_per_page,
    is_binary,
    replace_invalid_characters,
    strip_and_truncate,
)
from tests.support.pages import BODY, PARAGRAPHS, TITLE, URL, extract_story, make_article, make_page


@pytest.mark.parametrize(
    "body",
    [
        b"%PDF-1.7 and so on",
        b"\x89PNG\r\n\x1a\n" + b"\x00" * 40,
        b"\x00\x00\x00\x18ftypmp42",
        b"\x1f\x8b\x08\x00packed",
        b"words \x01\x02\x03\x04\x05 and control bytes",
    ],
)
def test_a_binary_file_is_rejected_whatever_its_content_type(body: bytes) -> None:
    with pytest.raises(NotHtml, match="binary"):
        Reading.open(make_page(body, headers={"content-type": "text/html"}))


@pytest.mark.parametrize(
    "body",
    ["<?xml version='1.0'?><rss version='2.0'><channel/></rss>", "<urlset><url/></urlset>", '{"a": 1}', "[1, 2]"],
)
def test_feeds_sitemaps_and_json_are_rejected(body: str) -> None:
    with pytest.raises(NotHtml, match="feed or data"):
        Reading.open(make_page(body))


@pytest.mark.parametrize(
    "body", ["", " \n ", "<html><body>  </body></html>", "<!-- nothing -->", "<p></p><style>p{}</style>"]
)
def test_a_page_without_text_is_rejected_as_empty(body: str) -> None:
    with pytest.raises(EmptyPage):
        Reading.open(make_page(body))


def test_utf_16_is_text_and_not_a_binary_file() -> None:
    body = make_article().encode("utf-16")
    assert not is_binary(body)
    assert TITLE in Reading.open(make_page(body)).text


def test_broken_markup_is_parsed() -> None:
    reading = Reading.open(make_page("<html><body><div><p>One<p>Two <b>three</div></i> four<table><tr><td>five"))
    assert " ".join(reading.tree.text_content().split()) == "OneTwo three fourfive"


def test_each_line_of_plain_text_becomes_an_escaped_paragraph() -> None:
    reading = Reading.open(make_page("A & B are < 3 years old\nThe second line"))
    assert [paragraph.text for paragraph in reading.tree.iter("p")] == ["A & B are < 3 years old", "The second line"]


def test_opening_a_page_sets_the_urls_id_and_times_of_the_story() -> None:
    reading = Reading.open(
        make_page(make_article(head=f"<link rel='canonical' href='{URL}/'>"), url=f"{URL}?utm_source=mail")
    )
    assert reading.story.url == f"{URL}?utm_source=mail"
    assert "utm_source" not in reading.story.canonical_url
    assert len(reading.story.id) >= 16
    assert reading.story.first_seen == reading.page.fetched
    assert reading.story.fetched == reading.page.fetched


def test_a_local_file_uses_its_canonical_link_or_its_name_as_the_url() -> None:
    with_link = Reading.open(make_page(make_article(head=f"<link rel='canonical' href='{URL}'>"), url="story.html"))
    without_link = Reading.open(make_page(make_article(), url="story.html"))
    assert "glitterpost.example" in with_link.story.canonical_url
    assert without_link.story.canonical_url == "story.html"


def test_scripts_and_styles_are_removed_before_a_long_page_is_truncated() -> None:
    padding = "<script>" + "x" * MAX_CHARS + "</script><style>" + "y" * 1000 + "</style>"
    text, _ = strip_and_truncate(f"<html><script type='application/ld+json'>{{}}</script>{padding}<p>The story</p>")
    assert "The story" in text
    assert "ld+json" in text
    assert len(text) < 1000


@pytest.mark.parametrize("padding", ["<!--{}-->", "<img src='data:image/png;base64,{}'>", '<input value="{}">'])
def test_comments_and_inline_data_are_removed_before_a_long_page_is_truncated(padding: str) -> None:
    assert "The story" in strip_and_truncate(f"<html>{padding.format('x' * MAX_CHARS)}<p>The story</p>")[0]


def test_text_in_cdata_sections_is_kept() -> None:
    markup = f"<?xml version='1.0'?><html><body><p><![CDATA[{PARAGRAPHS[0]}]]></p></body></html>"
    assert Reading.open(make_page(markup)).tree.text_content() == PARAGRAPHS[0]


def test_a_page_with_too_many_elements_is_truncated() -> None:
    reading = Reading.open(make_page(make_article(body=BODY + "<i>x</i>" * (MAX_ELEMENTS + 5000))))
    assert sum(1 for _ in reading.tree.iter()) <= MAX_ELEMENTS
    assert TITLE in reading.tree.text_content()


def test_an_extremely_deeply_nested_page_is_rejected() -> None:
    with pytest.raises(EmptyPage):
        Reading.open(make_page("<div>" * 20_000 + "deep" + "</div>" * 20_000 + BODY))


def test_a_thousand_unclosed_elements_are_parsed() -> None:
    reading = Reading.open(make_page("<div>" * 1000 + BODY))
    assert "lighthouse" in reading.tree.text_content()


@pytest.mark.parametrize("character", ["&#1;", "&#x1F;", "&#11", "&#0;", "&#xFFFE;", "&#65535;", "\ufffe", "\x01"])
def test_characters_that_are_invalid_in_xml_do_not_break_extraction(character: str) -> None:
    story = extract_story(
        make_article(
            body=f"{BODY}<p>They {character} said</p><ul><li>so {character}</li></ul>{character}<br>{character} again"
        )
    )
    assert PARAGRAPHS[0] in story.body


@pytest.mark.parametrize("reference", ["&#8217;", "&#x2019;", "&#160;", "&#10;", "&#x9;", "&#14750;", "&#x1F600;"])
def test_valid_numeric_character_references_are_unchanged(reference: str) -> None:
    assert replace_invalid_characters(f"a{reference}b".encode()) == f"a{reference}b".encode()


def test_a_per_page_cache_computes_once_and_is_freed_with_the_page() -> None:
    class Result:
        """A cached value that supports weak references."""

    compute = cached_per_page(lambda _: Result())
    first, second = (Reading.open(make_page("<h1>Zora sails</h1>")) for _ in range(2))
    assert compute(first) is compute(first)
    assert compute(first) is not compute(second)
    result_ref = ref(compute(first))
    del first
    assert result_ref() is None


@pytest.mark.parametrize(
    ("href", "original"),
    [
        (
            "https://www.harbour.example/news/mira-buys-a-lighthouse",
            "https://www.harbour.example/news/mira-buys-a-lighthouse",
        ),
        ("https://www.harbour.example/", ""),
        ("https://www.glitterpost.example/news/mira-buys-a-lighthouse", ""),
        ("/news/mira-buys-a-lighthouse", ""),
    ],
)
def test_a_canonical_link_to_a_story_on_another_site_sets_the_original_url(href: str, original: str) -> None:
    markup = f"<html><head><link rel='canonical' href='{href}'></head><body><p>Mira sails.</p></body></html>"
    assert Reading.open(make_page(markup)).story.original_url == original
