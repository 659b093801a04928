from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from aggregator.errors import BadInput
from aggregator.watch import Watch
from aggregator.watch.watch import slugify
from tests.support.newsroom import NOON

WATCH = Watch("harbour", "bakery", ("mail:ada@example.org",), NOON)


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"name": "Kim Divorce"}, "invalid watch name"),
        ({"name": "a/b"}, "invalid watch name"),
        ({"name": "digest"}, "invalid watch name"),
        ({"name": "-"}, "invalid watch name"),
        ({"name": "a" * 41}, "invalid watch name"),
        ({"query": " "}, "the query must have"),
        ({"query": "a" * 4001}, "the query must have"),
        ({"channels": ()}, "1 to 10 different"),
        ({"channels": ("feed", "feed")}, "different channels"),
        ({"channels": ("pigeon",)}, "invalid channel"),
        ({"channels": tuple(f"mail:reader{n}@example.org" for n in range(11))}, "1 to 10 different"),
        ({"title": "a" * 61}, "up to 60 characters"),
        ({"pace": "yearly"}, "unknown pace"),
        ({"quiet": "at night"}, "invalid quiet hours"),
        ({"quiet": "22-27"}, "invalid quiet hours"),
        ({"quiet": "22:00-22:00"}, "invalid quiet hours"),
        ({"timezone": "Mars/Base"}, "unknown time zone"),
        ({"timezone": "../etc/passwd"}, "unknown time zone"),
    ],
)
def test_an_invalid_watch_is_rejected(changes: dict[str, Any], message: str) -> None:
    with pytest.raises(BadInput, match=message):
        replace(WATCH, **changes).validated()


@pytest.mark.parametrize("quiet", ["22:00-07:00", "22-7", "22:00 – 7:00", "22.00 to 7"])
def test_quiet_hours_are_normalised(quiet: str) -> None:
    assert replace(WATCH, quiet=quiet).validated().quiet == "22:00-07:00"


def test_a_valid_watch_is_accepted() -> None:
    assert replace(WATCH, quiet="22:00-07:00", timezone="Europe/London", pace="daily").validated().name == "harbour"


@pytest.mark.parametrize(
    ("quiet", "zone", "now", "is_quiet"),
    [
        ("22:00-07:00", "UTC", datetime(2026, 11, 20, 21, 59, tzinfo=UTC), False),
        ("22:00-07:00", "UTC", datetime(2026, 11, 20, 22, 0, tzinfo=UTC), True),
        ("22:00-07:00", "UTC", datetime(2026, 11, 20, 6, 59, tzinfo=UTC), True),
        ("22:00-07:00", "UTC", datetime(2026, 11, 20, 7, 0, tzinfo=UTC), False),
        ("12:00-13:00", "UTC", datetime(2026, 11, 20, 12, 30, tzinfo=UTC), True),
        ("22:00-07:00", "Europe/London", datetime(2026, 7, 1, 21, 30, tzinfo=UTC), True),  # 22:30 local time
        ("22:00-07:00", "America/New_York", datetime(2026, 11, 1, 11, 30, tzinfo=UTC), True),  # clocks went back: 06:30
        ("22:00-07:00", "America/New_York", datetime(2026, 3, 8, 11, 30, tzinfo=UTC), False),  # went forward: 07:30
        ("", "UTC", datetime(2026, 11, 20, 3, 0, tzinfo=UTC), False),
    ],
)
def test_quiet_hours_use_local_time(quiet: str, zone: str, now: datetime, is_quiet: bool) -> None:
    assert replace(WATCH, quiet=quiet, timezone=zone).is_quiet(now) is is_quiet


@pytest.mark.parametrize(
    ("pace", "after", "may_send"),
    [
        ("15m", timedelta(minutes=14), False),
        ("15m", timedelta(minutes=15), True),
        ("hourly", timedelta(minutes=59), False),
        ("hourly", timedelta(hours=1), True),
        ("daily", timedelta(hours=11), False),
        ("daily", timedelta(hours=12), True),  # the next day has begun
        ("digest", timedelta(days=9), False),
    ],
)
def test_the_pace_sets_the_minimum_time_between_messages(pace: Any, after: timedelta, may_send: bool) -> None:
    watch = replace(WATCH, pace=pace)
    assert watch.may_send(NOON + after, NOON) is may_send
    assert watch.may_send(NOON, None) is (pace != "digest")


@pytest.mark.parametrize(
    "changes",
    [
        {"name": "a" * 40},
        {"query": "a" * 4000},
        {"title": "a" * 60},
        {"channels": tuple(f"mail:reader{n}@example.org" for n in range(10))},
    ],
)
def test_a_value_at_its_limit_is_accepted(changes: dict[str, Any]) -> None:
    assert replace(WATCH, **changes).validated() == replace(WATCH, **changes)


@pytest.mark.parametrize(
    ("name", "suggestion"),
    [
        ("Harbour News", "harbour-news"),
        ("A" * 40, "a" * 40),
        ("A" * 41, "red-carpet"),
        ("!", "red-carpet"),
        ("Digest", "red-carpet"),
    ],
)
def test_the_error_for_an_invalid_name_suggests_a_valid_one(name: str, suggestion: str) -> None:
    with pytest.raises(BadInput, match=f"such as {suggestion}$"):
        replace(WATCH, name=name).validated()


def test_data_about_removed_channels_is_dropped() -> None:
    channels = (*WATCH.channels, "mail:gone@example.org")
    watch = replace(WATCH, added_by=dict.fromkeys(channels, "desk"), unconfirmed=channels).validated()
    assert tuple(watch.added_by) == WATCH.channels
    assert watch.unconfirmed == WATCH.channels


@pytest.mark.parametrize(("hour", "is_quiet"), [(11, False), (12, True), (13, False)])
def test_quiet_hours_include_their_start_and_exclude_their_end(hour: int, is_quiet: bool) -> None:
    assert replace(WATCH, quiet="12:00-13:00").is_quiet(NOON.replace(hour=hour)) is is_quiet


@pytest.mark.parametrize(("minutes_ahead", "may_send"), [(10, False), (11, True)])
def test_a_last_message_from_the_future_is_ignored(minutes_ahead: int, may_send: bool) -> None:
    assert WATCH.may_send(NOON, NOON + timedelta(minutes=minutes_ahead)) is may_send


@pytest.mark.parametrize(("max_chars", "slug"), [(12, "harbour-news"), (11, "harbour"), (4, "harb")])
def test_a_long_slug_is_cut_at_a_word(max_chars: int, slug: str) -> None:
    assert slugify("Härbour News!", max_chars) == slug
