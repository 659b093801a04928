"""Parses the values of `published:`, such as "2026-11", "[2026-11-01 TO now]" and ">2026"."""

import re
from collections.abc import Callable
from datetime import UTC, datetime, timedelta

from luqum import tree

from aggregator.index.query.nodes import Between
from aggregator.utils.days import find_current_end, parse_iso_datetime

_Period = tuple[datetime, datetime]  # [start, end)
TimeParser = Callable[[str], _Period | None]  # parses times in words, in the user's time zone

_CALENDAR_DATE = re.compile(r"(\d{4})(?:-(\d\d?))?(?:-(\d\d?))?")
_RELATIVE_TIME = re.compile(r"now(?:(?P<sign>[+-])(?P<count>\d{1,5})(?P<unit>[mhdw]))?")
_UNITS = {"m": timedelta(minutes=1), "h": timedelta(hours=1), "d": timedelta(days=1), "w": timedelta(weeks=1)}
_INSTANT = timedelta(microseconds=1)
_OPEN = "*"
_VALUE = r'"[^"]+"|[^\s()"]+'
_TWO_LIMITS = re.compile(
    rf"(?<![^\s(])since:(?P<low>{_VALUE}) +(?:AND +)?until:(?P<high>{_VALUE})",
    re.IGNORECASE,
)


def parse_date_range(item: tree.Item, parse_time: TimeParser | None) -> Between | None:
    """Return None if any part is not a date. A bound that names a day covers that whole day."""
    match item:
        case tree.Range():
            return _parse_bounds(_text(item.low), _text(item.high), parse_time, item.include_low, item.include_high)
        case tree.From():
            return _parse_bounds(_text(item.a), _OPEN, parse_time, includes_low=item.include)
        case tree.To():
            return _parse_bounds(_OPEN, _text(item.a), parse_time, includes_high=item.include)
        case tree.Word() | tree.Phrase() | tree.BaseGroup():
            if period := _parse_period(_text(item), parse_time):
                return Between(*_widen_instant_to_day(period))
    return None


def join_current_limits(text: str, parse_time: TimeParser | None) -> str:
    """Rewrite `since:… until:…` as one range, if it has begun and its end alone would mean an earlier time."""

    def join(match: re.Match[str]) -> str:
        low, high = match["low"].strip('"'), match["high"].strip('"')
        if parse_time is None or find_current_end(low, high, parse_time) is None:
            return match[0]
        return f'published:["{low}" TO "{high}"]'

    return _TWO_LIMITS.sub(join, text)


def _parse_bounds(
    low: str, high: str, parse_time: TimeParser | None, includes_low: bool = True, includes_high: bool = True
) -> Between | None:
    start = end = None
    if low != _OPEN:
        period = _parse_period(low, parse_time)
        if period is None:
            return None
        start = period[0] if includes_low else period[1]
    if parse_time and includes_high:
        end = find_current_end(low, high, parse_time)
    if high != _OPEN and end is None:
        period = _parse_period(high, parse_time)
        if period is None:
            return None
        end = period[1] if includes_high else period[0]
    return Between(start, end)


def _text(item: tree.Item) -> str:
    return str(item).strip('"() ')


def _widen_instant_to_day(period: _Period) -> _Period:
    start, end = period
    if end - start > _INSTANT:
        return period
    midnight = start.replace(hour=0, minute=0, second=0, microsecond=0)
    return midnight, midnight + timedelta(days=1)


def _parse_period(text: str, parse_time: TimeParser | None) -> _Period | None:
    """Parse a year, a month, a day, an instant or a time in words."""
    try:
        if match := _CALENDAR_DATE.fullmatch(text):
            period = _calendar_period(*(int(part or 0) for part in match.groups()))
            return _in_user_zone(period, parse_time) if parse_time else period
        if match := _RELATIVE_TIME.fullmatch(text.lower()):
            start = _relative_time(match, parse_time)
        elif parse_time and (in_words := parse_time(text)):
            return in_words[0], max(in_words[1], in_words[0] + _INSTANT)
        else:
            start = parse_iso_datetime(text)
        return start, start + _INSTANT
    except ValueError, OverflowError:
        return None


def _calendar_period(year: int, month: int, day: int) -> _Period:
    """Return the start and the end, in UTC, of a year, a month or a day.

    month, day: 0 if not given.
    """
    start = datetime(year, month or 1, day or 1, tzinfo=UTC)
    if day:
        return start, start + timedelta(days=1)
    if month:
        return start, (start + timedelta(days=31)).replace(day=1)
    return start, start.replace(year=start.year + 1)


def _in_user_zone(period: _Period, parse_time: TimeParser) -> _Period:
    start, end = period
    first_day = parse_time(start.date().isoformat())
    last_day = parse_time((end - timedelta(days=1)).date().isoformat())
    return (first_day[0], last_day[1]) if first_day and last_day else period


def _relative_time(match: re.Match[str], parse_time: TimeParser | None) -> datetime:
    """Evaluate "now", "now-2d" and the like."""
    user_now = parse_time("now") if parse_time else None
    now = user_now[0] if user_now else datetime.now(UTC)
    if not match["sign"]:
        return now
    offset = int(match["count"]) * _UNITS[match["unit"]]
    return now + offset if match["sign"] == "+" else now - offset
