"""When a story counts as removed."""

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.drops import Drop, Gone, Listing, LoginWall, NotFound, SoftError, TakenDown
from aggregator.model import Absence, Page
from aggregator.pipeline.writing.removals import detect_absence
from aggregator.revisions.removal import CONFIRMATION_DELAY, DELIBERATE_REASONS, merge_absences, removal_time

NOON = datetime(2026, 11, 20, 12, tzinfo=UTC)
URL = "https://news.example/celebrity/bakery"

REASONS = DELIBERATE_REASONS | {"http 404", "not found", "redirected"}


def make_absence(reason: str, hours: float = 0.0) -> Absence:
    return Absence(NOON + timedelta(hours=hours), reason)


def make_page(url: str = URL, *, requested: str = URL, status: int = 200) -> Page:
    return Page(url, b"", "news", NOON, status, requested=requested)


@pytest.mark.parametrize("reason", sorted(REASONS))
def test_a_single_absence_counts_only_if_the_removal_is_deliberate(reason: str) -> None:
    expected = NOON if reason in ("http 410", "taken down", "replaced by a notice") else None
    assert removal_time([make_absence(reason)], NOON - CONFIRMATION_DELAY) == expected


def test_two_absences_count_if_they_are_an_hour_apart() -> None:
    assert removal_time([make_absence("http 404"), make_absence("not found", 0.9)], None) is None
    assert removal_time([make_absence("http 404"), make_absence("not found", 1.0)], None) == NOON


def test_absences_before_the_last_successful_fetch_are_ignored() -> None:
    absences = [make_absence("http 410"), make_absence("http 404", 5)]
    assert removal_time(absences, NOON) is None
    assert removal_time([*absences, make_absence("http 404", 9)], NOON + CONFIRMATION_DELAY) == NOON + timedelta(
        hours=5
    )
    assert removal_time([], None) is None


@pytest.mark.parametrize(
    ("page", "drop", "expected"),
    [
        (make_page(status=404), Gone("x"), "http 404"),
        (make_page(status=410), Gone("x"), "http 410"),
        (make_page(), TakenDown("x"), "taken down"),
        (make_page(), NotFound("x"), "not found"),
        (make_page(), SoftError("x"), None),
        (make_page(), Listing("x"), None),
        (make_page("https://news.example/"), Listing("x"), "redirected"),
        (make_page("https://news.example/celebrity/"), Listing("x"), "redirected"),
        (make_page("https://news.example/cel"), Listing("x"), None),
        (make_page("https://news.example/other/"), Listing("x"), None),
        (make_page("https://news.example/?consent=1"), Listing("x"), None),
        (make_page("https://other.example/"), Listing("x"), None),
        (make_page("https://news.example/"), LoginWall("x"), None),
        (make_page("https://news.example/"), SoftError("x"), None),
        (make_page(requested=f"{URL}/amp/"), Listing("x"), None),
        (make_page("https://news.example/", requested=""), Listing("x"), None),
    ],
)
def test_an_absence_is_detected_from_a_dropped_page(page: Page, drop: Drop, expected: str | None) -> None:
    absence = detect_absence(page, drop)
    assert (absence and absence.reason) == expected
    assert absence is None or absence.at == NOON


ABSENCES = st.builds(make_absence, st.sampled_from(sorted(REASONS)), st.integers(0, 9))


@given(st.lists(ABSENCES, max_size=6, unique_by=lambda absence: absence.at))
def test_absences_can_be_merged_in_any_order(absences: list[Absence]) -> None:
    assert merge_absences(absences[:3], absences[2:]) == merge_absences(absences[3:], absences[:3])
    assert removal_time(merge_absences(absences, absences), NOON) == removal_time(absences, NOON)
