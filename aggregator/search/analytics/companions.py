"""People who appear in the same stories, and how often over time."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from itertools import accumulate
from math import sqrt
from typing import Literal

from aggregator.index import Index, Search
from aggregator.index.base import ValueBucket
from aggregator.index.query.nodes import And, Between, Exact, Node, Or
from aggregator.utils.days import Clock

MAX_DAILY_PERIODS = 31  # a longer range is counted by month
DEFAULT_MONTHS = 12  # if the range has no start
MAX_MONTHS = 36  # of a longer range, only the latest are counted
MIN_TREND_DIFFERENCE = 2  # in stories, between the two halves of a range
EVER = Between()
# People with this many stories together, and this share of all, help to resolve each other's ambiguous names.
MIN_FREQUENT_STORIES, MIN_FREQUENT_SHARE = 5, 0.1
MIN_TREND_RATIO = 1.5  # between the two halves of a range
MIN_TREND_DEVIATIONS = 2.0  # standard deviations from the number that a constant share predicts

Trend = Literal["rising", "falling", "steady"]


@dataclass(frozen=True, slots=True)
class Periods:
    """The days or months of a time range.

    starts: the first day of each period, and the day after the last one.
    unit: the strftime format of a period's name.
    """

    starts: tuple[date, ...]
    unit: str

    @property
    def names(self) -> tuple[str, ...]:
        """The names of the periods, such as "2026-11" or "2026-11-05"."""
        return tuple(f"{start:{self.unit}}" for start in self.starts[:-1])

    def borders(self, clock: Clock) -> tuple[datetime, ...]:
        """Return the first moment of each period, and the first moment after the last one."""
        return tuple(clock.span(start)[0] for start in self.starts)


@dataclass(frozen=True, slots=True)
class Companion:
    """A person who appears in stories with the requested people.

    share: the part of those people's stories, 0..1.
    first, last: when the earliest and the latest story were published; None if no date is known.
    over: the number of stories in each period.
    trend: whether their share of those people's stories changes.
    """

    id: str
    stories: int
    share: float
    first: datetime | None
    last: datetime | None
    over: tuple[int, ...]
    trend: Trend


@dataclass(frozen=True, slots=True)
class CompanionReport:
    """stories: how many name the requested people, without duplicates. companions: most stories first, ties by id."""

    stories: int
    periods: Periods
    companions: tuple[Companion, ...]


def find_companions(
    index: Index, people: Collection[str], clock: Clock, between: Between = EVER, limit: int = 20
) -> CompanionReport:
    """Return a report on who else appears in stories with one of these people in this time range.

    people: their ids.
    """
    query: Node = Or(tuple(Exact("celebrity", slug) for slug in people))
    if between.start or between.end:
        query = And((query, between))
    periods = split_into_periods(between, clock)
    stories = index.search(Search(query, limit=0)).total
    buckets = index.top_values(query, "celebrity", limit + len(people), periods.borders(clock))
    totals = index.timeline(query, periods.borders(clock))
    others = [_companion(bucket, stories, totals) for bucket in buckets if bucket.value not in people]
    return CompanionReport(stories, periods, tuple(others[: max(0, limit)]))


def frequent_companions(report: CompanionReport) -> tuple[str, ...]:
    """Return the ids of the companions who are frequent enough to resolve an ambiguous name."""
    return tuple(
        companion.id
        for companion in report.companions
        if companion.stories >= MIN_FREQUENT_STORIES and companion.share >= MIN_FREQUENT_SHARE
    )


def _companion(bucket: ValueBucket, stories: int, totals: Sequence[int]) -> Companion:
    share = round(bucket.stories / stories, 3) if stories else 0.0
    trend = classify_trend(bucket.over, totals)
    return Companion(bucket.value, bucket.stories, share, bucket.first, bucket.last, bucket.over, trend)


def split_into_periods(between: Between, clock: Clock) -> Periods:
    """Split a time range into days if it is short, or into months if it is long."""
    last = ((between.end or clock.now) - timedelta(microseconds=1)).astimezone(clock.zone).date()
    first = between.start.astimezone(clock.zone).date() if between.start else None
    if first and (last - first).days < MAX_DAILY_PERIODS:
        days = range((last - first).days + 2)
        return Periods(tuple(first + timedelta(days=number) for number in days), "%Y-%m-%d")
    end = last.year * 12 + last.month
    start = first.year * 12 + first.month - 1 if first else end - DEFAULT_MONTHS
    months = range(max(start, end - MAX_MONTHS, 12), end + 1)
    return Periods(tuple(date(month // 12, month % 12 + 1, 1) for month in months), "%Y-%m")


def classify_trend(over: Sequence[int], totals: Sequence[int] = ()) -> Trend:
    """Return "rising", "falling" or "steady" by comparing the stories in the two halves of the periods.

    Only a clear difference counts as a trend.
    totals: the number of all stories in each period. With them, shares are compared, and each half has about half
    of the stories. So nobody rises only because the index is young, or because the person is more in the news.
    """
    if totals:
        return _classify_share(over, totals)
    half = len(over) // 2
    earlier, later = sum(over[:half]), sum(over[len(over) - half :])
    if abs(later - earlier) < MIN_TREND_DIFFERENCE or max(earlier, later) < MIN_TREND_RATIO * min(earlier, later):
        return "steady"
    return "rising" if later > earlier else "falling"


def _classify_share(over: Sequence[int], totals: Sequence[int]) -> Trend:
    total, together = sum(totals), sum(over)
    running = [0, *accumulate(totals)]
    middle = min(range(len(running)), key=lambda period: abs(2 * running[period] - total))
    if not 0 < running[middle] < total:
        return "steady"
    later_share = 1 - running[middle] / total
    excess = sum(over[middle:]) - together * later_share
    if abs(excess) <= MIN_TREND_DEVIATIONS * sqrt(together * later_share * (1 - later_share)):
        return "steady"
    return "rising" if excess > 0 else "falling"
