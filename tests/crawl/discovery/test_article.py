"""Which texts in a feed are the whole story, and what the entry adds to them."""

import pytest

from aggregator.crawl.discovery.article import page_from_feed
from aggregator.crawl.discovery.feeds import parse_feed
from aggregator.model import Headline
from aggregator.reading.headline import reading_from_headline
from tests.support.pages import BODY, FETCHED, TITLE, URL, extract_story, make_article, make_page


@pytest.mark.parametrize(
    "ending",
    [
        f'<p><a href="{URL}" target="_blank">Seguir leyendo</a></p>\n',
        f'<p><a href="{URL}">Read on</a></p><h3>Design:</h3><p>Ada Reed</p>',
        f"<a class='more' href='{URL}/?utm_source=rss&amp;utm_medium=rss#more-7'><b>Read on</b></a>&nbsp;&raquo;",
        f'<a href="/2026/11/{URL.rpartition("/")[2]}">More</a><img src="/pixel.gif" width="1">',
    ],
)
def test_a_text_that_ends_in_a_link_to_its_own_story_is_a_teaser(ending: str) -> None:
    assert page_from_feed(URL, "post", FETCHED, Headline(TITLE), BODY + ending) is None


@pytest.mark.parametrize(
    "ending",
    [
        '<p><a href="https://www.glitterpost.example/another-story">Earlier</a></p>',
        f'<p><a href="{URL}">Permalink</a></p>{BODY}',
        f'<p><a href="{URL}">This story</a> was updated with her answer.</p>',
        f'<a href="{URL}">This story</a> <a href="mailto:tips@glitterpost.example">Send a tip</a>',
    ],
)
def test_a_text_with_another_ending_is_whole(ending: str) -> None:
    assert page_from_feed(URL, "post", FETCHED, Headline(TITLE), BODY + ending) is not None


def test_a_headline_loses_its_zero_width_characters() -> None:
    reading = reading_from_headline(make_page(""), Headline("Mira Solano \u200bbuys a light\u00adhouse"))
    assert reading.story.title == "Mira Solano buys a lighthouse"


def test_an_empty_media_element_does_not_hide_the_thumbnail() -> None:
    media = '<media:content/><media:thumbnail url="https://pictures.example/1.jpg"/>'
    item = f"<item><title>{TITLE}</title><link>{URL}</link>{media}</item>"
    feed = f'<rss version="2.0" xmlns:media="http://search.yahoo.com/mrss/"><channel>{item}</channel></rss>'
    (link,) = parse_feed(feed.encode(), "https://www.glitterpost.example/feed")
    assert link.headline is not None
    assert link.headline.image == "https://pictures.example/1.jpg"


@pytest.mark.parametrize(
    ("before", "in_feed", "expected"),
    [
        ("<p>Ruth Calloway</p>", "Ada Reed", ("Ada Reed",)),
        ("", "Ada Reed", ("Ada Reed",)),
        ("<p class='byline'>By Ruth Calloway</p>", "Ada Reed", ("Ruth Calloway",)),
        ("<p>Ruth Calloway</p>", "admin", ("Ruth Calloway",)),
    ],
)
def test_the_feeds_author_beats_only_a_guessed_byline(before: str, in_feed: str, expected: tuple[str, ...]) -> None:
    story = extract_story(make_article(before=before), headline=Headline(TITLE, authors=(in_feed,)))
    assert story.authors == expected
