"""The index of a site's posts and its About page are no stories."""

import pytest

from aggregator import drops
from tests.support.pages import BODY, FETCHED, PARAGRAPHS, TITLE, extract_story

HOME = "https://glint.example"
ARTICLE = "<meta property='og:type' content='article'>"
DATE = "<meta itemprop='datePublished' content='2026-11-22T10:00:00Z'>"
TEASER = "<article><h2><a href='/2026/part-{0}/'>Solano sails, part {0}</a></h2><p>{1}</p></article>"
OVERLAY = "<div><h2>Part {0}</h2><p>{1}</p><a aria-label='post link to Part {0}' href='part-{0}/'></a></div>"


def make_list(teaser: str = TEASER) -> str:
    return "".join(teaser.format(number, text) for number, text in enumerate(PARAGRAPHS))


def make_markup(title: str, body: str, head: str = "") -> str:
    head += f"<title>{title} | Glint</title><meta name='author' content='Ida Falk'>"
    return f"<html lang='en'><head>{head}</head><body><main><h1>{title}</h1>{body}</main></body></html>"


@pytest.mark.parametrize("teaser", [TEASER, OVERLAY])
@pytest.mark.parametrize("head", [DATE, ARTICLE])
def test_an_index_with_long_excerpts_is_a_listing(teaser: str, head: str) -> None:
    with pytest.raises(drops.Listing):
        extract_story(make_markup("Scoops", make_list(teaser), head), f"{HOME}/scoops/")


@pytest.mark.parametrize(
    "markup",
    [
        make_markup("Five stories that you missed this week", make_list()),
        make_markup("The week", make_list(), ARTICLE + DATE),
        make_markup("The week", f"<time>22 November 2026</time>{make_list()}"),
        make_markup("The week", make_list(TEASER.replace("/2026/", "https://other.example/"))),
        make_markup("The week", make_list(TEASER.replace("/2026/", "#"))),
        make_markup("The regatta, live", make_list()),
        make_markup("Monday gossip round-up", make_list()),
    ],
    ids=["headline", "declared", "dated", "other outlets", "anchors", "live", "round-up"],
)
def test_round_ups_and_live_blogs_stay_stories(markup: str) -> None:
    assert PARAGRAPHS[1] in extract_story(markup, f"{HOME}/the-week/").body


def test_a_round_up_that_its_address_dates_stays_a_story() -> None:
    assert extract_story(make_markup("The week", make_list()), f"{HOME}/2026/11/22/the-week/").kind == "story"


def test_a_round_up_that_a_feed_dates_stays_a_story() -> None:
    assert extract_story(make_markup("The week", make_list()), f"{HOME}/the-week/", listed=FETCHED).kind == "story"


@pytest.mark.parametrize(
    ("title", "path"), [("Hello", "/about/"), ("Write in", "/pages/contact.html"), ("About Glint", "/who-we-are/")]
)
def test_a_page_about_the_site_is_no_story(title: str, path: str) -> None:
    with pytest.raises(drops.NotAStory):
        extract_story(make_markup(title, BODY, ARTICLE), HOME + path)


@pytest.mark.parametrize(("title", "path"), [("About last night", "/about-last-night/"), (TITLE, "/films/contact/")])
def test_a_story_may_be_named_like_such_a_page(title: str, path: str) -> None:
    assert extract_story(make_markup(title, BODY, ARTICLE), HOME + path).kind == "story"
