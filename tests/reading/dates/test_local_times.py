"""Times of day that are printed in local words, or declared without a zone."""

from datetime import timedelta

import pytest

from tests.support.pages import extract_story, make_article, utc

WITHOUT_ZONE = "<meta property='article:published_time' content='2026-11-05T15:45:00'>"
LOCAL = utc(2026, 11, 5, 15, 45)


@pytest.mark.parametrize("minutes", [-480, 0, 330, 540])
def test_a_time_without_a_zone_takes_the_offset_of_its_feed(minutes: int) -> None:
    moment = LOCAL - timedelta(minutes=minutes)
    story = extract_story(make_article(head=WITHOUT_ZONE), listed=moment)
    assert story.published == moment
    assert story.published_offset == (minutes or None)


def test_a_feed_may_lag_behind_the_page_by_a_few_minutes() -> None:
    story = extract_story(make_article(head=WITHOUT_ZONE), listed=utc(2026, 11, 5, 6, 48))
    assert story.published == utc(2026, 11, 5, 6, 45)


@pytest.mark.parametrize("feed_date", [utc(2026, 11, 5, 18, 7), utc(2026, 11, 6, 15, 45)])
def test_a_feed_with_another_time_gives_no_offset(feed_date: object) -> None:
    assert extract_story(make_article(head=WITHOUT_ZONE), listed=feed_date).published == LOCAL


def test_a_declared_zone_is_not_changed_by_a_feed_with_another_minute() -> None:
    head = WITHOUT_ZONE.replace(":00'", ":00Z'")
    assert extract_story(make_article(head=head), listed=utc(2026, 11, 5, 6, 47)).published == LOCAL


def test_the_update_takes_the_same_offset() -> None:
    head = f"{WITHOUT_ZONE}<meta property='article:modified_time' content='2026-11-05T16:00:00'>"
    assert extract_story(make_article(head=head), listed=utc(2026, 11, 5, 23, 45)).updated == utc(2026, 11, 6)


def test_a_time_element_may_contain_both_the_publication_and_the_update() -> None:
    line = "<time class='updated' datetime='2026-11-18T08:00+02:00'>15.11.2026 15:45, updated 18.11.2026 08:00</time>"
    story = extract_story(make_article(before=line))
    assert story.published == utc(2026, 11, 15, 13, 45)
    assert story.updated == utc(2026, 11, 18, 6)


@pytest.mark.parametrize(
    ("language", "line"),
    [
        ("it", "5 novembre 2026 alle ore 15:45"),
        ("ca", "05/11/2026 a les 15:45h"),
        ("pl", "5 listopada 2026, godz. 15:45"),
        ("tr", "5 Kasım 2026 Perşembe 15:45"),
        ("cs", "5. 11. 2026 v 15:45"),
        ("id", "5 November 2026 pukul 15:45"),
    ],
)
def test_the_time_is_parsed_after_a_local_word_for_at(language: str, line: str) -> None:
    assert extract_story(make_article(before=f"<span class='date'>{line}</span>", language=language)).published == LOCAL


def test_the_time_of_an_update_is_not_joined_to_the_day_of_publication() -> None:
    story = extract_story(make_article(before="<span class='date'>5 November 2026, upd. 15:45</span>"))
    assert story.published == utc(2026, 11, 5)
