"""What a feed says of a story stands in for a page that programs may not read."""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.config import Config
from aggregator.drops import Listing, NotHtml, Refused
from aggregator.model import Headline, Page, Story
from aggregator.pipeline.read_stages import ReadPipeline
from tests.newsroom import NOON

SUMMARY = "Odalys Merrowick sold her first loaf on Friday. <b>Tavian Brightwater</b> ate it.<script>x()</script>"
HEADLINE = Headline(
    "Odalys Merrowick &  sons",
    SUMMARY,
    NOON,
    ("Perpetua Lindgarth",),
    "Food",
    "/loaf.jpg",
    "en-GB",
)
REFUSED = Page(
    "https://quay.example/food/loaf-1", b"Forbidden", "quay", NOON, 403, requested="https://quay.example/food/loaf-1"
)


@pytest.fixture(scope="module")
def read() -> Callable[[Page], Story]:
    line = ReadPipeline.of(Config.load())
    return lambda page: line.read(page).story


@pytest.mark.parametrize("status", [401, 402, 403, 451])
def test_the_headline_of_a_refused_page_is_a_story_of_its_own_kind(read: Callable[[Page], Story], status: int) -> None:
    story = read(replace(REFUSED, status=status, headline=HEADLINE))
    assert story.kind == "headline"
    assert story.title == "Odalys Merrowick & sons"
    assert story.body == "Odalys Merrowick sold her first loaf on Friday. Tavian Brightwater ate it."
    assert story.published == NOON
    assert story.published_source == "feed"
    assert story.authors == ("Perpetua Lindgarth",)
    assert story.section == "Food"
    assert story.image == "https://quay.example/loaf.jpg"
    assert story.language == "en"
    assert story.canonical_url == REFUSED.url


def test_a_headline_dated_far_ahead_has_no_date(read: Callable[[Page], Story]) -> None:
    ahead = replace(HEADLINE, published=NOON + timedelta(days=400))
    assert read(replace(REFUSED, headline=ahead)).published is None


def test_the_authors_of_a_headline_are_names(read: Callable[[Page], Story]) -> None:
    authors = ("By PERPETUA LINDGARTH and Bo Lind", "Bo Lind", "admin")
    story = read(replace(REFUSED, headline=replace(HEADLINE, authors=authors)))
    assert story.authors == ("Perpetua Lindgarth", "Bo Lind")


def test_a_refused_page_without_a_headline_is_dropped(read: Callable[[Page], Story]) -> None:
    for headline in (None, Headline(" ")):
        with pytest.raises(Refused, match="HTTP 403"):
            read(replace(REFUSED, headline=headline))


def test_a_page_that_asks_to_subscribe_leaves_its_headline(read: Callable[[Page], Story]) -> None:
    wall = b"<title>Quay</title><h1>Loaf</h1><p>Subscribe to continue reading this story. Already a subscriber?</p>"
    assert read(replace(REFUSED, status=200, body=wall, headline=HEADLINE)).kind == "headline"


def test_a_page_of_another_kind_is_no_headline(read: Callable[[Page], Story]) -> None:
    links = "".join(f'<li><a href="/food/loaf-{n}">The loaf of day {n} was good</a></li>' for n in range(60))
    home = "https://quay.example/"
    for body, drop in ((b"%PDF-1.7", NotHtml), (f"<title>Food</title><ul>{links}</ul>".encode(), Listing)):
        with pytest.raises(drop):
            read(replace(REFUSED, url=home, requested="", status=200, body=body, headline=HEADLINE))


def test_nothing_that_a_feed_says_is_read_as_markup_of_its_own(read: Callable[[Page], Story]) -> None:
    story = read(replace(REFUSED, headline=Headline("A <b>loaf</b> & </title><h1>more", "5 < 6 loaves & <i>counting")))
    assert story.title == "A <b>loaf</b> & </title><h1>more"
    assert story.body == "5 < 6 loaves & counting"


WALL = (
    "Met jouw toestemming kunnen wij en onze partners je apparaat herkennen en persoonlijke advertenties tonen. Je "
    "kunt ook meer informatie krijgen en je voorkeuren wijzigen voordat je weigert. Ze gelden alleen hier. "
)


def test_a_text_that_stands_in_place_of_every_story_is_none_in_any_language(read: Callable[[Page], Story]) -> None:
    def shown(title: str, text: str, head: str = "") -> str:
        body = f"<html><title>{title}</title>{head}<h1>{title}</h1><p>{text}</p><p>{text[::-1]}</p></html>".encode()
        return read(replace(REFUSED, status=200, body=body, headline=HEADLINE)).kind

    assert shown("Jouw privacy, jouw keuze", WALL * 3) == "headline"
    assert shown("An hour at the oven", f"{HEADLINE.title}, and everybody came to see it. {WALL * 3}") == "story"
    dated = '<meta property="article:published_time" content="2026-11-20T08:00:00Z">'
    assert shown("Something else altogether", WALL * 3, dated) == "story"


def test_a_story_whose_address_has_other_words_is_read(read: Callable[[Page], Story]) -> None:
    url = "https://quay.example/food/odalys-merrowick-bakes-loaf"
    tale = "Im Hafen duftet es seit gestern nach frischem Brot, sagt die Nachbarin der Sängerin und lacht. " * 6
    body = f"<html><title>Es duftet</title><h1>Es duftet</h1><p>{tale}</p></html>".encode()
    assert read(replace(REFUSED, url=url, requested=url, status=200, body=body)).kind == "story"
