"""Cuts a feed or a sitemap that is too large to be read whole. The newest entries stay, and the limit is reported."""

import heapq
import re
from collections.abc import Callable, Iterable, Sequence

from aggregator.crawl.discovery.timestamps import parse_timestamp

OnLimit = Callable[[str], object]  # is called with a phrase that names a limit, and says what was left out
WHOLE_ENTRIES_SHARE = 0.25  # of the room goes to the newest entries, however many older ones there are
MAX_SHORT_TEXT_CHARS = 1000  # of a summary that a shortened entry keeps
_DATE = re.compile(r"<(?:pubDate|published|updated|dc:date)>\s*(?:<!\[CDATA\[)?([^<\]]{1,100})", re.IGNORECASE)
_TEXT = re.compile(r"<(content:encoded|content|description|summary)(?:\s[^<>]*)?(?<!/)>.*?(?:</\1>|\Z)", re.DOTALL)


def ignore_limit(message: str) -> None:
    """Do nothing. This is the `OnLimit` of callers that report no limits."""


def describe_size_limit(limit_bytes: int) -> str:
    """Say that a source was too large to be downloaded."""
    return f"too large for the limit of {limit_bytes:,} bytes; raise DOWNLOAD_MAXSIZE to read it"


def newest_positions(dates: Iterable[str], count: int, limit: int) -> list[int]:
    """Return the positions of the newest *limit* of *count* entries, newest first.

    dates: one for each entry, in ISO 8601, or empty. Entries without a date come last. If the dates don't decide, those
    nearest to either end come first, because new entries may be added at either.
    """
    ranks = ((date, -min(position, count - 1 - position), -position) for position, date in enumerate(dates))
    return [-negative_position for _, _, negative_position in heapq.nlargest(limit, ranks)]


def newest_entries[T](entries: Sequence[T], limit: int, read_date: Callable[[T], str], on_limit: OnLimit) -> list[int]:
    """Return the positions of the newest entries, newest first. Only those near both ends of the feed are dated."""
    if len(entries) > limit:
        on_limit(f"only the newest {limit:,} of its {len(entries):,} entries are read, which is the limit for a feed")
    candidates = [position for position in range(len(entries)) if not limit <= position < len(entries) - limit]
    times = [parse_timestamp(read_date(entries[position])) for position in candidates]
    dates = [time.isoformat() if time else "" for time in times]
    return [candidates[place] for place in newest_positions(dates, len(dates), limit)]


def fit_xml_entries(entries: Sequence[str], max_entries: int, room_chars: int, on_limit: OnLimit) -> dict[int, str]:
    """Return the XML to parse for the entries that fit, by position and in their order.

    The newest entries stay whole. Older ones lose their long texts before any entry is left out, because a link is
    enough to fetch the story.
    """
    if len(entries) <= max_entries and sum(map(len, entries)) <= room_chars:
        return dict(enumerate(entries))
    selected: dict[int, str] = {}
    reserved_chars = room_chars * (1 - WHOLE_ENTRIES_SHARE)
    for position in newest_entries(entries, max_entries, _find_date, on_limit):
        entry = entries[position]
        if room_chars - len(entry) < reserved_chars:
            entry = _TEXT.sub(_drop_if_long, entry)
        if len(entry) <= room_chars:
            selected[position] = entry
            room_chars -= len(entry)
    for position, shortened in selected.items():
        text_chars = len(entries[position]) - len(shortened)
        if text_chars <= room_chars:
            selected[position] = entries[position]
            room_chars -= text_chars
    return dict(sorted(selected.items()))


def _find_date(entry: str) -> str:
    match = _DATE.search(entry)
    return match[1] if match else ""


def _drop_if_long(element: re.Match[str]) -> str:
    return "" if len(element[0]) > MAX_SHORT_TEXT_CHARS else element[0]
