"""If a page cannot be fetched, its story is built from the feed entry."""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.config import Config
from aggregator.drops import EmptyPage, Listing, NotHtml, Refused
from aggregator.model import Headline, Page, Story
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.reading.headline import reading_from_story
from tests.support.newsroom import NOON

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
REFUSED_PAGE = Page(
    "https://quay.example/food/loaf-1", b"Forbidden", "quay", NOON, 403, requested="https://quay.example/food/loaf-1"
)


@pytest.fixture(scope="module")
def run_pipeline() -> Callable[[Page], Story]:
    pipeline = ReadPipeline.of(Config.load())
    return lambda page: pipeline.read(page).story


@pytest.mark.parametrize("status", [401, 402, 403, 451])
def test_a_refused_page_becomes_a_headline_story(run_pipeline: Callable[[Page], Story], status: int) -> None:
    story = run_pipeline(replace(REFUSED_PAGE, status=status, headline=HEADLINE))
    assert story.kind == "headline"
    assert story.title == "Odalys Merrowick & sons"
    assert story.body == "Odalys Merrowick sold her first loaf on Friday. Tavian Brightwater ate it."
    assert story.published == NOON
    assert story.published_source == "feed"
    assert story.authors == ("Perpetua Lindgarth",)
    assert story.section == "Food"
    assert story.image == "https://quay.example/loaf.jpg"
    assert story.language == "en"
    assert story.canonical_url == REFUSED_PAGE.url


def test_a_feed_date_far_in_the_future_is_ignored(run_pipeline: Callable[[Page], Story]) -> None:
    future_headline = replace(HEADLINE, published=NOON + timedelta(days=400))
    assert run_pipeline(replace(REFUSED_PAGE, headline=future_headline)).published is None


def test_feed_authors_are_parsed_into_names(run_pipeline: Callable[[Page], Story]) -> None:
    authors = ("By PERPETUA LINDGARTH and Bo Lind", "Bo Lind", "admin")
    story = run_pipeline(replace(REFUSED_PAGE, headline=replace(HEADLINE, authors=authors)))
    assert story.authors == ("Perpetua Lindgarth", "Bo Lind")


def test_a_refused_page_without_a_headline_is_dropped(run_pipeline: Callable[[Page], Story]) -> None:
    for headline in (None, Headline(" ")):
        with pytest.raises(Refused, match="HTTP 403"):
            run_pipeline(replace(REFUSED_PAGE, headline=headline))


def test_a_paywalled_page_becomes_a_headline_story(run_pipeline: Callable[[Page], Story]) -> None:
    wall = b"<title>Quay</title><h1>Loaf</h1><p>Subscribe to continue reading this story. Already a subscriber?</p>"
    assert run_pipeline(replace(REFUSED_PAGE, status=200, body=wall, headline=HEADLINE)).kind == "headline"


def test_a_non_story_does_not_become_a_headline_story(run_pipeline: Callable[[Page], Story]) -> None:
    links = "".join(f'<li><a href="/food/loaf-{n}">The loaf of day {n} was good</a></li>' for n in range(60))
    home = "https://quay.example/"
    for body, drop in ((b"%PDF-1.7", NotHtml), (f"<title>Food</title><ul>{links}</ul>".encode(), Listing)):
        with pytest.raises(drop):
            run_pipeline(replace(REFUSED_PAGE, url=home, requested="", status=200, body=body, headline=HEADLINE))


def test_markup_in_feed_fields_cannot_alter_the_story(run_pipeline: Callable[[Page], Story]) -> None:
    story = run_pipeline(
        replace(REFUSED_PAGE, headline=Headline("A <b>loaf</b> & </title><h1>more", "5 < 6 loaves & <i>counting"))
    )
    assert story.title == "A <b>loaf</b> & </title><h1>more"
    assert story.body == "5 < 6 loaves & counting"


CONSENT_TEXT = (
    "Met jouw toestemming kunnen wij en onze partners je apparaat herkennen en persoonlijke advertenties tonen. Je "
    "kunt ook meer informatie krijgen en je voorkeuren wijzigen voordat je weigert. Ze gelden alleen hier. "
)


def test_a_consent_wall_in_any_language_becomes_a_headline_story(run_pipeline: Callable[[Page], Story]) -> None:
    def classify(title: str, text: str, head: str = "") -> str:
        body = f"<html><title>{title}</title>{head}<h1>{title}</h1><p>{text}</p><p>{text[::-1]}</p></html>".encode()
        return run_pipeline(replace(REFUSED_PAGE, status=200, body=body, headline=HEADLINE)).kind

    assert classify("Jouw privacy, jouw keuze", CONSENT_TEXT * 3) == "headline"
    assert (
        classify("An hour at the oven", f"{HEADLINE.title}, and everybody came to see it. {CONSENT_TEXT * 3}")
        == "story"
    )
    date_meta = '<meta property="article:published_time" content="2026-11-20T08:00:00Z">'
    assert classify("Something else altogether", CONSENT_TEXT * 3, date_meta) == "story"


def test_a_story_that_shares_no_words_with_its_url_is_kept(run_pipeline: Callable[[Page], Story]) -> None:
    url = "https://quay.example/food/odalys-merrowick-bakes-loaf"
    text = "Im Hafen duftet es seit gestern nach frischem Brot, sagt die Nachbarin der Sängerin und lacht. " * 6
    body = f"<html><title>Es duftet</title><h1>Es duftet</h1><p>{text}</p></html>".encode()
    assert run_pipeline(replace(REFUSED_PAGE, url=url, requested=url, status=200, body=body)).kind == "story"


def test_a_stage_can_read_the_page_of_an_imported_story() -> None:
    url = "https://harbour.example/loaf"
    story = Story("loaf", url, url, "harbour", NOON, NOON, title="A first loaf", body="She sold it.\n\nHe ate it.")
    reading = reading_from_story(story)
    assert [paragraph.text for paragraph in reading.body.iter("p")] == ["She sold it.", "He ate it."]
    assert "<h1>A first loaf</h1>" in reading.text
    assert not hasattr(reading, "typo")
    with pytest.raises(EmptyPage):
        reading_from_story(replace(story, title="", body=""))
