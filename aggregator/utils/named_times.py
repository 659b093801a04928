"""Patterns for simple time expressions, such as "yesterday", "last weekend", "q3" or "5 november".

Each pattern has a resolver, which takes the match and the current local time, and returns the period.
"""

import re
from collections.abc import Callable
from datetime import date, datetime, time, timedelta
from functools import cache

HALF_DAY = re.compile(r"\d\s?[ap]\.?\s?m\b", re.I)  # the standard library reads "2:30 PM" as an hour of the night
# The context in which an expression counts as a time. A higher level includes the lower ones.
ANYWHERE = 2  # anywhere in a query: "yesterday"
AFTER_PREPOSITION = 1  # after "in" or "on": "may"
IN_OPTION = 0  # only as the value of an option or field: "3d"

MONTHS = (
    *("january", "february", "march", "april", "may", "june"),
    *("july", "august", "september", "october", "november", "december"),
)
MONTH = rf"(?:{'|'.join(f'{name[:3]}(?:{name[3:]})?' for name in MONTHS)}|sept)"
WEEKDAY = r"(?:mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?"
_SEASONS = {
    "spring": 3,
    "summer": 6,
    "autumn": 9,
    "fall": 9,
    "winter": 12,
}  # the first month, in the northern hemisphere
_WEEKDAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
_DAYS_AGO = {
    "today": 0,
    "tonight": 0,
    "this": 0,
    "yesterday": 1,
    "last": 1,
    "day before yesterday": 2,
    "before last": 2,
    "tomorrow": -1,
}
_OFFSETS = {"last": -1, "previous": -1, "this": 0, "next": 1}
# Hours since midnight. A night belongs to the day on which it starts.
PARTS_OF_DAY = {"morning": (0, 12), "afternoon": (12, 18), "evening": (18, 24), "night": (18, 30)}
_NUMBERS = {
    "a": 1, "an": 1, "one": 1, "two": 2, "three": 3, "four": 4, "five": 5, "six": 6, "seven": 7, "eight": 8, "nine": 9,
    "ten": 10, "eleven": 11, "twelve": 12, "fourteen": 14, "thirty": 30, "couple of": 2, "a couple of": 2, "few": 3,
    "a few": 3, "several": 5,
}  # fmt: skip
_UNITS = {"mi": "minute", "mo": "month", "h": "hour", "d": "day", "w": "week", "f": "fortnight", "y": "year"}
_DAYS_PER_UNIT = {"minute": 1 / 1440, "hour": 1 / 24, "day": 1, "week": 7, "fortnight": 14, "month": 30, "year": 365}
_UNIT = r"(?P<unit>min(?:ute)?s?|h(?:(?:ou)?rs?)?|d(?:ays?)?|w(?:(?:ee)?ks?)?|fortnights?|months?|y(?:ea)?rs?)"
_COUNT = rf"(?P<count>\d{{1,3}}|{'|'.join(sorted(_NUMBERS, key=len, reverse=True))})"
_DAY = r"(?P<day>\d{1,2})(?:st|nd|rd|th)?"
_ONLY_A_DAY = r"1[3-9]|2\d|3[01]"  # numbers that can't be a month
_YEAR = r"(?P<year>(?:19|20)\d\d)"
_MONTH_OR_QUARTER = rf"(?P<span>{MONTH}|q[1-4])\.?"
_MONTHS_NAME = rf"(?P<span>{MONTH}|q[1-4]|{'|'.join(_SEASONS)})\.?"

Period = tuple[datetime, datetime]  # [start, end) in naive local time
Resolver = Callable[[re.Match[str], datetime], Period]


def day_period(first: date, count: int = 1) -> Period:
    """Return the period of *count* whole days that starts with the day *first*."""
    start = datetime.combine(first, time())
    return start, start + timedelta(days=count)


def _month_number(month: str) -> int:
    """Return the number of a month, given its name or abbreviation."""
    return next(number for number, name in enumerate(MONTHS, 1) if name.startswith(month[:3]))


def _month_period(first_month: int, count: int) -> Period:
    """Return a period of *count* whole months.

    first_month: counted from January of the year 0.
    """
    first, after = (date(month // 12, month % 12 + 1, 1) for month in (first_month, first_month + count))
    return day_period(first, (after - first).days)


def _now(_: re.Match[str], now: datetime) -> Period:
    return now, now


def _named_day(match: re.Match[str], now: datetime) -> Period:
    return day_period(now.date() - timedelta(days=_DAYS_AGO[match["name"]]))


def _part_of_day(match: re.Match[str], now: datetime) -> Period:
    start, end = PARTS_OF_DAY[match["part"]]
    midnight = _named_day(match, now)[0]
    return midnight + timedelta(hours=start), midnight + timedelta(hours=end)


def _weekday(match: re.Match[str], now: datetime) -> Period:
    """Return the latest day with the matched weekday's name, or the coming one after "next".

    On a Sunday, "last sunday" is a week ago.
    """
    days_ago = (now.weekday() - _WEEKDAYS.index(match["weekday"][:3])) % 7
    match match["direction"]:
        case "next":
            days_ago -= 7
        case "last" | "past":
            days_ago = days_ago or 7
    return day_period(now.date() - timedelta(days=days_ago))


def _calendar_period(match: re.Match[str], now: datetime) -> Period:
    """Return the matched week, weekend, month, quarter or year, relative to the current one.

    A week starts on Monday.
    """
    offset = _OFFSETS[match["direction"]] if match["direction"] else -2  # "the week before last"
    monday = now.date() - timedelta(days=now.weekday())
    month = now.year * 12 + now.month - 1
    match match["unit"]:
        case "week":
            return day_period(monday + timedelta(weeks=offset), 7)
        case "weekend":
            return day_period(monday + timedelta(weeks=offset, days=5), 2)
        case "month":
            return _month_period(month + offset, 1)
        case "quarter":
            return _month_period(month // 3 * 3 + 3 * offset, 3)
    return _month_period((now.year + offset) * 12, 12)


def _weekend(_: re.Match[str], now: datetime) -> Period:
    """Return the latest weekend that has started."""
    return day_period(now.date() - timedelta(days=(now.weekday() + 2) % 7), 2)


def _named_months(match: re.Match[str], now: datetime) -> Period:
    """Return the period of a named month, quarter or season. Without a year, it is the latest that has started.

    "Last may" is over, and "this may" is in the current year. In January and February, "this winter" has begun.
    """
    name, year = match["span"], match.groupdict().get("year")
    if name[1:].isdigit():
        month, count = int(name[1]) * 3 - 2, 3
    elif name in _SEASONS:
        month, count = _SEASONS[name], 3
    else:
        month, count = _month_number(name), 1
    first_month = int(year or now.year) * 12 + month - 1
    first_word = match[0].split()[0]
    if first_word == "this" and now < _month_period(first_month - 12, count)[1]:
        first_month -= 12
    while True:
        start, end = _month_period(first_month, count)
        must_be_past = end if first_word == "last" else start
        if year or first_word == "this" or must_be_past <= now:
            return start, end
        first_month -= 12


def _year(match: re.Match[str], _: datetime) -> Period:
    return _month_period(int(match["year"]) * 12, 12)


def _numbered_month(match: re.Match[str], _: datetime) -> Period:
    return _month_period(int(match["year"]) * 12 + int(match["number"]) - 1, 1)


def _numbered_week(match: re.Match[str], now: datetime) -> Period:
    """Return the week with the matched ISO 8601 number. Without a year, it is the latest one that has started."""
    week, today = int(match["week"]), now.isocalendar()
    latest_year = today.year if week <= today.week else today.year - 1
    return day_period(date.fromisocalendar(int(match["year"] or latest_year), week, 1), 7)


def _date(match: re.Match[str], now: datetime) -> Period:
    """Return the matched date as a one-day period. Without a year, it is the latest one that is not in the future."""
    groups = match.groupdict()
    month = _month_number(groups["month"]) if groups.get("month") else int(groups["number"])
    year = int(groups.get("year") or now.year)
    if year < 100:
        year += 2000
    day = date(year, month, int(groups["day"]))
    if not groups.get("year") and day > now.date():
        day = day.replace(year=year - 1)
    return day_period(day)


def _day_of_month(match: re.Match[str], now: datetime) -> Period:
    """Return the latest day that has the matched number in its month."""
    day, month = int(match["day"]), now.year * 12 + now.month - 1
    if day > now.day:
        month -= 1
    return day_period(date(month // 12, month % 12 + 1, day))


def _ago(match: re.Match[str], now: datetime) -> Period:
    """Return the day for a phrase such as "3 days ago", or a point in time for hours and minutes."""
    unit, count = _parse_duration(match)
    if unit in ("hour", "minute"):
        then = now - timedelta(days=_DAYS_PER_UNIT[unit] * count)
        return then, then
    if unit in ("month", "year"):
        months_ago = count * 12 if unit == "year" else count
        first, after = _month_period(now.year * 12 + now.month - 1 - months_ago, 1)
        return day_period(first.date() + timedelta(days=min(now.day, (after - first).days) - 1))
    return day_period(now.date() - timedelta(days=_DAYS_PER_UNIT[unit] * count))


def _until_now(match: re.Match[str], now: datetime) -> Period:
    """Return the period for a phrase such as "last 3 days", which ends now."""
    unit, count = _parse_duration(match)
    return now - timedelta(days=_DAYS_PER_UNIT[unit] * count), now


def _parse_duration(match: re.Match[str]) -> tuple[str, int]:
    """Return the unit and the count of a matched duration."""
    unit, count = match["unit"], match["count"] or "one"
    return _UNITS.get(unit[:2]) or _UNITS[unit[0]], _NUMBERS.get(count) or int(count)


_TABLE: tuple[tuple[int, str, Resolver], ...] = (
    (AFTER_PREPOSITION, r"(?:right )?now", _now),
    (ANYWHERE, r"(?P<name>today|tonight|yesterday|tomorrow|day before yesterday)", _named_day),
    (ANYWHERE, rf"(?P<name>this|last) (?P<part>{'|'.join(PARTS_OF_DAY)})", _part_of_day),
    (ANYWHERE, rf"(?P<part>{'|'.join(PARTS_OF_DAY)}) (?P<name>before last)", _part_of_day),
    (ANYWHERE, r"(?P<direction>last|previous|this|next) (?P<unit>week|weekend|month|quarter|year)", _calendar_period),
    (ANYWHERE, r"(?P<unit>week|weekend|month|year)(?P<direction>) before last", _calendar_period),
    (ANYWHERE, r"(?:this )?past weekend", _weekend),
    (AFTER_PREPOSITION, r"the weekend", _weekend),
    (ANYWHERE, rf"(?:this )?(?P<direction>last|past|this|next) (?P<weekday>{WEEKDAY})", _weekday),
    (AFTER_PREPOSITION, rf"(?P<direction>)(?P<weekday>{WEEKDAY})", _weekday),
    (ANYWHERE, rf"(?:last|this) {_MONTHS_NAME}", _named_months),
    (ANYWHERE, rf"{_MONTH_OR_QUARTER},? {_YEAR}", _named_months),
    (AFTER_PREPOSITION, rf"{_MONTHS_NAME}(?:,? {_YEAR})?", _named_months),
    (AFTER_PREPOSITION, _YEAR, _year),
    (ANYWHERE, rf"{_YEAR}-(?P<number>\d\d)", _numbered_month),
    (AFTER_PREPOSITION, rf"{_YEAR}[/ ](?P<number>\d{{1,2}})", _numbered_month),
    (ANYWHERE, rf"{_YEAR}[ -]?w(?P<week>\d\d)", _numbered_week),
    (ANYWHERE, rf"(?:calendar )?week (?P<week>\d{{1,2}})(?: of|,)? {_YEAR}", _numbered_week),
    (IN_OPTION, r"(?:calendar )?(?:week|wk|kw|w) ?(?P<week>\d{1,2})(?P<year>)", _numbered_week),
    (ANYWHERE, rf"{_YEAR}[-/. ](?P<number>\d{{1,2}})[-/. ](?P<day>\d{{1,2}})", _date),
    (ANYWHERE, rf"{_DAY}(?: of)?[ -]?(?P<month>{MONTH})\.?(?:,?[ -]{_YEAR})?", _date),
    (ANYWHERE, rf"(?P<month>{MONTH})\.? {_DAY}(?:,? {_YEAR})?", _date),
    (ANYWHERE, r"(?P<day>\d{1,2})\. ?(?P<number>\d{1,2})\.(?: ?(?P<year>(?:20)?\d\d))?", _date),  # never a month first
    (ANYWHERE, rf"(?P<day>{_ONLY_A_DAY})[./ -](?P<number>\d{{1,2}})[./ -](?P<year>(?:20)?\d\d)", _date),
    (ANYWHERE, rf"(?P<number>\d{{1,2}})[./ -](?P<day>{_ONLY_A_DAY})[./ -](?P<year>(?:20)?\d\d)", _date),
    (AFTER_PREPOSITION, r"(?:the )?(?P<day>\d{1,2})(?:st|nd|rd|th)", _day_of_month),
    (ANYWHERE, rf"{_COUNT} ?{_UNIT} (?:ago|back)", _ago),
    (IN_OPTION, rf"(?:(?:now|today) ?)?-? ?{_COUNT} ?{_UNIT}", _ago),
    (ANYWHERE, rf"(?:the )?(?:last|past|previous) (?:{_COUNT} ?)?{_UNIT}", _until_now),
)


@cache
def time_forms() -> tuple[tuple[int, re.Pattern[str], Resolver], ...]:
    """Return the context, pattern and resolver of each way to name a time.

    The patterns are compiled on first use, because that is slow.
    """
    return tuple((context, re.compile(pattern), resolve) for context, pattern, resolve in _TABLE)
