from datetime import UTC, datetime, timedelta

import pytest

from aggregator.reading.dates import utc_offset
from aggregator.utils.date_parsing import ParsedDate

NIGHT = ParsedDate(datetime(2026, 11, 6, 2, 24, tzinfo=UTC), True, True)


def make_shifted_date(hours: float, *, has_time: bool = True, offset: float | None = None) -> ParsedDate:
    delta = None if offset is None else timedelta(hours=offset)
    return ParsedDate(NIGHT.when + timedelta(hours=hours), has_time, delta is not None, delta)


@pytest.mark.parametrize(
    ("other_date", "hours"),
    [
        (make_shifted_date(0, offset=-5), -5),
        (make_shifted_date(-5), -5),
        (make_shifted_date(5.75), 5.75),
        (make_shifted_date(-5.1), None),
        (make_shifted_date(-15), None),
        (make_shifted_date(1, offset=-5), None),
        (make_shifted_date(-5, has_time=False), None),
    ],
)
def test_the_offset_is_inferred_from_the_same_moment_in_local_time(other_date: ParsedDate, hours: float | None) -> None:
    offset = utc_offset.infer_offset(NIGHT, [other_date])
    assert offset == (None if hours is None else timedelta(hours=hours))


@pytest.mark.parametrize(
    ("markup", "hours"),
    [
        ('{"date": "2026-11-05T21:24:10-05:00"}', -5),
        ('{"page": "/2026-11-06/sails", "date": "2026-11-06T11:24+0900"}', 9),
        ('{"date": "2026-11-06T07:54:10+05:30"}', 5.5),
        ('{"date": "2026-11-05T22:54:10-03:30"}', -3.5),
        ('{"date": "2026-11-06T07:24:10+05:30"}', None),
        ('{"date": "2026-11-06T02:24:10Z"}', None),
        ('{"date": "2026-11-05T22:24:10-05:00"}', None),
        ("", None),
    ],
)
def test_the_offset_is_found_in_a_script_with_the_same_moment(markup: str, hours: float | None) -> None:
    offset = utc_offset.find_offset_in_markup(NIGHT, markup)
    assert offset == (None if hours is None else timedelta(hours=hours))


def test_to_local_time_applies_the_offset() -> None:
    assert utc_offset.to_local_time(NIGHT.when, -300).isoformat() == "2026-11-05T21:24:00-05:00"
    assert utc_offset.to_local_time(NIGHT.when, None).isoformat() == "2026-11-06T02:24:00+00:00"
