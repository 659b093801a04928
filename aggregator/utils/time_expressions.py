"""Parses time expressions, including compound ones: "tuesday night", "early november", "5 to 10 november"."""

import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import lru_cache, partial

from aggregator.utils.named_times import (
    AFTER_PREPOSITION,
    ANYWHERE,
    IN_OPTION,
    PARTS_OF_DAY,
    WEEKDAY,
    Period,
    day_period,
    time_forms,
)

MAX_CHARS = 60
_YEAR = timedelta(days=366)
_THIRDS = {"early": 0, "beginning": 0, "start": 0, "mid": 1, "middle": 1, "late": 2, "end": 2}
_HOURS = {"midnight": 0, "noon": 12, "midday": 12}
_CLOCK = (
    r"(?:(?=\d\d?(?:[:.]\d\d| ?[ap]\.?m))(?P<hour>[012]?\d)(?:[:.](?P<minute>[0-5]\d))?(?: ?(?P<half>[ap])\.?m\.?)?"
    rf"|(?P<name>{'|'.join(_HOURS)}))"
)
_TO = re.compile(r" (?:to|until|till|through|thru) | ?(?:\.{2,}|[–—-]) ?|(?<=\d{4}-\d\d-\d\d)/")
_AND = re.compile(r"(?P<between>between )?(?P<first>.+) (?:and|or|&) (?P<last>.+)")
_NUMBER = re.compile(r"\d{1,2}(?:st|nd|rd|th)?(?!\d)")
_IN_YEAR = re.compile(r",? (?:19|20)\d\d$")

Resolve = Callable[[datetime], Period]  # takes the current local time


@dataclass(frozen=True, slots=True)
class TimeExpression:
    """A parsed expression. context: where it counts as a time; ANYWHERE, AFTER_PREPOSITION or IN_OPTION."""

    resolve: Resolve
    context: int


def parse_period(text: str, now: datetime) -> Period | None:
    """Parse a time expression into [start, end) in naive local time, or return None if the text is not one.

    For a point in time, start and end are the same.
    text: in lower case. now: naive local time.
    Raises ValueError or OverflowError for a day that doesn't exist.
    """
    expression = _parse(text)
    return expression.resolve(now) if expression else None


def is_time_expression(text: str, context: int = AFTER_PREPOSITION) -> bool:
    """Return whether the text counts as a time in this context."""
    expression = _parse(text)
    return expression is not None and expression.context >= context


@lru_cache(maxsize=4096)  # a query is split in many ways, which share words
def _parse(text: str) -> TimeExpression | None:
    if not text or len(text) > MAX_CHARS:
        return None
    for context, pattern, resolve in time_forms():
        if match := pattern.fullmatch(text):
            return TimeExpression(partial(resolve, match), context)
    if pair := _parse_pair(text):
        return pair
    for context, pattern, narrow in _MODIFIERS:
        if (match := pattern.fullmatch(text)) and (outer := _parse(match["outer"])):
            return TimeExpression(partial(narrow, match, outer.resolve), max(context, outer.context))
    return _parse(text[4:]) if text.startswith("the ") else None


def _parse_pair(text: str) -> TimeExpression | None:
    """Parse a range from one time to another, or two adjacent times joined by "and". Return None for other text."""
    resolve_range = _past_range if text.startswith(("last ", "between last ")) else _range
    if (match := _AND.fullmatch(text)) and (ends := _parse_ends(match["first"], match["last"])):
        if match["between"]:
            return TimeExpression(partial(resolve_range, *ends), ANYWHERE)
        return TimeExpression(partial(_union, *ends), min(end.context for end in ends))
    separators = sorted(_TO.finditer(text), key=lambda match: -len(match[0]))  # a short dash may be part of a date
    for separator in separators:
        if ends := _parse_ends(text[: separator.start()], text[separator.end() :]):
            is_unambiguous = separator[0].strip().isalpha() or any(map(str.isdigit, text))
            context = ANYWHERE if is_unambiguous else min(end.context for end in ends)
            return TimeExpression(partial(resolve_range, *ends), context)
    return None


def _parse_ends(first: str, last: str) -> tuple[TimeExpression, TimeExpression] | None:
    """Parse the two ends of a range, or return None if one of them is not a time.

    If only one end has a month or a year, the other gets it too: "5 to 10 november".
    """
    if _NUMBER.fullmatch(first):
        first = _NUMBER.sub(first, last, count=1)
    elif _NUMBER.fullmatch(last):
        last = _NUMBER.sub(last, first, count=1)
    start = None
    year = _IN_YEAR.search(last)
    if year and not _IN_YEAR.search(first):
        start = _parse(f"{first}{year[0]}")
    start = start or _parse(first)
    if start is None:
        return None
    end = _parse(last)
    return (start, end) if end else None


def _range(first: TimeExpression, last: TimeExpression, now: datetime) -> Period:
    """Return the period from the start of the first time to the end of the last.

    A range that has begun is the current one, although its end alone would mean an earlier week, month or year.
    """
    start, _ = first.resolve(now)
    if start <= now and not _ends_after(last, start, now) and (next_end := _find_next_end(last, now, start + _YEAR)):
        return start, next_end
    return _past_range(first, last, now)


def _past_range(first: TimeExpression, last: TimeExpression, now: datetime) -> Period:
    start, _ = first.resolve(now)
    _, end = last.resolve(now)
    for days_earlier in (0, 7, 365):  # "from friday to monday", "from 28 december to 3 january"
        if start - timedelta(days=days_earlier) < end:
            return start - timedelta(days=days_earlier), end
    raise ValueError("it ends before it starts")


def _ends_after(expression: TimeExpression, start: datetime, now: datetime) -> bool:
    try:
        return expression.resolve(now)[1] > start
    except ValueError:  # last year had no 29 February
        return False


def _find_next_end(expression: TimeExpression, now: datetime, limit: datetime) -> datetime | None:
    """Return the end of the next occurrence of a recurring time, or None if it doesn't come before *limit*.

    "Yesterday" and a past year never come.
    """
    _, midnight = day_period(now.date())
    while midnight < limit:
        next_midnight = midnight + timedelta(days=1)
        with suppress(ValueError):
            start, end = expression.resolve(midnight)
            if midnight <= start < next_midnight and end != midnight:
                return end
        midnight = next_midnight
    return None


def _union(first: TimeExpression, last: TimeExpression, now: datetime) -> Period:
    (start, first_end), (second_start, end) = sorted((first.resolve(now), last.resolve(now)))
    if second_start > first_end:
        raise ValueError("these days are not adjacent")
    return start, max(first_end, end)


def _part_of_day(match: re.Match[str], outer: Resolve, now: datetime) -> Period:
    start_hour, end_hour = PARTS_OF_DAY[match["part"]]
    midnight = _start_of_day(outer, now)
    return midnight + timedelta(hours=start_hour), midnight + timedelta(hours=end_hour)


def _time_of_day(match: re.Match[str], outer: Resolve, now: datetime) -> Period:
    """Return the matched time of day as a point in time, or the part of the day before or after it."""
    midnight = _start_of_day(outer, now)
    hour = _HOURS[match["name"]] if match["name"] else int(match["hour"])
    if match["half"]:
        hour = hour % 12 + (12 if match["half"] == "p" else 0)
    if hour > 24:
        raise ValueError("a day has 24 hours")
    timestamp = midnight + timedelta(hours=hour, minutes=int(match["minute"] or 0))
    side = match.groupdict().get("side")
    if side in ("after", "from", "since"):
        return timestamp, midnight + timedelta(days=1)
    if side in ("before", "until", "till"):
        return midnight, timestamp
    return timestamp, timestamp


def _start_of_day(day: Resolve, now: datetime) -> datetime:
    start, end = day(now)
    if end - start != timedelta(days=1):
        raise ValueError("this is not a single day")
    return start


def _weekday(match: re.Match[str], outer: Resolve, now: datetime) -> Period:
    """Return the day with the matched weekday's name in the week that *outer* gives.

    If *outer* gives a single date, the date wins: "friday, 13 november".
    """
    start, end = outer(now)
    if end - start <= timedelta(days=1):
        return start, end
    days = (start.date() + timedelta(days=offset) for offset in range((end - start).days))
    matching = [day for day in days if f"{day:%A}".lower().startswith(match["weekday"][:3])]
    if len(matching) != 1:
        raise ValueError("only a week has exactly one day of that name")
    return day_period(matching[0])


def _week(_: re.Match[str], outer: Resolve, now: datetime) -> Period:
    """Return the week that contains the day that *outer* gives."""
    day = _start_of_day(outer, now)
    return day_period((day - timedelta(days=day.weekday())).date(), 7)


def _third(match: re.Match[str], outer: Resolve, now: datetime) -> Period:
    """Return the first, second or last third of a week or a longer period."""
    start, end = outer(now)
    length_days = (end - start).days
    if length_days < 7:
        raise ValueError("only a week or a longer period has an early and a late part")
    bounds = (0, length_days // 3, length_days - length_days // 3, length_days)
    third = _THIRDS[match["third"]]
    return start + timedelta(days=bounds[third]), start + timedelta(days=bounds[third + 1])


_NOT_AN_ORDINARY_WORD = r"(?!(?:wed|sat|sun)\b(?! ?\d))"  # "they wed last week" is not about Wednesday
# Patterns that narrow or shift the expression in their group `outer`.
_TABLE: tuple[tuple[int, str, Callable[[re.Match[str], Resolve, datetime], Period]], ...] = (
    (ANYWHERE, rf"(?P<outer>.+) (?P<part>{'|'.join(PARTS_OF_DAY)})", _part_of_day),
    (ANYWHERE, rf"(?P<outer>.+?),?(?: (?P<side>at|after|from|since|before|until|till))? {_CLOCK}", _time_of_day),
    (IN_OPTION, rf"{_CLOCK}(?: on)? (?P<outer>.+)", _time_of_day),
    (ANYWHERE, r"(?:week (?:of|commencing|beginning|starting)|w/c) (?P<outer>.+)", _week),
    (ANYWHERE, r"(?P<third>early|mid|late|(?:beginning|start|middle|end)(?= of))(?: of)?[ -](?P<outer>.+)", _third),
    (IN_OPTION, rf"{_NOT_AN_ORDINARY_WORD}(?P<weekday>{WEEKDAY})(?:,| of| in)? (?P<outer>.+)", _weekday),
    (IN_OPTION, rf"(?P<outer>.+?),? (?:on )?(?P<weekday>{WEEKDAY})", _weekday),
)
_MODIFIERS = tuple((context, re.compile(pattern), narrow) for context, pattern, narrow in _TABLE)
