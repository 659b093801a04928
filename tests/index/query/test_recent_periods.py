"""`when:` with a length of time, as at Google News."""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import And, Between, Words
from aggregator.index.query.parser import parse
from aggregator.utils.days import Clock

NOW = datetime(2026, 11, 20, 12, tzinfo=UTC)
LOOKUP = Lookup(when=Clock(ZoneInfo("UTC"), NOW).period)


@pytest.mark.parametrize(
    ("length", "days"),
    [
        ("7d", 7),
        ("12H", 0.5),
        ("2w", 14),
        ('"7 days"', 7),
        ("360minutes", 0.25),
        ("1m", 31.5),
        ("1month", 31.5),
        ("1y", 365.5),
    ],
)
def test_when_with_a_length_of_time_reaches_until_now(length: str, days: float) -> None:
    assert parse(f"(ferry when:{length})", LOOKUP).node == And((Words("ferry"), Between(NOW - timedelta(days=days))))


@pytest.mark.parametrize("query", ["published:1d", "date:1d", "when:yesterday", 'when:"1 day ago"', "when:2026-11-19"])
def test_other_times_mean_one_day(query: str) -> None:
    start = datetime(2026, 11, 19, tzinfo=UTC)
    assert parse(query, LOOKUP).node == Between(start, start + timedelta(days=1))
