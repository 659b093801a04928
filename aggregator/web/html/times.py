"""Formats times for the pages."""

import re
from datetime import datetime, timedelta

from aggregator.text.days import Clock

_OFFSET = re.compile(r"[+-]\d\d(\d\d)?")  # some time zones have this instead of a name


def format_relative(when: datetime, clock: Clock) -> str:
    """Within a day "39 minutes ago", within a week "Saturday", otherwise the date.

    A time in the future is given exactly, because the outlet's clock may be wrong.
    """
    age = clock.now - when
    minutes = int(age.total_seconds() // 60)
    if minutes < 0:
        return format_exact(when, clock)
    if minutes < 1:
        return "just now"
    if minutes < 60:
        return _ago(minutes, "minute")
    if minutes < 24 * 60:
        return _ago(minutes // 60, "hour")
    local = when.astimezone(clock.zone)
    return f"{local:%A}" if age < timedelta(days=6) else format_day(local, clock)


def format_day(when: datetime, clock: Clock) -> str:
    """The day and month, and the year unless it is the current one. The time zone is not converted."""
    is_this_year = when.year == clock.now.astimezone(clock.zone).year
    return f"{when.day} {when:%B}" if is_this_year else f"{when.day} {when:%B %Y}"


def format_exact(when: datetime, clock: Clock) -> str:
    """The time in the clock's zone: "Sunday, 20 December 2026, 08:45 GMT"."""
    local = when.astimezone(clock.zone)
    return f"{local:%A}, {local.day} {local:%B %Y, %H:%M} {zone_name(local)}"


def zone_name(when: datetime) -> str:
    """Such as "GMT", or "UTC-03" for a zone without a name."""
    name = when.tzname() or ""
    return f"UTC{name}" if _OFFSET.fullmatch(name) else name


def _ago(count: int, unit: str) -> str:
    return f"1 {unit} ago" if count == 1 else f"{count} {unit}s ago"
