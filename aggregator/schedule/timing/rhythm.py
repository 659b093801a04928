"""Estimates when a site publishes: how many stories a day, at which hours, and on which days of the week."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from math import sqrt

A_DAY = timedelta(days=1)
HOUR = timedelta(hours=1)
WINDOW = timedelta(days=28)  # of the stories that are counted
HALF_LIFE = timedelta(days=10)  # of their weight, so that a change of habits shows within a week
BEFORE_FIRST_CRAWL = timedelta(days=2)  # older stories don't count, because the feeds no longer listed all of them
NEIGHBOUR_SHARE = 0.25  # of an hour's stories, also counted for the hour before and the hour after
BURST_HOURS = 12
BURST_HALF_LIFE = timedelta(hours=2)  # an event brings several stories within an hour or two
# Priors: what is assumed without data, and how much data it takes to outweigh that.
PRIOR_RATE = 8.0  # stories a day, close to the median of the shipped sites
PRIOR_DAYS = 0.5
HOUR_PRIOR_STORIES = 1.0  # all hours are alike
WEEKDAY_PRIOR_STORIES = 10.0  # all weekdays are alike
BURST_PRIOR_STORIES = 2.0  # today is like other days


@dataclass(frozen=True, slots=True)
class Rhythm:
    """The publishing pattern of a site.

    rate: stories a day. hours, days: factors for the 24 hours (UTC) and for Monday to Sunday, each averaging 1.
    lately: the stories of the last few hours, divided by the usual number.
    longest_s: the maximum time until the next crawl, set if stories dropped out of a feed before they were seen.
    """

    rate: float = PRIOR_RATE
    hours: tuple[float, ...] = (1.0,) * 24
    days: tuple[float, ...] = (1.0,) * 7
    lately: float = 1.0
    longest_s: float | None = None

    def at(self, moment: datetime) -> float:
        """The rate at this time (UTC), in stories a day."""
        return self.rate * self.hours[moment.hour] * self.days[moment.weekday()]

    @property
    def weight(self) -> float:
        """The weekly average of the square root of `at`. Sites get crawls in proportion to it."""
        return sqrt(self.rate) * _mean(map(sqrt, self.hours)) * _mean(map(sqrt, self.days))


def estimate_rhythm(
    counts: Sequence[int], start: datetime, now: datetime, first_crawl: datetime | None = None
) -> Rhythm:
    """counts: a site's stories in each hour from `start` (UTC) to `now`. With few stories, the priors dominate."""
    samples = list(_weighted_hours(counts, start, now, first_crawl))
    days = sum(weight for _, _, weight in samples) / 24
    rate = (sum(count * weight for _, count, weight in samples) + PRIOR_RATE * PRIOR_DAYS) / (days + PRIOR_DAYS)
    hour_stories, hour_expected = [0.0] * 24, [0.0] * 24
    day_stories, day_expected = [0.0] * 7, [0.0] * 7
    for hour, count, weight in samples:
        hour_stories[hour.hour] += count * weight
        hour_expected[hour.hour] += rate * weight / 24
        day_stories[hour.weekday()] += count * weight
        day_expected[hour.weekday()] += rate * weight / 24
    rhythm = Rhythm(
        round(rate, 3),
        _factors(_smooth(hour_stories), _smooth(hour_expected), HOUR_PRIOR_STORIES),
        _factors(day_stories, day_expected, WEEKDAY_PRIOR_STORIES),
    )
    return replace(rhythm, lately=_burst_factor(rhythm, counts, start, now)) if samples else rhythm


def _burst_factor(rhythm: Rhythm, counts: Sequence[int], start: datetime, now: datetime) -> float:
    stories = expected = BURST_PRIOR_STORIES
    last = min((now - start) // HOUR, len(counts) - 1)
    for offset in range(max(0, last - BURST_HOURS), last + 1):
        hour = start + offset * HOUR
        elapsed = min(HOUR, now - hour)
        weight = 0.5 ** ((now - hour - elapsed / 2) / BURST_HALF_LIFE)
        stories += counts[offset] * weight
        expected += rhythm.at(hour) * (elapsed / A_DAY) * weight
    return round(stories / expected, 4)


def _weighted_hours(
    counts: Sequence[int], start: datetime, now: datetime, first_crawl: datetime | None
) -> Iterator[tuple[datetime, int, float]]:
    """The start, story count and weight of each complete hour since the first story."""
    first_offset = next((offset for offset, count in enumerate(counts) if count), len(counts))
    earliest = start + first_offset * HOUR
    if first_crawl:
        earliest = max(earliest, first_crawl - BEFORE_FIRST_CRAWL)
    for offset, count in enumerate(counts):
        hour = start + offset * HOUR
        if earliest <= hour and hour + HOUR <= now:
            yield hour, count, 0.5 ** ((now - hour) / HALF_LIFE)


def _smooth(by_hour: Sequence[float]) -> list[float]:
    return [by_hour[hour] + NEIGHBOUR_SHARE * (by_hour[hour - 1] + by_hour[(hour + 1) % 24]) for hour in range(24)]


def _factors(stories: Sequence[float], expected: Sequence[float], prior: float) -> tuple[float, ...]:
    """The ratios of actual to expected stories, scaled to average 1."""
    ratios = [(actual + prior) / (usual + prior) for actual, usual in zip(stories, expected, strict=True)]
    mean = _mean(ratios)
    return tuple(round(ratio / mean, 4) for ratio in ratios)


def _mean(numbers: Iterable[float]) -> float:
    numbers = list(numbers)
    return sum(numbers) / len(numbers)
