"""Measuring extraction quality and its drift, on every backend."""

from dataclasses import replace

import pytest

from aggregator.index import Index
from aggregator.model import Story
from aggregator.operations.health.quality import Quality, measure_quality
from tests.support.stories import day, make_page_record, make_story

NOW = day(10)
LONG_BODY, SHORT_BODY = "a word " * 200, "a word " * 40


def measure_site(index: Index, **options: float) -> Quality:
    """Return the quality of the site "tattle"."""
    index.refresh()
    (quality,) = measure_quality(index, NOW, ("tattle",), **options)
    return quality


def make_complete_story(story_id: str, at: float, body: str = LONG_BODY) -> Story:
    """Return a story with an author, a date and an image."""
    return replace(
        make_story(story_id, f"Title {story_id}", f"{story_id} {body}", at=at),
        authors=("Ida Falk",),
        image="https://x.example/i",
    )


def make_past_stories(count: int = 40) -> list[Story]:
    """Return stories from four to eight days before NOW."""
    return [make_complete_story(f"old{number}", 2 + number / count * 4) for number in range(count)]


def make_recent_stories(count: int = 8, body: str = LONG_BODY) -> list[Story]:
    """Return stories from the last day."""
    return [make_complete_story(f"new{number}", 9.5, body) for number in range(count)]


def test_an_unchanged_site_has_no_drift(index: Index) -> None:
    index.put([*make_past_stories(), *make_recent_stories()])
    quality = measure_site(index)
    assert quality.recent.stories == 8
    assert quality.past.stories == 40
    assert quality.recent.byline == 1.0
    assert quality.recent.date == 1.0
    assert quality.recent.image == 1.0
    assert quality.recent.words == 401
    assert quality.drifts == ()


@pytest.mark.parametrize(
    ("missing", "drift"),
    [
        ({"authors": ()}, "byline 0%, was 100%"),
        ({"published": None}, "date 0%, was 100%"),
        ({"image": None}, "image 0%, was 100%"),
    ],
)
def test_a_missing_field_is_reported_as_drift(index: Index, missing: dict[str, object], drift: str) -> None:
    index.put([*make_past_stories(), *(replace(story, **missing) for story in make_recent_stories())])  # type: ignore[arg-type]
    assert measure_site(index).drifts == (drift,)


def test_shorter_bodies_are_reported_as_drift(index: Index) -> None:
    index.put([*make_past_stories(), *make_recent_stories(body=SHORT_BODY)])
    assert measure_site(index).drifts == ("81 words, were 401",)


def test_too_few_stories_give_no_drift(index: Index) -> None:
    index.put([*make_past_stories(), *(replace(story, authors=()) for story in make_recent_stories(count=4))])
    assert measure_site(index).drifts == ()


def test_a_silent_site_is_reported_only_if_other_sites_have_new_stories(index: Index) -> None:
    index.put(make_past_stories(120))
    assert measure_site(index).drifts == ()
    index.put([replace(story, site="other") for story in make_recent_stories()])
    index.refresh()
    assert measure_site(index).drifts == ("no stories, 9 expected",)


def test_dropped_pages_are_counted_by_reason_and_many_are_reported_as_drift(index: Index) -> None:
    index.put(make_past_stories())
    outcomes = ["listing"] * 8 + ["no_text"] * 2 + ["new"] * 2
    records = [
        make_page_record(f"https://news.example/{number}", checked=9.5, next_due=day(11), outcome=outcome)
        for number, outcome in enumerate(outcomes)
    ]
    index.put_pages([*records, make_page_record("https://news.example/feed", checked=9.5, next_due=day(11))])
    quality = measure_site(index)
    assert quality.pages == 12
    assert quality.dropped == {"listing": 8, "no_text": 2}
    assert quality.drifts == ("10 of 12 pages dropped, 8 as listing",)


def test_the_periods_can_be_chosen(index: Index) -> None:
    index.put([*make_past_stories(), *make_recent_stories()])
    quality = measure_site(index, days=10.0, past_days=5.0)
    assert quality.recent.stories == 48
    assert quality.past.stories == 0


def test_an_empty_index_has_no_quality_report(index: Index) -> None:
    assert measure_quality(index, NOW) == ()
