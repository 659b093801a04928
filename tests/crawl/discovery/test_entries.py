"""Feed entries from alert services, link forums, video channels, social accounts and WordPress."""

import json
from html import escape

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.crawl.discovery import candidates, sitemaps, wordpress
from aggregator.crawl.discovery.feeds import parse_feed
from aggregator.crawl.discovery.links import Link
from aggregator.errors import AggregatorError
from aggregator.spiders.base import NewsSpider
from tests.support.fuzzing import fuzz_settings

FEED_URL = "https://quay.example/feed/"
TITLE = "Nova Vale leaves the island"
STORY_URL = "https://quay.example/nova-vale-leaves/"


def parse_entry(url: str, title: str = TITLE, text: str = "", extra_xml: str = "") -> Link:
    item = f"<title>{title}</title><link>{escape(url)}</link><description>{escape(text)}</description>{extra_xml}"
    (link,) = parse_feed(
        f"<rss><channel><title>Quay News</title><item>{item}</item></channel></rss>".encode(), FEED_URL
    )
    return link


@pytest.mark.parametrize(
    ("url", "text", "target"),
    [
        ("https://engine.example/url?sa=t&url=https://lantern.example/a&ct=ga", "", "https://lantern.example/a"),
        ("https://engine.example/click.aspx?url=https%3a%2f%2flantern.example%2fa", "", "https://lantern.example/a"),
        (
            "https://forum.example/r/tea/1",
            '<a href="https://lantern.example/a">[link]</a>',
            "https://lantern.example/a",
        ),
        (f"{STORY_URL}?u=https://lantern.example/a", "", f"{STORY_URL}?u=https://lantern.example/a"),
    ],
)
def test_a_wrapped_link_is_replaced_by_its_target(url: str, text: str, target: str) -> None:
    assert parse_entry(url, text=text).url == target


def test_the_outlet_is_split_from_the_title_of_a_news_search_result() -> None:
    source = '<source url="https://lantern.example">The Lantern</source>'
    link = parse_entry(
        "https://quay.example/a/CBMi", f"{TITLE} - The Lantern", f"<a>{TITLE}</a> <i>The Lantern</i>", source
    )
    assert link.headline
    assert link.headline.title == TITLE
    assert link.headline.summary == ""
    assert link.headline.publisher == "The Lantern"
    assert link.source_home == "https://lantern.example"


@pytest.mark.parametrize(
    ("url", "title", "kind", "expected_title"),
    [
        ("https://social.example/@nova/1139", "", "post", "I have left."),
        ("https://social.example/nova/status/1139", "I have left", "post", "I have left"),
        ("https://tube.example/watch?v=aB3", TITLE, "video", TITLE),
        ("https://quay.example/articles/1139", TITLE, "", TITLE),
        ("https://quay.example/video/nova-vale-leaves", TITLE, "", TITLE),
        (STORY_URL, "", "", ""),
    ],
)
def test_entries_are_classified_as_posts_or_videos_by_their_url(
    url: str, title: str, kind: str, expected_title: str
) -> None:
    headline = parse_entry(url, title, "<p>I have <b>le</b>ft. More tomorrow!</p>").headline
    assert headline
    assert headline.kind == kind
    assert headline.title == expected_title


@pytest.mark.parametrize(
    ("last_line", "is_removed"),
    [
        (f'<p>The post <a href="{STORY_URL}">{TITLE}</a> appeared first on <a href="/">Quay</a>.</p>', True),
        (f"\n<p>Het bericht {TITLE} verscheen eerst op Quay News.</p>\n", True),
        (f"\nL'articolo {TITLE} proviene da Quay News.", True),
        (f"<p>And so {TITLE} for good.</p>", False),
    ],
)
def test_the_footer_of_a_plugin_is_removed(last_line: str, is_removed: bool) -> None:
    headline = parse_entry(STORY_URL, text=f"<p>She took the ferry.</p>{last_line}").headline
    assert headline
    assert "ferry" in headline.summary
    assert (TITLE not in headline.summary) == is_removed


def test_a_password_in_a_link_is_removed() -> None:
    assert (
        parse_entry("https://ada:p@ss@quay.example/@ada/a-long-story").url == "https://quay.example/@ada/a-long-story"
    )


@pytest.mark.parametrize(
    ("other_domain", "own_count", "spec", "is_followed"),
    [
        ("lantern.com", 1, {}, True),
        ("lantern.com", 9, {}, False),
        ("quay.co.uk", 9, {}, True),
        ("lantern.com", 1, {"allowed_domains": ("quay.com",)}, False),
    ],
)
def test_other_domains_are_followed_unless_they_are_advertisements(
    other_domain: str, own_count: int, spec: dict[str, object], is_followed: bool
) -> None:
    urls = [f"https://{other_domain}/a", *(f"https://quay.com/{number}" for number in range(own_count))]
    items = [{"url": url, "title": TITLE, "date_published": "2026-11-20T10:00:00Z"} for url in urls]
    site = NewsSpider("quay", feeds=("https://quay.com/feed",), **spec)
    links = site.resolve_feed_links(parse_feed(json.dumps({"items": items}).encode(), site.feeds[0]))
    assert site.accepts(links[0]) == is_followed


@pytest.mark.parametrize(
    ("head", "posts_url"),
    [
        ('<link rel="https://api.w.org/" href="/blog/wp-json/">', "/blog/wp-json/wp/v2/posts"),
        ('<link rel="https://api.w.org/" href="/index.php?rest_route=/">', "/index.php?rest_route=/wp/v2/posts"),
        ('<script src="/wp-content/app.js"></script>', "/wp-json/wp/v2/posts"),
    ],
)
def test_the_api_of_wordpress_is_the_last_candidate_feed(head: str, posts_url: str) -> None:
    assert candidates.discover(head.encode(), "https://quay.example/").feeds[-1] == f"https://quay.example{posts_url}"


def test_wordpress_api_posts_are_parsed_like_a_feed() -> None:
    post = {"link": STORY_URL, "date_gmt": "2026-11-20T10:00:00", "title": {"rendered": "Nova&#8217;s ferry"}}
    url = "https://quay.example/wp-json/wp/v2/posts"
    (link,) = parse_feed(json.dumps([post, 5, {}]).encode(), url)
    assert link.url == STORY_URL
    assert link.title == "Nova’s ferry"
    assert str(link.published) == "2026-11-20 10:00:00+00:00"
    assert wordpress.older_page_url(b"", f"{url}?page=2") == f"{url}?page=3"


def test_an_edited_wordpress_post_has_a_new_checksum() -> None:
    posts = [{"link": STORY_URL, "content": {"rendered": text}} for text in ("It is late.", "It has sunk.")]
    first, edited = wordpress.parse_posts(json.dumps(posts), FEED_URL)
    assert first.headline.checksum != edited.headline.checksum


@fuzz_settings()
@given(
    st.lists(st.dictionaries(st.sampled_from(["link", "title", "date"]), st.none() | st.text() | st.just(STORY_URL)))
)
def test_any_list_of_posts_gives_valid_links_or_an_aggregator_error(posts: list[dict[str, str | None]]) -> None:
    try:
        links = parse_feed(json.dumps(posts).encode(), FEED_URL)
    except AggregatorError:
        return
    assert all(link.url.lower().startswith("http") for link in links)


def test_the_last_post_sitemap_of_an_undated_index_comes_first() -> None:
    names = [f"posts-post-{number}" for number in range(1, 15)] + [f"taxonomies-post_tag-{n}" for n in range(1, 20)]
    groups = sitemaps.reading_order([Link(f"https://quay.example/wp-sitemap-{name}.xml") for name in names])
    assert [group[0].url.rpartition("-")[2] for group in groups] == ["14.xml", "1.xml"]
    assert not any("tag" in child.url for group in groups for child in group)


POST_URL = "https://social.example/@nova/1150"
QUOTE_NOTE = "[contains quote post or other embedded content]"


@pytest.mark.parametrize(
    "text",
    [
        f"The tour is off.\n\n{QUOTE_NOTE}",
        '<p class="quote-inline">RE: <a href="https://a.example/1">https://a.example/1</a></p><p>The tour is off.</p>',
        "RE: https://a.example/1\nThe tour is off.",
        "<p><strong>Inhaltswarnung:</strong> Musik</p><hr /><p>The tour is off.</p>",
    ],
)
def test_platform_boilerplate_is_removed_from_a_post(text: str) -> None:
    headline = parse_entry(POST_URL, "", text).headline
    assert headline
    assert headline.title == "The tour is off."
    assert headline.summary == "<p>The tour is off.</p>"


@pytest.mark.parametrize("title", ["", "RE: https://a.example/1"])
def test_a_url_is_not_part_of_the_title_of_a_post(title: str) -> None:
    assert (
        parse_entry(POST_URL, title, "https://a.example/1\nThe tour is off https://a.example/2").title
        == "The tour is off"
    )


@pytest.mark.parametrize("text", [QUOTE_NOTE, "https://a.example/1", "RE: https://a.example/1"])
def test_a_post_without_its_own_text_is_skipped(text: str) -> None:
    feed = f"<rss><channel><item><link>{POST_URL}</link><description>{text}</description></item></channel></rss>"
    assert parse_feed(feed.encode(), FEED_URL) == ()
