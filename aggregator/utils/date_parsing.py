"""Parses dates: machine formats directly, and everything that people write with dateparser."""

import re
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from functools import lru_cache
from typing import Any
from zoneinfo import ZoneInfo

from dateparser.data import language_order
from dateparser.date import DateData, DateDataParser

from aggregator.utils.calendars import gregorian, to_utc
from aggregator.utils.named_times import HALF_DAY

MAX_CHARS = 100
ISO_8601 = re.compile(
    r"\s*(\d{4})-?(\d\d)-?(\d\d)(?:(?:[T\s]+|(?<=\d{8})(?=\d{6}\s*$))(\d{1,2}):?(\d\d)(?::?(\d\d)(?:[.,]\d+)?)?\s*"
    r"(Z|UTC|GMT|[+-]\d\d:?\d\d|[+-]\d\d)?)?\s*(?:\[[\w/]+\]|Z)?\s*$",
    re.I,
)
UNIX_TIMESTAMP = re.compile(r"\s*(1[0-9]{9})(\d{3})?\s*$")  # 2001 to 2033, in seconds or milliseconds
RFC_2822 = re.compile(r"\s*[A-Z][a-z]{2},? \d{1,2} [A-Z][a-z]{2} \d{4} \d")
# Zone names that dateparser doesn't know, or reads without daylight saving time.
ZONES = {
    "ET": "America/New_York", "EST": "America/New_York", "EDT": "America/New_York", "EASTERN": "America/New_York",
    "CT": "America/Chicago", "CST": "America/Chicago", "CDT": "America/Chicago", "CENTRAL": "America/Chicago",
    "MT": "America/Denver", "MOUNTAIN": "America/Denver",
    "PT": "America/Los_Angeles", "PST": "America/Los_Angeles", "PDT": "America/Los_Angeles",
    "PACIFIC": "America/Los_Angeles",
    "BST": "Europe/London", "UHR": "Europe/Berlin", "AEST": "Australia/Sydney", "AEDT": "Australia/Sydney",
    "IST": "Asia/Kolkata",
}  # fmt: skip
ZONE_NAME = re.compile(rf"\s*\(?\b({'|'.join(ZONES)})\b(?:\s+(?:standard\s+|daylight\s+)?time\b)?\)?\s*", re.I)
YEAR = re.compile(r"(?<!\d)\d{4}(?!\d)(?<![+-](?:0\d|1[0-4])[034][05])")  # but no offset, such as "-0800"
DOTTED_DATE = re.compile(r"(?<![\d.])\d{1,2}\.\s?\d{1,2}\.\s?(?:\d{4}|\d\d)(?!\d)")  # always has the day first
DOTTED_DAY = re.compile(r"^(\d\d?)\.\s?(0?[1-9]|1[0-2])\.(?:$|\D+(?=\d\d?[:.]\d\d))")  # no year: "3.1., 18:10"
# September in Italian and Portuguese, and March in Turkish. In English, which dateparser tries first, they are zones.
MONTH_LIKE_ZONE = re.compile(r"\b(?:set|mart)\b", re.I)
MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
# "At" in any language, between the year and the time. dateparser knows it in only some.
WORDS_BEFORE_TIME = re.compile(r"(?<=\d{4})[\s,|-]+(?:[a-zà-žά-ώа-я]{1,5}\.?\s+){1,2}(?=\d\d?:)")
# "14h30" and "14h", which dateparser takes for hours ago. They are a time after a date, or after a word for "at".
TIME_WITH_H = re.compile(
    r"(?P<before>(?:\d{4}|/\d\d)[\s,|–—-]+(?:[^\W\d_]{1,5}\s+){0,2}|\b(?:[àa]s|à|a las|alle|um|at)\s+)"
    r"(?P<hour>[01]?\d|2[0-3])\s?h\s?(?:(?P<minute>[0-5]\d)(?:\s?min)?)?(?!\w)",
    re.I,
)
LONG_WORD = re.compile(r"[^\W\d_]{3}")
# Tried for a date with a year that the page's language can't parse, because pages often declare the wrong one.
FALLBACK_LANGUAGES = ("es", "de", "fr", "it", "pt", "nl", "pl", "ru", "uk", "tr", "id", "ar")


@dataclass(frozen=True, slots=True)
class ParsedDate:
    """A date and how precisely the text gave it.

    when: in UTC; midnight if `has_time` is False. has_zone: the text named a zone; otherwise UTC is assumed.
    offset: the writer's UTC offset. None if unknown, and for UTC itself, which programs write wherever they run.
    has_day: False for a week, month or year ("2020", "3 months ago").
    """

    when: datetime
    has_time: bool
    has_zone: bool
    offset: timedelta | None = None
    has_day: bool = True


@lru_cache(maxsize=256)  # a page repeats its date
def parse_date(
    text: str, now: datetime, *, languages: tuple[str, ...] = ("en",), is_day_first: bool | None = None
) -> ParsedDate | None:
    """Parse a date such as "2 weeks ago", "5 Nov 2020" or a timestamp. None if the text is no date.

    now: what relative dates refer to. "Friday" or "May" means the one before it.
    """
    if not text or len(text) > MAX_CHARS:
        return None
    text = gregorian(text)
    try:
        return _parse_machine_format(text) or _parse_natural(text, now, languages, is_day_first)
    except ValueError, OverflowError:
        return None


def find_named_zone(text: str) -> ZoneInfo | None:
    """Return the zone of `ZONES` that a text names."""
    name = ZONE_NAME.search(text)
    return ZoneInfo(ZONES[name[1].upper()]) if name else None


def _parse_machine_format(text: str) -> ParsedDate | None:
    if match := UNIX_TIMESTAMP.match(text):
        return ParsedDate(datetime.fromtimestamp(int(match[1]), UTC), True, True)
    if match := ISO_8601.match(text):
        return _from_iso(match)
    if RFC_2822.match(text) and not HALF_DAY.search(text):
        when = parsedate_to_datetime(text.strip())
        has_unknown_zone = when.tzinfo is None and text.strip()[-1].isalpha()  # such as "ET"
        if not has_unknown_zone:
            return _with_time(when)
    return None


def _from_iso(match: re.Match[str]) -> ParsedDate:
    year, month, day, hour, minute, second = (int(group or 0) for group in match.groups()[:6])
    zone = match[7]
    local = datetime(year, month, day, hour % 24, minute, min(second, 59), tzinfo=UTC) + timedelta(days=hour // 24)
    offset = timedelta()
    if zone and zone[0] in "+-":
        digits = zone[1:].replace(":", "").ljust(4, "0")
        sign = 1 if zone[0] == "+" else -1
        offset = sign * timedelta(hours=int(digits[:2]), minutes=int(digits[2:]))
    if not (hour % 24 or minute or second or offset):  # programs write midnight when they only know the day
        return ParsedDate(local, False, bool(zone))
    return ParsedDate(local - offset, match[4] is not None, bool(zone), offset or None)


def _parse_natural(
    text: str, now: datetime, languages: tuple[str, ...], is_day_first: bool | None
) -> ParsedDate | None:
    if DOTTED_DATE.search(text):
        is_day_first = True
    elif is_day_first is None and languages == ("en",):
        is_day_first = False
    result = _call_dateparser(_normalise(text), languages, _settings(text, now, is_day_first))
    when = result.date_obj
    if when is None:
        return None
    if when.tzinfo is None and (zone := find_named_zone(text)):
        when = when.replace(tzinfo=zone)
    if result.period == "time":
        return _with_time(when)
    midnight = datetime(when.year, when.month, when.day, tzinfo=UTC)
    return ParsedDate(midnight, False, when.tzinfo is not None, has_day=result.period not in ("week", "month", "year"))


def _normalise(text: str) -> str:
    """Remove what dateparser misreads."""
    text = ZONE_NAME.sub(" ", text, count=1)
    text = re.sub(r"\b([ap])\.\s?m\.?", r"\1m", text, flags=re.I)
    text = re.sub(r"\bkl\b\.?", " ", text)  # "o'clock" in Scandinavia
    text = TIME_WITH_H.sub(lambda time: f"{time['before']}{time['hour']}:{time['minute'] or '00'} ", text)
    text = WORDS_BEFORE_TIME.sub(" ", text)
    text = re.sub(r"(?<=\d) [md]\.(?!\S)", " ", text)  # "year" and "day" in Lithuanian
    text = re.sub(r"^(0?[1-9]|1[0-2])月(\d\d?)日", lambda day: f"{day[2]} {MONTHS[int(day[1]) - 1]} ", text)  # no year
    text = DOTTED_DAY.sub(lambda day: f"{day[1]} {MONTHS[int(day[2]) - 1]} ", text)
    text = re.sub(r"(?<=\d)º", "", text)  # the first of a month in Brazil and Italy
    return " ".join(text.split()).strip(" ,")


def _settings(text: str, now: datetime, is_day_first: bool | None) -> dict[str, Any]:
    settings: dict[str, Any] = {"PREFER_DATES_FROM": "past", "RETURN_TIME_AS_PERIOD": True}
    if YEAR.search(text):
        # No RELATIVE_BASE here: dateparser rebuilds its caches for each new combination of settings.
        settings["PREFER_MONTH_OF_YEAR"] = settings["PREFER_DAY_OF_MONTH"] = "first"
    else:
        settings["RELATIVE_BASE"] = to_utc(now).replace(tzinfo=None)
        if not any(map(str.isdigit, text)):  # "May", but not "3 months ago"
            settings["PREFER_DAY_OF_MONTH"] = "first"
    if is_day_first is not None:
        settings["DATE_ORDER"] = "DMY" if is_day_first else "MDY"
    return settings


def _call_dateparser(text: str, languages: tuple[str, ...], settings: dict[str, Any]) -> DateData:
    keeps_order = bool(MONTH_LIKE_ZONE.search(text))  # not always, or "2h ago" would be in August on a Spanish page

    def parse(codes: tuple[str, ...]) -> DateData:
        parser = DateDataParser(list(codes), settings=settings, try_previous_locales=False, use_given_order=keeps_order)
        return parser.get_date_data(text)

    supported = (language for language in languages if language in language_order)
    result = parse(tuple(dict.fromkeys((*supported, "en"))))
    if result.date_obj is None and YEAR.search(text) and LONG_WORD.search(text):
        return parse(FALLBACK_LANGUAGES)
    return result


def _with_time(when: datetime) -> ParsedDate:
    return ParsedDate(to_utc(when), True, when.tzinfo is not None, when.utcoffset() or None)
