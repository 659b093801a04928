"""The date formats of the demo's outlets."""

from datetime import UTC, datetime, timedelta

import pytest

from aggregator.demo.date_formats import iso, long_date, newspaper_time, relative_time, rfc822, spanish_time

WINTER = datetime(2026, 11, 5, 20, 45, tzinfo=UTC)
SUMMER = datetime(2026, 7, 4, 4, 5, tzinfo=UTC)


def test_machine_readable_dates_have_a_utc_offset() -> None:
    assert iso(WINTER) == "2026-11-05T20:45:00+00:00"
    assert iso(WINTER, "America/New_York") == "2026-11-05T15:45:00-05:00"
    assert rfc822(WINTER) == "Thu, 05 Nov 2026 20:45:00 +0000"


def test_visible_dates_use_the_local_zone_and_daylight_saving_time() -> None:
    assert newspaper_time(WINTER, "America/New_York") == "Nov. 5, 2026 3:45 PM EST"
    assert newspaper_time(SUMMER, "America/New_York") == "July 4, 2026 12:05 AM EDT"
    assert long_date(SUMMER, "America/Los_Angeles") == "July 3, 2026"
    assert spanish_time(SUMMER, "America/Mexico_City") == "3 de julio de 2026, 22:05 h"


@pytest.mark.parametrize(
    ("minutes", "expected"),
    [
        (0, "0 minutes ago"),
        (1, "1 minute ago"),
        (59, "59 minutes ago"),
        (60, "1 hour ago"),
        (150, "2 hours ago"),
        (719, "11 hours ago"),
        (720, "Nov. 5, 2026 3:45 PM EST"),
    ],
)
def test_recent_times_are_relative(minutes: int, expected: str) -> None:
    assert relative_time(WINTER, "America/New_York", WINTER + timedelta(minutes=minutes)) == expected
