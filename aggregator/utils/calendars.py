"""Converts times to UTC, dates of other calendars to the Gregorian one, and digits of other scripts to ASCII."""

import re
from datetime import UTC, date, datetime

# Code points of the Arabic, Persian, Hindi, Bengali, Thai and full-width zero; 1 to 9 follow each.
_ZEROS = (0x0660, 0x06F0, 0x0966, 0x09E6, 0x0E50, 0xFF10)
_ASCII_DIGITS = {zero + digit: str(digit) for zero in _ZEROS for digit in range(10)}
_THAI_YEAR = re.compile(r"(?<![\d.,])25[4-9]\d(?!\d)")  # years from 1997 to 2056
_THAI_YEARS_AHEAD = 543
_REIWA_YEAR = re.compile(r"令和\s?(\d{1,2}|元)\s?年")  # the Japanese era since 2019
_YEAR_BEFORE_REIWA = 2018
_PERSIAN_MONTHS = (
    *("فروردین", "اردیبهشت", "خرداد", "تیر", "مرداد", "شهریور"),
    *("مهر", "آبان", "آذر", "دی", "بهمن", "اسفند"),
)
_PERSIAN_MONTH = "|".join(_PERSIAN_MONTHS).replace("ی", "[یي]")  # many keyboards have the Arabic letter only
_PERSIAN_DATE = re.compile(
    rf"(?<!\d)(?:(1[34]\d\d)([/.-])(\d\d?)\2(\d\d?)|(\d\d?)\s+({_PERSIAN_MONTH})\s+(?:ماه\s+)?(1[34]\d\d))(?!\d)"
)
# Month names of Lebanon, Syria, Jordan and Iraq, and their equivalents in other Arabic countries.
_LEVANTINE_MONTHS = {
    "كانون الثاني": "يناير", "شباط": "فبراير", "آذار": "مارس", "نيسان": "أبريل", "أيار": "مايو", "حزيران": "يونيو",
    "تموز": "يوليو", "آب": "أغسطس", "أيلول": "سبتمبر", "تشرين الأول": "أكتوبر", "تشرين الثاني": "نوفمبر",
    "كانون الأول": "ديسمبر",
}  # fmt: skip
_LEVANTINE_MONTH = re.compile(rf"\b(?:{'|'.join(_LEVANTINE_MONTHS)})\b")
_PERSIAN_LONG_MONTHS = 6  # the first six months have 31 days, the others 30
_PERSIAN_EPOCH = 226_529  # `date.toordinal` of the last day before the Persian year 0


def gregorian(text: str) -> str:
    """Return the text with Gregorian dates in place of Thai, Japanese and Persian ones, and with ASCII digits."""
    if not text.isascii():
        text = text.translate(_ASCII_DIGITS)
        text = _REIWA_YEAR.sub(_convert_reiwa_year, text)
        text = _LEVANTINE_MONTH.sub(lambda match: _LEVANTINE_MONTHS[match[0]], text)
    text = _THAI_YEAR.sub(lambda match: str(int(match[0]) - _THAI_YEARS_AHEAD), text)
    return _PERSIAN_DATE.sub(_convert_persian_date, text)


def _convert_reiwa_year(match: re.Match[str]) -> str:
    year_of_era = 1 if match[1] == "元" else int(match[1])
    return f"{_YEAR_BEFORE_REIWA + year_of_era}年"


def _convert_persian_date(match: re.Match[str]) -> str:
    """Convert a matched Persian date to a Gregorian one in ISO 8601."""
    year = int(match[1] or match[7])
    month = int(match[3]) if match[3] else _PERSIAN_MONTHS.index(match[6].replace("ي", "ی")) + 1
    day = int(match[4] or match[5])
    if not 1 <= month <= len(_PERSIAN_MONTHS):
        return match[0]
    days_before_year = 365 * year + (8 * year + 21) // 33  # 8 years in 33 are leap years
    days_before_month = 30 * (month - 1) + min(month - 1, _PERSIAN_LONG_MONTHS)
    return date.fromordinal(_PERSIAN_EPOCH + days_before_year + days_before_month + day).isoformat()


def to_utc(when: datetime) -> datetime:
    """Convert to UTC. A naive datetime is taken to be in UTC."""
    return when.astimezone(UTC) if when.tzinfo else when.replace(tzinfo=UTC)
