"""Companions: the people who appear in stories with a person."""

from datetime import UTC, date, datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from aggregator.index import open_index
from aggregator.index.query.nodes import Between
from aggregator.search.analytics.companions import (
    EVER,
    Companion,
    CompanionReport,
    classify_trend,
    find_companions,
    split_into_periods,
)
from aggregator.utils.days import Clock
from tests.support.stories import day, make_person, make_story, make_wire_story

CLOCK = Clock(ZoneInfo("UTC"), datetime(2026, 11, 20, 12, tzinfo=UTC))
ZORA, MILO, IDA = (make_person(slug) for slug in ("zora-quill", "milo-vance", "ida-umber"))


def find_zoras_companions(folder: Path, between: Between = EVER, limit: int = 20) -> CompanionReport:
    index = open_index(f"embedded:{folder}")
    index.put(
        [
            make_wire_story("a", "copied", at=0, people=(ZORA, MILO)),
            make_story("b", at=2, people=(ZORA, MILO, IDA)),
            make_story("c", at=3, people=(ZORA,)),
            make_story("d", at=-40, people=(ZORA, IDA)),
            make_story("e", at=4, people=(MILO, IDA)),
            make_wire_story("copy", "copied", at=1, people=(ZORA, IDA)),
        ]
    )
    index.refresh()
    report = find_companions(index, ("zora-quill",), CLOCK, between, limit)
    index.close()
    return report


def test_companions_are_counted_without_duplicates_and_over_the_months(tmp_path: Path) -> None:
    report = find_zoras_companions(tmp_path)
    assert report.stories == 4
    assert report.companions == (
        Companion("ida-umber", 2, 0.5, day(-40), day(2), (0,) * 9 + (1, 0, 1), "steady"),
        Companion("milo-vance", 2, 0.5, day(0), day(2), (0,) * 11 + (2,), "steady"),
    )
    assert report.periods.names[0] == "2025-12"
    assert report.periods.names[-1] == "2026-11"


def test_a_short_period_is_counted_by_day(tmp_path: Path) -> None:
    report = find_zoras_companions(tmp_path, Between(day(-0.5), day(3.5)))
    assert report.periods.names == ("2026-11-01", "2026-11-02", "2026-11-03", "2026-11-04")
    assert [(companion.id, companion.stories, companion.share, companion.over) for companion in report.companions] == [
        ("milo-vance", 2, 0.667, (1, 0, 1, 0)),
        ("ida-umber", 1, 0.333, (0, 0, 1, 0)),
    ]


def test_the_limit_does_not_count_the_person(tmp_path: Path) -> None:
    assert [companion.id for companion in find_zoras_companions(tmp_path, limit=1).companions] == ["ida-umber"]


def test_a_period_without_stories_has_no_companions(tmp_path: Path) -> None:
    report = find_zoras_companions(tmp_path, Between(day(100), None))
    assert report.stories == 0
    assert report.companions == ()


def test_a_long_period_is_limited_to_the_latest_36_months() -> None:
    names = split_into_periods(Between(datetime(1990, 1, 1, tzinfo=UTC), None), CLOCK).names
    assert len(names) == 36
    assert names[0] == "2023-12"
    assert names[-1] == "2026-11"


def test_a_month_begins_at_local_midnight() -> None:
    clock = Clock(ZoneInfo("America/New_York"), CLOCK.now)
    periods = split_into_periods(Between(None, datetime(2026, 11, 1, 2, tzinfo=UTC)), clock)
    assert periods.starts[-2:] == (date(2026, 10, 1), date(2026, 11, 1))
    assert periods.borders(clock)[-1] == datetime(2026, 11, 1, 4, tzinfo=UTC)


@pytest.mark.parametrize(
    ("over", "expected"),
    [
        ((), "steady"),
        ((5,), "steady"),
        ((0, 1), "steady"),
        ((0, 2), "rising"),
        ((1, 9, 3), "rising"),
        ((4, 4, 5, 5), "steady"),
        ((9, 0, 0, 1), "falling"),
    ],
)
def test_a_trend_compares_the_later_half_with_the_earlier(over: tuple[int, ...], expected: str) -> None:
    assert classify_trend(over) == expected


@pytest.mark.parametrize(
    ("over", "totals", "expected"),
    [
        ((0, 0, 0, 20), (0, 0, 0, 40), "steady"),
        ((0, 0, 5, 20), (0, 0, 10, 40), "steady"),
        ((0, 0, 0, 12), (0, 0, 40, 40), "rising"),
        ((0, 0, 12, 1), (0, 0, 40, 40), "falling"),
        ((0, 0), (0, 0), "steady"),
    ],
)
def test_a_companion_rises_only_if_their_share_of_the_stories_does(
    over: tuple[int, ...], totals: tuple[int, ...], expected: str
) -> None:
    assert classify_trend(over, totals) == expected
