"""Scheduling rechecks: by a story's age, with backoff after failures, until a page is marked dead."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.model import PageRecord
from aggregator.pipeline.writing.recheck import MAX_PAUSE, after_failure, after_success, is_due, should_retry_dead

NOW = datetime(2026, 11, 20, 12, tzinfo=UTC)
RECORD = PageRecord(url="https://example.com/a", site="example", first_seen=NOW)
AGES = (1.0, 6.0, 24.0, 72.0)


@pytest.mark.parametrize(
    ("age_h", "due_h"), [(0, 1), (0.5, 1), (1, 6), (5.9, 6), (6, 24), (23, 24), (71.9, 72), (72, None), (9000, None)]
)
def test_a_story_is_due_at_the_next_age_after_its_publication(age_h: float, due_h: float | None) -> None:
    published = NOW - timedelta(hours=age_h)
    record = after_success(replace(RECORD, published=published), NOW, AGES)
    assert record.next_due == (None if due_h is None else published + timedelta(hours=due_h))
    assert record.checked == NOW


def test_without_a_publication_date_the_age_counts_from_listed_or_first_seen() -> None:
    listed = NOW - timedelta(hours=2)
    assert after_success(replace(RECORD, listed=listed), NOW, AGES).next_due == listed + timedelta(hours=6)
    assert after_success(RECORD, NOW, AGES).next_due == NOW + timedelta(hours=1)


@pytest.mark.parametrize(("days_ago", "due_in_h"), [(0, 1), (1, 36)])
def test_the_age_of_a_bare_date_counts_from_the_feeds_time_on_that_day(days_ago: int, due_in_h: int) -> None:
    day = NOW.replace(hour=0) - timedelta(days=days_ago)
    record = after_success(replace(RECORD, published=day, listed=NOW), NOW, AGES)
    assert record.next_due == NOW + timedelta(hours=due_in_h)


def test_a_future_publication_date_does_not_delay_the_next_check() -> None:
    record = after_success(replace(RECORD, published=NOW + timedelta(days=400)), NOW, AGES)
    assert record.next_due == NOW + timedelta(hours=1)


def test_a_story_past_the_last_age_is_alive_and_never_due() -> None:
    record = after_success(replace(RECORD, published=NOW - timedelta(days=4)), NOW, AGES)
    assert record.dead is None
    assert not is_due(record, NOW + timedelta(days=999))


def test_failures_back_off_exponentially_until_the_page_is_marked_dead() -> None:
    record, pauses = RECORD, []
    for _ in range(5):
        record = after_failure(record, NOW, "timeout")
        assert record.next_due is not None
        pauses.append(record.next_due - NOW)
    assert pauses == [timedelta(minutes=10) * 2**n for n in range(5)]
    record = after_failure(record, NOW, "dns")
    assert record.failures == 6
    assert record.dead == "dns"
    assert record.next_due is None
    assert not is_due(record, NOW + timedelta(days=999))


def test_the_pause_never_exceeds_a_day_nor_overflows() -> None:
    record = after_failure(replace(RECORD, failures=5000), NOW, "timeout", max_failures=9999)
    assert record.next_due == NOW + MAX_PAUSE


def test_a_missing_page_is_retried_once() -> None:
    record = after_failure(RECORD, NOW, "http 404", permanent=True)
    assert record.dead is None
    assert after_failure(record, NOW, "http 404", permanent=True).dead == "http 404"


def test_a_missing_story_is_retried_after_an_hour_and_after_a_day() -> None:
    record, pauses = replace(RECORD, story="s"), []
    for _ in range(2):
        record = after_failure(record, NOW, "http 404", permanent=True)
        assert record.next_due is not None
        pauses.append(record.next_due - NOW)
    assert pauses == [timedelta(hours=1), timedelta(days=1)]
    assert after_failure(record, NOW, "http 404", permanent=True).dead == "http 404"


def test_a_success_resets_the_failures_and_the_dead_mark() -> None:
    dead = after_failure(RECORD, NOW, "timeout", max_failures=1)
    assert dead.dead
    alive = after_success(dead, NOW, AGES)
    assert alive.failures == 0
    assert alive.dead is None


@pytest.mark.parametrize(
    ("minutes", "dead", "expected"), [(-1, None, True), (0, None, True), (1, None, False), (-1, "http 410", False)]
)
def test_a_page_is_due_from_next_due_unless_it_is_dead(minutes: int, dead: str | None, expected: bool) -> None:
    assert is_due(replace(RECORD, next_due=NOW + timedelta(minutes=minutes), dead=dead), NOW) is expected


def test_a_page_without_next_due_is_not_due() -> None:
    assert not is_due(RECORD, NOW)


def test_a_dead_page_that_is_still_listed_is_retried_with_backoff() -> None:
    record, pauses = replace(RECORD, dead="http 404", checked=NOW + timedelta(minutes=10)), []
    for _ in range(8):
        assert record.checked is not None
        retry_at = record.checked
        while not should_retry_dead(record, retry_at):
            retry_at += timedelta(minutes=10)
        pauses.append((retry_at - record.checked) / timedelta(hours=1))
        record = replace(record, checked=retry_at)
    assert pauses[:2] == [0.5, pytest.approx(2 / 3)]
    assert pauses == sorted(pauses)
    assert pauses[-1] == 24
    assert should_retry_dead(replace(record, story="s"), NOW + timedelta(days=99))
