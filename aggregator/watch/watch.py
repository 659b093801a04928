"""A watch: the search, the channels, and when alerts are sent."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, time, timedelta
from typing import Literal, Self, get_args
from zoneinfo import ZoneInfo

from aggregator.channels.address import Channel, parse_channel
from aggregator.errors import BadInput
from aggregator.query.parser import MAX_QUERY_CHARS

Pace = Literal["15m", "hourly", "daily", "digest"]
PACES: tuple[Pace, ...] = get_args(Pace)
LEAST = {"15m": timedelta(minutes=15), "hourly": timedelta(hours=1)}  # between two messages
MOST_CHANNELS = 10
LONGEST_NAME = 40  # letters
_NAME = re.compile(r"[a-z0-9]+(?:-[a-z0-9]+)*")
_QUIET = re.compile(r"([01]\d|2[0-3]):([0-5]\d)-([01]\d|2[0-3]):([0-5]\d)")
_HOURS = re.compile(r"(\d\d?)(?:[:.](\d\d))? ?(?:[-–—]|to) ?(\d\d?)(?:[:.](\d\d))?")  # "22-7", "9:00 to 17:30"


@dataclass(frozen=True, slots=True)
class Watch:
    """A saved search.

    name: small letters, digits and single "-".
    channels: texts for `aggregator.channels.parse`.
    pace: at most one message in this time; "digest" means the digest of each day and no alerts.
    quiet: hours in which nothing is sent, such as "22:00-07:00", or empty.
    timezone: that of these hours and of the days.
    since: only what is first seen later is told.
    """

    name: str
    query: str
    channels: tuple[str, ...]
    since: datetime
    pace: Pace = "15m"
    quiet: str = ""
    timezone: str = "UTC"
    is_paused: bool = False

    def checked(self) -> Self:
        """The same watch, with its hours as HH:MM-HH:MM. Raises BadInput if it is malformed. The query is checked by
        `Meanings.read`.
        """
        if found := _HOURS.fullmatch(self.quiet.strip()):
            first, past, last, after = found.groups()
            start, end = f"{int(first):02}:{past or '00'}", f"{int(last):02}:{after or '00'}"
            if self.quiet != f"{start}-{end}":
                return replace(self, quiet=f"{start}-{end}").checked()
        if not _NAME.fullmatch(self.name) or len(self.name) > LONGEST_NAME or self.name == "digest":
            likely = "-".join(re.findall("[a-z0-9]+", self.name.lower()))
            raise BadInput(
                f"{self.name[:80]!r} is no name of a watch; write up to {LONGEST_NAME} small letters, digits and "
                f'single "-", as {likely if 0 < len(likely) <= LONGEST_NAME else "kim-divorce"}'
            )
        if len(self.query) > MAX_QUERY_CHARS or not self.query.strip():
            raise BadInput(f"the query must have 1 to {MAX_QUERY_CHARS:,} characters; change it")
        if not 1 <= len(self.channels) <= MOST_CHANNELS or len(set(self.channels)) < len(self.channels):
            raise BadInput(f"a watch has 1 to {MOST_CHANNELS} channels, each once; give --to CHANNEL for each")
        if self.pace not in PACES:
            raise BadInput(f"{self.pace!r} is no pace; write one of {', '.join(PACES)}")
        self._check_hours()
        _ = self.places
        return self

    @property
    def places(self) -> tuple[Channel, ...]:
        """The parsed channels. Raises BadInput."""
        return tuple(map(parse_channel, self.channels))

    @property
    def zone(self) -> ZoneInfo:
        """The time zone of its hours and days."""
        return ZoneInfo(self.timezone)

    def is_quiet(self, now: datetime) -> bool:
        """Whether this is one of the quiet hours, by the clocks of the time zone."""
        if not self.quiet:
            return False
        start, end = map(time.fromisoformat, self.quiet.split("-"))
        here = now.astimezone(self.zone).time()
        return start <= here < end if start < end else here >= start or here < end

    def may_tell(self, now: datetime, last: datetime | None) -> bool:
        """Whether the pace allows a message. last: when the last one was composed."""
        if self.pace == "digest":
            return False
        if last is None:
            return True
        if self.pace == "daily":
            return now.astimezone(self.zone).date() > last.astimezone(self.zone).date()
        return now - last >= LEAST[self.pace]

    def _check_hours(self) -> None:
        hours = _QUIET.fullmatch(self.quiet)
        if self.quiet and (not hours or hours.groups()[:2] == hours.groups()[2:]):
            raise BadInput(f"{self.quiet!r} are no quiet hours; write for example 22:00-07:00")
        try:
            _ = self.zone
        except (KeyError, ValueError, OSError) as error:
            raise BadInput(f"{self.timezone!r} is no time zone; write for example Europe/London") from error


def distinct(channels: Sequence[str]) -> tuple[str, ...]:
    """The channels in the form in which they are stored, each once. Raises BadInput."""
    return tuple(dict.fromkeys(parse_channel(channel).text for channel in channels))
