"""Estimates when a story was published, from its own date and our first fetch of it."""

from dataclasses import dataclass
from datetime import datetime, time, timedelta
from typing import Self

from aggregator.model import Story

MIN_DATE_CONFIDENCE = 0.6  # a date below the headline has this; one in a footer has 0.4
CLOCK_TOLERANCE = timedelta(minutes=15)  # clocks differ by less, and two sites may be polled this far apart
MINUTE = timedelta(minutes=1)  # the precision of printed dates
DAY = timedelta(days=1)
MAX_AHEAD_OF_UTC = timedelta(hours=14)
MAX_BEHIND_UTC = timedelta(hours=12)


@dataclass(frozen=True, slots=True, kw_only=True)
class PublicationTime:
    """The interval in which a story was published.

    seen: our first fetch.
    latest, earliest: the bounds of the interval; `earliest` is None if nothing limits it.
    dated: its own date, if that is reliable. is_day: that date has no time of day.
    doubt: why its own date was rejected, if it was.
    """

    seen: datetime
    latest: datetime
    earliest: datetime | None = None
    dated: datetime | None = None
    is_day: bool = False
    doubt: str = ""

    @classmethod
    def of(cls, story: Story) -> Self:
        """Estimate when a story was published, from its own date and the time at which it was first fetched.

        A date that has low confidence, or is after the first fetch, is rejected.
        """
        seen, dated = story.first_seen, story.published
        if dated is None:
            return cls(seen=seen, latest=seen)
        if story.published_confidence < MIN_DATE_CONFIDENCE:
            return cls(seen=seen, latest=seen, doubt="its date is a guess")
        is_day = _lacks_time_of_day(story, dated)
        tolerance = MAX_AHEAD_OF_UTC if is_day else CLOCK_TOLERANCE
        if dated > seen + tolerance:
            return cls(seen=seen, latest=seen, doubt="its date is after it was seen")
        if is_day:
            earliest, latest = dated - MAX_AHEAD_OF_UTC, dated + DAY + MAX_BEHIND_UTC  # that day in any time zone
        else:
            earliest = latest = dated
        return cls(seen=seen, latest=min(latest, seen), earliest=min(earliest, seen), dated=dated, is_day=is_day)

    @property
    def is_exact(self) -> bool:
        """Whether the story has a reliable date with a time of day."""
        return self.dated is not None and not self.is_day

    def is_surely_before(self, other: PublicationTime) -> bool:
        """Return whether this story was certainly published before the other.

        That is never so if the other story has no date, because it may have been out long before we saw it.
        """
        return other.earliest is not None and self.latest + MINUTE <= other.earliest


def _lacks_time_of_day(story: Story, dated: datetime) -> bool:
    """Return whether a story's date gives only the day, without a time.

    Exactly midnight, in UTC or in the publisher's zone, is taken for a date without a time.
    """
    local = dated + timedelta(minutes=story.published_offset or 0)
    return story.published_precision == "day" or time() in (dated.time(), local.time())
