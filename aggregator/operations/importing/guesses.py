"""Recognises the column of an imported file that has the stories' dates or addresses, if its name is unknown.

A wrong date would hide fresh news, and a wrong address would merge stories. So no column is chosen in case of doubt.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from functools import lru_cache
from pathlib import Path
from typing import Any

from aggregator.errors import BadInput
from aggregator.operations.importing.fields import find_field
from aggregator.operations.importing.records import read_exported_state
from aggregator.operations.importing.values import is_missing, parse_url
from aggregator.reading.dates.given import parse_bare_date
from aggregator.utils.tables import normalize_column_name
from aggregator.utils.urls import BadUrl, canonical
from aggregator.utils.wordlists import read_list

MAX_COLUMNS = 200  # nothing is guessed in a file with more unknown ones
SAMPLE_SIZE = 30  # a column of dates is judged by this many values, because dateparser is slow
MIN_SHARE = 0.5  # of a column's values must be dates, or addresses
FIRST_WEB_YEAR = 1995  # a column of earlier dates is more likely one of births
LAST_EPOCH_YEAR = 1970  # programs write the start of their calendar for a missing date
MAX_ZONE_ERROR = timedelta(days=1)  # a local time that is read as UTC may be in the future
MIN_PART_CHARS = 5  # a shorter entry of a word list counts only as a whole word of a name

_DATA = Path(__file__).parent / "data"
_OTHER_DATES = read_list(_DATA / "other_dates.txt")
_STORY_DATES = read_list(_DATA / "story_dates.txt")
_OTHER_ADDRESSES = read_list(_DATA / "other_addresses.txt")
_WORD_BREAK = re.compile(r"[\W\d_]+|(?<=[a-z])(?=[A-Z])|(?i:date|time)")  # as in "air_day", "airDay" and "airdate"
_BARE_NUMBER = re.compile(r"[+-]?[\d\s,]+(?:\.\d+)?")
_WITH_YEAR = re.compile(r"\b(?:19|20)\d\d|^\d\d?/\d\d?/\d\d\b")
_ADDRESS = re.compile(r"(?:https?://[^/\s]+|[\w.-]{1,250}\.[a-z]{2,20})/\S+(?<!…)(?<!\.\.\.)", re.IGNORECASE)
_MEDIA_FILE = re.compile(r"\.(?:jpe?g|png|gif|webp|avif|svg|mp[34])(?:$|\?)", re.IGNORECASE)


def find_date_columns(records: Iterable[Mapping[str, Any]], now: datetime) -> list[str]:
    """Return the unknown columns that could have the dates of publication.

    There are none in our own export, or if a column has a known name for that date, even if it is empty.
    """
    samples: dict[str, list[str]] = defaultdict(list)
    for record in records:
        if "published" in map(find_field, record) or read_exported_state(record):
            return []
        for column, text in _unknown_cells(record, _OTHER_DATES):
            if len(samples[column]) < SAMPLE_SIZE:
                samples[column].append(text)
        if len(samples) > MAX_COLUMNS:
            return []
    columns = [column for column in samples if not _names_another_date(column)]
    return [column for column in columns if _are_story_dates(samples[column], now)]


def find_address_column(records: Iterable[Mapping[str, Any]]) -> str:
    """Return the only unknown column that could have the stories' addresses, if they all differ. Else return ""."""
    value_counts: Counter[str] = Counter()
    addresses: dict[str, Counter[str]] = defaultdict(Counter)
    for record in records:
        if "url" in map(find_field, record) or read_exported_state(record):
            return ""
        for column, text in _unknown_cells(record, _OTHER_ADDRESSES):
            value_counts[column] += 1
            if address := parse_address(text):
                addresses[column][address] += 1
        if len(value_counts) > MAX_COLUMNS:
            return ""
    candidates = [column for column in addresses if len(addresses[column]) > MIN_SHARE * value_counts[column]]
    if len(candidates) != 1:
        return ""
    (column,) = candidates
    has_repeats = max(addresses[column].values()) > 1
    return "" if has_repeats else column


def parse_address(text: str) -> str:
    """Return the canonical URL if the text is the address of a page, or else "". A home page doesn't count."""
    if not _ADDRESS.fullmatch(text) or _MEDIA_FILE.search(text):
        return ""
    try:
        return canonical(parse_url(text))
    except BadUrl:
        return ""


def parse_past_date(text: str, now: datetime, is_day_first: bool | None) -> datetime | None:
    """Return the date if the text clearly gives the day, month and year of one that is not in the future."""
    if _BARE_NUMBER.fullmatch(text) or not _WITH_YEAR.search(text) or _ADDRESS.fullmatch(text):
        return None
    try:
        date = parse_bare_date(text, now, is_day_first)  # a headline may mention a date
    except BadInput:
        return None
    if date is None or not date.has_day or date.when > now + MAX_ZONE_ERROR:
        return None
    return date.when if date.when.year > LAST_EPOCH_YEAR else None


def _names_another_date(column: str) -> bool:
    """Return whether a name such as "graduation_date" says what it is the date of, and that is not the story."""
    words = [word.lower() for word in _WORD_BREAK.split(column) if len(word) > 1]
    if not words or any(word.startswith(_STORY_DATES) for word in words):
        return False
    is_compound = len(words) > 1 or "date" in column.lower() or "time" in column.lower()
    return is_compound or words[0].endswith("ed")  # any other single word may mean "date" in some language


def _are_story_dates(texts: Sequence[str], now: datetime) -> bool:
    count = 0
    for text in texts:
        date = parse_past_date(text, now, is_day_first=False) or parse_past_date(text, now, is_day_first=True)
        if date and date.year >= FIRST_WEB_YEAR:
            count += 1
    return count >= MIN_SHARE * len(texts)


def _unknown_cells(record: Mapping[str, Any], excluded_words: tuple[str, ...]) -> Iterator[tuple[str, str]]:
    """Yield the name and the text of each filled column that is unknown, and has none of these words in its name."""
    for column, value in record.items():
        if isinstance(value, str) and not is_missing(value) and _may_be_guessed(column, excluded_words):
            yield column, value.strip()


@lru_cache(maxsize=2 * MAX_COLUMNS)  # every record repeats the names
def _may_be_guessed(column: str, excluded_words: tuple[str, ...]) -> bool:
    name = normalize_column_name(column)
    if not name or find_field(column):
        return False
    if any(word.lower() in excluded_words for word in _WORD_BREAK.split(column)):
        return False
    return not any(part in name for part in excluded_words if len(part) >= MIN_PART_CHARS)
