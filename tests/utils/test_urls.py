"""Canonical URLs: which variants are merged, which stay distinct, and which are invalid."""

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from aggregator.errors import AggregatorError
from aggregator.utils.urls import (
    BadUrl,
    canonical,
    is_home,
    is_listing_like,
    is_story_like,
    join_url,
    site_of,
    story_id,
    strip_trackers,
)
from tests.support.urls import CANONICAL_URL, STORY_URL


@pytest.mark.parametrize(
    "variant",
    [
        "http://gossip.example.com/celebrity/2026/nova-vale-leaves-the-island/",
        "https://www.gossip.example.com:443/celebrity/2026/nova-vale-leaves-the-island",
        "http://gossip.example.com.:80//celebrity/./2026/x/../nova-vale-leaves-the-island#comments",
        "https://m.gossip.example.com/celebrity/2026/nova-vale-leaves-the-island",
        "https://mobile.gossip.example.com/celebrity/2026/nova-vale-leaves-the-island?m=1",
        "https://amp-gossip.example.com/celebrity/2026/nova-vale-leaves-the-island",
        "https://gossip.amp.example.com/celebrity/2026/nova-vale-leaves-the-island",
        "https://www2.gossip.example.com/celebrity/2026/nova-vale-leaves-the-island",
        STORY_URL + "/amp/",
        STORY_URL + "/amp.html",
        STORY_URL + ".amp",
        STORY_URL + "?amp",
        STORY_URL + "?outputType=amp",
        STORY_URL + "?noamp=mobile",
        "https://gossip.example.com/amp/celebrity/2026/nova-vale-leaves-the-island",
        "https://gossip.example.com/celebrity/amp/2026/nova-vale-leaves-the-island",
        "https://gossip-example-com.cdn.ampproject.org/c/s/gossip.example.com/celebrity/2026/nova-vale-leaves-the-island",
        "https://www.google.com/amp/s/gossip.example.com/celebrity/2026/nova-vale-leaves-the-island/amp/",
        "https://www.google.co.uk/amp/gossip.example.com/celebrity/2026/nova-vale-leaves-the-island?usqp=mq331AQ",
        "https://www.bing.com/amp/s/gossip.example.com/celebrity/2026/nova-vale-leaves-the-island",
        STORY_URL + "?utm_source=rss&utm_medium=rss",
        STORY_URL + "?utm_source=rss&#038;utm_medium=rss",
        STORY_URL + "?utm_source=rss&amp;utm_campaign=x",
        STORY_URL + "?fbclid=AbC&gclid=1&msclkid=2",
        STORY_URL + "?noredirect=on&showComments=1&_amp=true",
        STORY_URL + "?ref=fb",
        STORY_URL + "?ref=newsletter-top&sid=0123456789abcdef0123456789abcdef",
        STORY_URL + "?traffic_source=Connatix&_=1700000000123",
        STORY_URL + "?share=facebook&nb=1",
        STORY_URL + "?ref_src=twsrc%5Etfw&tid=ss_tw&linkId=47114711",
        "https://gossip.example.com/platform/amp/celebrity/2026/nova-vale-leaves-the-island",
        STORY_URL + ";jsessionid=12AB",
        STORY_URL + "/index.html",
        STORY_URL + "/default.aspx",
        STORY_URL + "?&&",
        " \n" + STORY_URL + "\t",
        "HTTPS://GOSSIP.EXAMPLE.COM/celebrity/2026/nova-vale-leaves-the-island",
        "https://user:secret@gossip.example.com/celebrity/2026/nova-vale-leaves-the-island",
        "https://gossip.example.com/celebrity/2026/%6eova-vale-leaves-the-island",
    ],
)
def test_variants_of_a_url_have_the_same_canonical_url(variant: str) -> None:
    assert canonical(variant) == CANONICAL_URL


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("https://site.example.com/story?id=10", "https://site.example.com/story?id=11"),
        ("https://site.example.com/?p=10", "https://site.example.com/"),
        ("https://site.example.com/a?page=2", "https://site.example.com/a?page=3"),
        ("https://site.example.com/a?lang=en", "https://site.example.com/a?lang=de"),
        ("https://site.example.com/a?q=kim", "https://site.example.com/a?q=kanye"),
        ("https://site.example.com/a?keyword=kim", "https://site.example.com/a?keyword=kanye"),
        ("https://site.example.com/a?gallery=4", "https://site.example.com/a?gallery=5"),
        ("https://site.example.com/a?cid=1234", "https://site.example.com/a?cid=1235"),
        ("https://site.example.com/a?ref=/story/1.html", "https://site.example.com/a?ref=/story/2.html"),
        ("https://site.example.com/a?medium=2", "https://site.example.com/a?medium=3"),
        ("https://site.example.com/a?adid=17", "https://site.example.com/a?adid=18"),
        ("https://site.example.com/a?search_keyword=kim", "https://site.example.com/a?search_keyword=kanye"),
        ("https://site.example.com/a?article_ref=17", "https://site.example.com/a?article_ref=18"),
        ("https://site.example.com/a?ref=4711", "https://site.example.com/a?ref=4712"),
        ("https://site.example.com/a?refid=471100", "https://site.example.com/a?refid=471200"),
        ("https://site.example.com/a?m=202610", "https://site.example.com/a?m=202611"),
        ("https://site.example.com/amplifier", "https://site.example.com/lifier"),
        ("https://site.example.com/tag/amp", "https://site.example.com/tag"),
        ("https://site.example.com/swamp", "https://site.example.com/sw"),
        ("https://site.example.com/index2.html", "https://site.example.com/"),
        ("https://site.example.com/A", "https://site.example.com/a"),
        ("https://news.example.com/a", "https://sport.example.com/a"),
        ("https://m.co.uk/a", "https://co.uk/a"),
        ("https://amp.blogspot.com/a", "https://other.blogspot.com/a"),
        ("http://127.0.0.1:8901/a", "http://127.0.0.1:8902/a"),
        ("http://site.example.com:8080/a", "http://site.example.com/a"),
        ("http://localhost:1/a", "http://localhost:2/a"),
        ("http://[::1]:1/a", "http://[::2]:1/a"),
        ("https://site.example.com/a%2Fb", "https://site.example.com/a/b"),
        ("https://site.example.com/#!/a", "https://site.example.com/#!/b"),
        ("https://www.google.com/amp/s/", "https://www.google.com/"),
    ],
)
def test_different_pages_have_different_canonical_urls(first: str, second: str) -> None:
    assert canonical(first) != canonical(second)


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("http://127.0.0.1:8901/a/?utm_source=x", "http://127.0.0.1:8901/a"),
        ("http://www.example.com", "https://example.com/"),
        ("http://m.café.example.org/b?z=1&a=2", "https://xn--caf-dma.example.org/b?a=2&z=1"),
        ("http://example.com/~nova/%7evale/é", "https://example.com/~nova/~vale/%C3%A9"),
        ("http://[0:0:0:0:0:0:0:1]:80/a", "http://[::1]/a"),
        ("https://www.google.com/amp/s/bad_host!.example/a", "https://google.com/s/bad_host!.example/a"),
        ("https://example.com/100%/a%zz", "https://example.com/100%25/a%25zz"),
    ],
)
def test_a_canonical_url_is_normalised(url: str, expected: str) -> None:
    assert canonical(url) == expected


@pytest.mark.parametrize(
    "url",
    [
        *("", "  ", "story", "/a/b", "//example.com/a", "ftp://example.com/a", "javascript:alert(1)", "data:,x"),
        *(
            "http://",
            "http:///a",
            "http://[::1/a",
            "http://exa mple.com/",
            "http://a:99999/",
            "http://a:b/",
            "http://.../",
        ),
        *(
            "http://ex\u2100mple.com/",
            "http://[::zz]/",
            "http://a..b.com/",
            "mailto:a@example.com",
            "http://\udcff.com/",
        ),
        "https://example.com/" + "a" * 5000,
        "http://" + "ü" * 80 + ".com/",
    ],
)
def test_an_invalid_url_raises_bad_url(url: str) -> None:
    with pytest.raises(BadUrl):
        canonical(url)
    assert issubclass(BadUrl, AggregatorError)
    assert not is_story_like(url)


PIECES = st.lists(
    st.sampled_from(
        [
            "amp",
            "m.",
            "www.",
            "/",
            "//",
            ".",
            "..",
            "?",
            "&",
            "#",
            "=",
            "%",
            "%2e",
            "%41",
            ":",
            "@",
            "[",
            "]",
            ";",
            " ",
            "é",
        ]
    )
    | st.text(max_size=6),
    max_size=14,
)


@example(["..amp"], "https://www.example.com/")
@example(["a/..amphtml"], "https://www.example.com/")
@given(PIECES, st.sampled_from(["https://www.example.com/", "http://", "https://m.example.co.uk", "", "//"]))
def test_canonical_returns_an_idempotent_ascii_url_or_raises_bad_url(pieces: list[str], start: str) -> None:
    url = start + "".join(pieces)
    try:
        result = canonical(url, "".join(pieces))
    except BadUrl:
        return
    assert result.isascii()
    assert canonical(canonical(url)) == canonical(url)
    assert canonical(result) == result
    assert site_of(result)


def test_a_story_id_is_a_32_character_hash_of_the_canonical_url() -> None:
    assert story_id("https://example.com/a") == "2dce0a4c50441bfccfa9caf4b58c3cba"
    assert story_id("https://example.com/a") != story_id("https://example.com/b")


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("https://news.bbc.co.uk/x", "bbc.co.uk"),
        ("https://a.example.com/", "example.com"),
        ("http://127.0.0.1:8901/", "127.0.0.1:8901"),
        ("http://localhost/", "localhost"),
        ("https://nova.blogspot.com/", "nova.blogspot.com"),
    ],
)
def test_the_site_of_a_url_is_its_registered_domain_or_its_host_and_port(url: str, expected: str) -> None:
    assert site_of(url) == expected


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("http://m.example.com/a//b/?id=1&utm_source=rss#comments", "http://m.example.com/a//b/?id=1"),
        ("https://example.com/?utm_source=rss", "https://example.com/"),
        ("https://example.com/#!/a", "https://example.com/#!/a"),
    ],
)
def test_strip_trackers_leaves_the_rest_of_the_url_unchanged(url: str, expected: str) -> None:
    assert strip_trackers(url) == expected


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        (STORY_URL, True),
        ("https://example.com/tvshowbiz/article-15312345/Nova.html", True),
        ("https://example.com/celebrity/nova-vale-leaves-the-island.html", True),
        ("https://example.com/p/0f3a9c55-17ab-4c1d-9e2f-aa00bb11cc22", True),
        ("https://example.com/story/1", True),
        ("https://example.com/nova.html", True),
        ("https://example.com/2026/11/20/nova", True),
        ("https://example.com/", False),
        ("https://example.com/celebrity/", False),
        ("https://example.com/celebrity/nova-vale", False),
        ("https://example.com/2026/11/20/", False),
        ("https://example.com/celebrity/2026/11", False),
        ("https://example.com/privacy.html", False),
        ("https://example.com/tag/nova-vale-and-the-others", False),
        ("https://example.com/author/nova-vale-van-der-berg", False),
        ("https://example.com/celebrity/page/2", False),
        ("https://example.com/images/nova-vale-leaves-the-island.jpg", False),
        ("https://example.com/privacy", False),
    ],
)
def test_story_urls_are_distinguished_from_listings(url: str, expected: bool) -> None:
    assert is_story_like(url) is expected


@pytest.mark.parametrize(
    ("link", "url"),
    [
        ("/a.jpg", "https://a.example/a.jpg"),
        (" //b.example/x ", "https://b.example/x"),
        ("", ""),
        (" ", ""),
        ("javascript:alert(1)", ""),
        ("data:image/gif;base64,AA", ""),
        ("//[x", ""),
        ("feed://b.example/rss", "https://b.example/rss"),
        ("\ufeff\u00a0https://b.example/\tx\u200b", "https://b.example/x"),
        ("feed:http://b.example/rss", "http://b.example/rss"),
    ],
)
def test_join_url_returns_an_http_url_or_an_empty_string(link: str, url: str) -> None:
    assert join_url("https://a.example/2026/story", link) == url


@pytest.mark.parametrize(
    ("url", "is_story"),
    [
        ("https://news.example/odessa-quill-opens-a-bakery", True),
        ("https://news.example/?p=12345", True),
        ("https://news.example/", False),
        ("https://news.example/tag/bakeries?p=12345", False),
        ("https://shop.news.example/odessa-quill-opens-a-bakery", False),
        ("mailto:desk@news.example", False),
    ],
)
def test_stories_are_told_from_listings_and_shops(url, is_story):
    assert is_story_like(url) is is_story
    assert is_listing_like(url) is not is_story


@pytest.mark.parametrize(("path", "expected"), [("", True), ("/", True), ("/stars/", False), ("/?p=5", False)])
def test_a_home_page_has_nothing_after_its_host(path, expected):
    assert is_home(f"https://news.example{path}") is expected


def test_a_host_is_the_same_however_its_accents_are_encoded():
    assert canonical("https://fara\u0301ndula.example/a") == canonical("https://far\u00e1ndula.example/a")


def test_a_question_mark_in_a_parameter_stays_unescaped():
    assert canonical("https://news.example/a?who?=she?") == "https://news.example/a?who?=she?"
