"""Reads quiet hours and time zones as people write them."""

import re
from contextlib import suppress
from datetime import datetime
from difflib import get_close_matches
from functools import cache
from zoneinfo import ZoneInfo, available_timezones

from aggregator.errors import BadInput
from aggregator.people.spelling.fold import key

_TIME = r"([0-9]{1,2})(?:[:.]([0-5][0-9]))? ?(?:([ap])\.?m\.?)?"
_RANGE = re.compile(rf"{_TIME} ?(?:[-–—]|to) ?{_TIME}")  # "22-7", "9:00 to 17:30", "10pm-7am"
_WINTER_AND_SUMMER = (datetime(2026, 1, 15), datetime(2026, 7, 15))  # noqa: DTZ001


def normalise_quiet_hours(text: str) -> str:
    """Convert quiet hours such as "10pm-7am" to HH:MM-HH:MM. Empty text stays empty. Raises BadInput."""
    if not text:
        return ""
    if match := _RANGE.fullmatch(text.strip().lower()):
        has_am_or_pm = bool(match[3] or match[6])
        start = _format_time(match[1], match[2], match[3], has_am_or_pm)
        end = _format_time(match[4], match[5], match[6], has_am_or_pm)
        if start and end and start != end:
            return f"{start}-{end}"
    raise BadInput(f"invalid quiet hours {text!r}; use for example 22:00-07:00 or 10pm-7am")


def normalise_timezone(text: str) -> str:
    """Return the IANA name of a time zone that is given by that name, or by its city alone ("los angeles").

    Raises BadInput if the zone is unknown.
    """
    with suppress(KeyError, ValueError, OSError):
        return ZoneInfo(text).key
    names = _zones_by_name().get(_fold(text), [])
    offsets = {tuple(map(ZoneInfo(name).utcoffset, _WINTER_AND_SUMMER)) for name in names}
    if len(offsets) != 1:
        places = {name: zones[0] for name, zones in _zones_by_name().items() if zones[0][-1].islower()}  # not "EST"
        similar = get_close_matches(_fold(text), places, 1, cutoff=0.8)
        hint = f"did you mean {places[similar[0]]}?" if similar else "use for example Europe/London, or Los Angeles"
        raise BadInput(f"unknown time zone {text!r}; {hint}")
    return names[0]


def _format_time(hours: str, minutes: str | None, half: str | None, has_am_or_pm: bool) -> str:
    """Format a time as 24-hour HH:MM, or return an empty string if it is invalid or ambiguous.

    The 10 of "10-7am" is ambiguous, because it may be in the evening.
    half: "a" or "p", for am or pm.
    """
    hour = int(hours)
    is_on_clock_face = 1 <= hour <= 12
    if hour > 23 or (has_am_or_pm and is_on_clock_face != bool(half)):
        return ""
    if half:
        hour = hour % 12 + (12 if half == "p" else 0)
    return f"{hour:02}:{minutes or '00'}"


@cache
def _zones_by_name() -> dict[str, list[str]]:
    zones: dict[str, list[str]] = {}
    for name in sorted(available_timezones()):
        zones.setdefault(_fold(name), []).append(name)
        if not name.startswith("Etc/"):  # Etc/GMT+2 is two hours behind GMT, which nobody means by "GMT+2"
            zones.setdefault(_fold(name.rpartition("/")[2]), []).append(name)
    return zones


def _fold(name: str) -> str:
    return key(name.replace("_", " "))
