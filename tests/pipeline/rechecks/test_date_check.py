"""A recheck moves a story's date only if the outlet has, or if we now read it better."""

import asyncio
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from unittest.mock import AsyncMock, Mock

import pytest

from aggregator.model import Page, Story
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.rechecks.edit_check import EditChecker
from aggregator.reading import Reading
from aggregator.reading.dates.dates import extract_dates
from aggregator.reading.extract import extract
from aggregator.revisions.merge import merge_story
from tests.support.pages import BODY, FETCHED, PARAGRAPHS, TITLE, make_article, make_page, utc


def read(page: Page) -> Story:
    reading = Reading.open(page)
    reading.story = extract(reading)
    return extract_dates(reading)


def crawl(
    archive: Path, date: str, stored: Story | None = None, hours: int = 0, body: str = BODY, title: str = TITLE
) -> Story:
    page = make_page(make_article(body, before=f"<span class='date'>{date}</span>").replace(TITLE, title))
    page = replace(page, fetched=FETCHED + timedelta(hours=hours))
    checker = EditChecker(Mock(get=lambda ids: [stored]), Mock(read=AsyncMock(side_effect=read)), archive, Mock())
    item = replace(Item.of(page), story=read(page))
    return merge_story(stored, asyncio.run(checker.check(item)))


@pytest.mark.parametrize("date", ["Today at 6:40 AM ET", "Yesterday", "2 hours ago", "Tuesday 9:00 AM ET", "Nov 25"])
def test_a_date_does_not_move_with_our_clock(date: str, tmp_path: Path) -> None:
    story = first = crawl(tmp_path, date)
    assert first.published
    for hours in (1, 6, 24, 72):
        story = crawl(tmp_path, date, story, hours)
        assert story.published == first.published


def test_a_second_recheck_on_a_later_day_does_not_move_the_date(tmp_path: Path) -> None:
    story = first = crawl(tmp_path, "Today at 6:40 AM ET", hours=16)  # at 11 PM in New York
    for hours in (24, 25):
        story = crawl(tmp_path, "Today at 6:40 AM ET", story, hours)
    assert story.published == first.published


def test_the_outlet_can_correct_its_date(tmp_path: Path) -> None:
    stored = crawl(tmp_path, "Nov 22, 6:40 AM ET")
    assert crawl(tmp_path, "Nov 23, 6:40 AM ET", stored, 1).published == utc(2026, 11, 23, 11, 40)


def test_a_date_that_an_earlier_release_misread_is_corrected(tmp_path: Path) -> None:
    right = crawl(tmp_path, "Nov 23, 5:10 PM IST")
    stored = replace(right, published=utc(2025, 11, 23, 11, 40))
    assert crawl(tmp_path, "Nov 23, 5:10 PM IST", stored, 1).published == utc(2026, 11, 23, 11, 40)


def test_another_text_of_today_has_todays_date(tmp_path: Path) -> None:
    stored = crawl(tmp_path, "Today at 6:40 AM ET", body=f"<p>{PARAGRAPHS[0]}</p>")
    story = crawl(tmp_path, "Today at 6:40 AM ET", stored, 24, body=f"<p>{PARAGRAPHS[1]}</p>")
    assert story.published == utc(2026, 11, 24, 11, 40)


def test_a_date_does_not_move_with_a_reworded_headline(tmp_path: Path) -> None:
    stored = crawl(tmp_path, "Today at 6:40 AM ET")
    story = crawl(tmp_path, "Today at 6:40 AM ET", stored, 24, title="Mira Solano Buys a Lighthouse")
    assert story.published == stored.published


def test_a_new_headline_and_lead_above_the_old_text_have_their_own_date(tmp_path: Path) -> None:
    stored = crawl(tmp_path, "30 minutes ago")
    body = f"<p>Mira Solano has sold the lighthouse again after one day, her manager said.</p>{BODY}"
    story = crawl(tmp_path, "10 minutes ago", stored, 20, body, title="Mira Solano Sells Her Lighthouse")
    assert story.published == FETCHED + timedelta(hours=20, minutes=-10)


def test_the_day_of_a_show_does_not_replace_the_date_from_a_feed(tmp_path: Path) -> None:
    stored = replace(crawl(tmp_path, ""), published=FETCHED, published_source="feed", published_confidence=0.54)
    assert crawl(tmp_path, "February 2", stored, 1).published == FETCHED
