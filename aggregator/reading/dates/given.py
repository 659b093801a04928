"""Reads the publication dates of imported records, as spreadsheets and other programs write them."""

import re
from collections.abc import Iterable
from contextlib import suppress
from datetime import UTC, datetime, timedelta

from aggregator.errors import BadInput
from aggregator.reading.data import any_of
from aggregator.reading.dates.expressions import RELATIVE_DATE, find_date_expressions
from aggregator.utils.date_parsing import ParsedDate, parse_date
from aggregator.utils.named_times import MONTH

# What Go, .NET, MySQL and Unix write for "no date". Some of these cannot even be parsed, as with a zone's offset.
_NO_DATE = re.compile(
    r"^(?:0001-01-01|0000-00-00|9999-12-31|1970-01-01[T ]00:00:00|-62135596800)|(?:1/|01\.01\.|Jan )0001\b"
)
# A spreadsheet stores a date as the number of days since its epoch. This pattern covers the years 1982 to 2091.
_SPREADSHEET_DATE = re.compile(r"[3-6][0-9]{4}(?:[.,](?P<decimals>[0-9]+))?")
_SPREADSHEET_EPOCH = datetime(1899, 12, 30, tzinfo=UTC)
_DECIMALS_FOR_SECONDS = 5  # a number of days with fewer decimals tells only the minute
# A date such as 05/11/2026, which begins with either the day or the month.
_NUMERIC_DATE = re.compile(r"(?<![0-9/-])([0-9]{1,2})[/-]([0-9]{1,2})[/-](?:[0-9]{4}|[0-9]{2})\b")
_LAST_MONTH = 12
_MAX_LINE_CHARS = 300  # of a cell in which a date is searched
_DAY_WITHOUT_YEAR = re.compile(rf"\b(?:{MONTH}\.? \d\d?|\d\d?(?:st|nd|rd|th)? {MONTH})\b", re.I)
_RANGE_START = re.compile(r"\d(?:st|nd|rd|th)?\s*(?:[-–—&]|to|and)\s*$")
_NUMBERED_NAME = re.compile(rf"\b{any_of('numbered', 'names')} ?\d+ ?[-–—] ", re.I)  # "Page 6 - " begins no range
_WORD_AFTER_TIME = re.compile(r"\s*\(?\b(?![AP]M)[A-Z]{2,5}\)?$")  # as in "14:13 UK", which names no zone


def detect_day_first(dates: Iterable[str]) -> bool | None:
    """Return whether these dates have the day before the month, judged by the first that can be read only one way.

    Returns None if there is no such date.
    """
    for text in dates:
        if match := _NUMERIC_DATE.search(text):
            first, second = int(match[1]), int(match[2])
            if first > _LAST_MONTH or second > _LAST_MONTH:
                return first > _LAST_MONTH
    return None


def parse_published(text: str, now: datetime, is_day_first: bool | None) -> ParsedDate | None:
    """Return the date in a record's field `published`, or None if the text is empty or stands for "no date".

    Words may surround the date, as on a page: "Harbour Post, 18 November 2026".

    is_day_first: whether the record's file has the day before the month, or None if that is not known.

    Raises BadInput if the text has no date or several, or if its day and its month cannot be told apart.
    """
    try:
        return parse_bare_date(text, now, is_day_first)
    except BadInput:
        for expression in _find_only_date(text):
            with suppress(BadInput):
                return parse_bare_date(expression, now, is_day_first)
        raise


def parse_spider_date(text: str, now: datetime) -> ParsedDate | None:
    """Do the same for a date that a spider has set.

    An import can be repeated with better dates, but a crawl cannot. So if a word precedes a day that could be a month,
    as in "Thu 05/11/2026", the order is left to the parser.
    """
    if _depends_on_order(text) and not _NUMERIC_DATE.match(text) and not _NO_DATE.search(text):
        return parse_date(text, now, is_day_first=None) or parse_published(text, now, None)
    return parse_published(text, now, None)


def _find_only_date(text: str) -> list[str]:
    """Return the forms in which a line's date may be parsed, or none. Raises BadInput if the line has several."""
    dates = list(find_date_expressions(_NUMBERED_NAME.sub("|", text))) if len(text) <= _MAX_LINE_CHARS else []
    if not dates:
        return []
    expression, before, after = dates[0]
    rest = f"{before}\n{after}"
    has_other_day = RELATIVE_DATE.search(rest) or _DAY_WITHOUT_YEAR.search(rest) or _RANGE_START.search(before)
    if len(dates) > 1 or has_other_day:
        raise BadInput(f"published: {text[:80]!r} has more than one date; keep only that of the publication") from None
    return [expression, _WORD_AFTER_TIME.sub("", expression)]


def parse_bare_date(text: str, now: datetime, is_day_first: bool | None) -> ParsedDate | None:
    """Do the same as `parse_published`, for a text that is nothing but a date."""
    if not text or _NO_DATE.search(text):
        return None
    if match := _SPREADSHEET_DATE.fullmatch(text):
        return _parse_spreadsheet_date(text, match["decimals"] or "")
    if is_day_first is None and _depends_on_order(text):
        is_day_first = detect_day_first([text])
        if is_day_first is None:
            raise BadInput(f"published: {text[:80]!r} may be one of two days; write it as 2026-11-05")
    date = parse_date(text, now, is_day_first=is_day_first)
    if date is None:
        raise BadInput(f"published: {text[:80]!r} is not a date; write it as 2026-11-05T10:00:00Z")
    return date


def _depends_on_order(text: str) -> bool:
    """Return whether it matters if the day or the month comes first, as it does in 05/11/2026 but not in 05/05/2026."""
    match = _NUMERIC_DATE.search(text)
    return match is not None and int(match[1]) != int(match[2])


def _parse_spreadsheet_date(text: str, decimals: str) -> ParsedDate:
    """Convert a number of days such as "46331.25", rounding it to the second or the minute that its decimals tell."""
    days = float(text.replace(",", "."))
    exact_s = timedelta(days=days).total_seconds()
    step_s = 1 if len(decimals) >= _DECIMALS_FOR_SECONDS else 60
    rounded_s = step_s * round(exact_s / step_s)
    when = _SPREADSHEET_EPOCH + timedelta(seconds=rounded_s)
    return ParsedDate(when, has_time=bool(decimals), has_zone=False)
