"""`watch skip` covers the news from before the lost index stopped, and none that may be later."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from aggregator.model import Revision, Story
from aggregator.watch.alerts.event_loader import SkippedNews
from tests.support.durations import DAY, HOUR
from tests.support.watches import make_outlet_story

STOPPED = datetime(2026, 11, 20, 7, tzinfo=UTC)
MIDNIGHT = STOPPED.replace(hour=0)
SKIPPED = SkippedNews(STOPPED, STOPPED + 5 * HOUR)
RESTORED = STOPPED + 4 * HOUR


def make_story(published: datetime | None, updated: datetime | None = None, seen: datetime = RESTORED) -> Story:
    return replace(make_outlet_story("quay"), published=published, updated=updated, first_seen=seen, fetched=RESTORED)


@pytest.mark.parametrize(
    ("story", "is_covered"),
    [
        (make_story(STOPPED - HOUR), True),
        (make_story(STOPPED + HOUR), False),
        (make_story(None), False),
        (make_story(STOPPED - 2 * HOUR, STOPPED - HOUR), True),
        (make_story(STOPPED - HOUR, STOPPED + HOUR), False),
        (make_story(STOPPED - 2 * HOUR, STOPPED + HOUR, seen=STOPPED - HOUR), True),
        (make_story(MIDNIGHT), False),
        (make_story(MIDNIGHT - DAY), False),  # it is still that day in Los Angeles
        (make_story(MIDNIGHT - 2 * DAY), True),
        (make_story(MIDNIGHT, seen=STOPPED - HOUR), True),
    ],
)
def test_a_story_is_covered_if_it_was_certainly_there_before(story: Story, is_covered: bool) -> None:
    assert SKIPPED.covers(story) is is_covered


@pytest.mark.parametrize(
    ("updated", "is_covered"),
    [(None, False), (STOPPED - 5 * HOUR, False), (STOPPED - HOUR, True), (STOPPED + HOUR, False)],
)
def test_a_rewrite_is_covered_only_if_its_page_dates_it_earlier(updated: datetime | None, is_covered: bool) -> None:
    seen = STOPPED - 4 * HOUR
    before = Revision(1, seen, "Odessa Quill in hospital", "She is being treated after a fall, her agent said.", "old")
    story = make_story(STOPPED - 5 * HOUR, updated, seen)
    story = replace(story, title="Odessa Quill dies at 81", revision=2, revised=RESTORED, revisions=(before,))
    assert SKIPPED.covers(story) is is_covered
