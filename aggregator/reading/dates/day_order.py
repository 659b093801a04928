"""Parses a date on a page, and decides whether "05/11" is the fifth of November or the eleventh of May."""

import re
from collections.abc import Sequence
from datetime import timedelta
from functools import partial
from urllib.parse import urlsplit

from aggregator.reading.dates.completion import parse_printed_date
from aggregator.reading.page import Reading, cached_per_page
from aggregator.text.date_parsing import ParsedDate, to_utc

MAX_CLOCK_SKEW = timedelta(hours=26)  # a local time that is read as UTC may seem this far in the future
RECENT = timedelta(days=7)
# The lookbehind follows the first digit, so that the search only stops at digits. That is ten times as fast.
NUMERIC_DATE = re.compile(r"(\d(?<![\d/.-].)\d?)([/.-])(\d{1,2})\2(?:(?:19|20)\d\d|\d\d)(?![\d/])")
# The end of a host or a language tag ("en-GB") in a country that writes the day first. Of the exceptions, the first
# three write the month first, and the others are domains that sites anywhere use.
DAY_FIRST_COUNTRY = re.compile(r"[.-](?!us|ca|ph|ai|cc|co|fm|gg|io|ly|me|to|tv)[a-z]{2}$")


def parse_page_date(text: str, reading: Reading) -> tuple[ParsedDate | None, bool]:
    """Return the date, and whether the order of day and month is certain."""
    # The template prints the date, and its language may not be the story's.
    declared = (tag.value[:2] for tag in reading.structured.languages[:1])
    languages = tuple(dict.fromkeys(code.lower() for code in (*declared, reading.story.language or "en")))
    parse = partial(parse_printed_date, text, reading, languages)
    if not NUMERIC_DATE.search(text):
        return parse(), True
    is_day_first = _is_day_first(languages, reading)
    if is_day_first is not None:
        return parse(is_day_first=is_day_first), True
    options = [date for date in (parse(is_day_first=False), parse(is_day_first=True)) if date]
    if best := _choose_by_context(options, reading):
        return best, True
    return next(iter(options), None), False  # guess the American order


def _choose_by_context(options: Sequence[ParsedDate], reading: Reading) -> ParsedDate | None:
    """The only option whose month is in the URL, that the page has in ISO format, or that is recent."""
    fetched = to_utc(reading.page.fetched)
    in_url = [date for date in options if f"/{date.when:%Y/%m}/" in reading.page.url]
    in_markup = [date for date in options if f"{date.when:%Y-%m-%d}" in reading.text]
    recent = [date for date in options if -MAX_CLOCK_SKEW < fetched - date.when < RECENT]
    for matching in (in_url, in_markup, recent, options):
        if len({date.when for date in matching}) == 1:
            return matching[0]
    return None


def _is_day_first(languages: tuple[str, ...], reading: Reading) -> bool | None:
    """Whether the page writes the day first. None if it is in English and may be American."""
    if votes := _count_day_first_votes(reading):
        return votes > 0
    host = urlsplit(reading.page.url).hostname or ""
    language_tags = [tag.value.lower() for tag in reading.structured.languages]
    if languages != ("en",) or any(map(DAY_FIRST_COUNTRY.search, (host, *language_tags))):
        return True
    return None


@cached_per_page
def _count_day_first_votes(reading: Reading) -> int:
    """The number of dates on the page that must have the day first, minus those that must have the month first."""
    return sum((int(first) > 12) - (int(second) > 12) for first, _, second in NUMERIC_DATE.findall(reading.text))
