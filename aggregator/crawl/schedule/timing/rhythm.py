"""Estimates when a site publishes: how many stories a day, at which hours, and on which days of the week."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from math import sqrt
from typing import NamedTuple

A_DAY = timedelta(days=1)
HOUR = timedelta(hours=1)
WINDOW = timedelta(days=28)  # older stories are not counted
HALF_LIFE = timedelta(days=10)  # a story of this age counts half, so that a change of habits shows within a week
BEFORE_FIRST_CRAWL = timedelta(days=2)  # older stories don't count, because the feeds no longer listed all of them
NEIGHBOUR_SHARE = 0.25  # this share of an hour's stories is also counted for the hour before and the hour after
BURST_HOURS = 12  # the hours whose stories show whether a site is busier than usual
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

    rate: how many stories it publishes a day.
    hours: a factor of that rate for each of the 24 hours (UTC). The factors average 1.
    days: a factor for each day from Monday to Sunday. These average 1 too.
    lately: the number of stories in the last few hours, divided by the usual number.
    longest_s: the maximum time until the next crawl. It is set if stories dropped out of a feed before they were seen.
    """

    rate: float = PRIOR_RATE
    hours: tuple[float, ...] = (1.0,) * 24
    days: tuple[float, ...] = (1.0,) * 7
    lately: float = 1.0
    longest_s: float | None = None

    def at(self, moment: datetime) -> float:
        """Return the rate at this time (UTC), in stories a day."""
        return self.rate * self.hours[moment.hour] * self.days[moment.weekday()]

    @property
    def weight(self) -> float:
        """The weekly average of the square root of `at`. Sites get crawls in proportion to it."""
        hour_factor = _mean(map(sqrt, self.hours))
        day_factor = _mean(map(sqrt, self.days))
        return sqrt(self.rate) * hour_factor * day_factor


class _HourSample(NamedTuple):
    """One past hour of a site: when it began, how many stories it had, and how much it counts, from 0 to 1."""

    start: datetime
    stories: int
    weight: float


def estimate_rhythm(
    counts: Sequence[int], start: datetime, now: datetime, first_crawl: datetime | None = None
) -> Rhythm:
    """Estimate the rhythm of a site. If it has few stories, the priors decide most of the result.

    counts: the number of the site's stories in each hour from *start* (UTC) to *now*.
    """
    samples = list(_sample_hours(counts, start, now, first_crawl))
    rate = _estimate_rate(samples)

    # Compare the stories of each hour and each weekday with those that a constant rate would have given it.
    hour_stories, hour_expected = [0.0] * 24, [0.0] * 24
    day_stories, day_expected = [0.0] * 7, [0.0] * 7
    for sample in samples:
        stories = sample.stories * sample.weight
        expected = rate * sample.weight / 24
        hour, weekday = sample.start.hour, sample.start.weekday()
        hour_stories[hour] += stories
        hour_expected[hour] += expected
        day_stories[weekday] += stories
        day_expected[weekday] += expected
    hour_factors = _to_factors(_smooth(hour_stories), _smooth(hour_expected), HOUR_PRIOR_STORIES)
    day_factors = _to_factors(day_stories, day_expected, WEEKDAY_PRIOR_STORIES)

    rhythm = Rhythm(round(rate, 3), hour_factors, day_factors)
    if not samples:
        return rhythm
    return replace(rhythm, lately=_burst_factor(rhythm, counts, start, now))


def _estimate_rate(samples: Sequence[_HourSample]) -> float:
    """Return the stories a day, as if the site had also published at PRIOR_RATE for PRIOR_DAYS."""
    stories = sum(sample.stories * sample.weight for sample in samples)
    days = sum(sample.weight for sample in samples) / 24
    return (stories + PRIOR_RATE * PRIOR_DAYS) / (days + PRIOR_DAYS)


def _burst_factor(rhythm: Rhythm, counts: Sequence[int], start: datetime, now: datetime) -> float:
    """Return the stories of the last BURST_HOURS, divided by the number that the rhythm predicts for them."""
    stories = expected = BURST_PRIOR_STORIES
    last_offset = min((now - start) // HOUR, len(counts) - 1)
    first_offset = max(0, last_offset - BURST_HOURS)
    for offset in range(first_offset, last_offset + 1):
        hour = start + offset * HOUR
        elapsed = min(HOUR, now - hour)  # the current hour is not over yet
        mean_age = now - hour - elapsed / 2
        weight = 0.5 ** (mean_age / BURST_HALF_LIFE)
        stories += counts[offset] * weight
        expected += rhythm.at(hour) * (elapsed / A_DAY) * weight
    return round(stories / expected, 4)


def _sample_hours(
    counts: Sequence[int], start: datetime, now: datetime, first_crawl: datetime | None
) -> Iterator[_HourSample]:
    """Yield each complete hour since the first story, except for those long before the first crawl."""
    offsets_with_stories = (offset for offset, count in enumerate(counts) if count)
    first_offset = next(offsets_with_stories, len(counts))
    earliest = start + first_offset * HOUR
    if first_crawl:
        earliest = max(earliest, first_crawl - BEFORE_FIRST_CRAWL)
    for offset, count in enumerate(counts):
        hour = start + offset * HOUR
        if earliest <= hour and hour + HOUR <= now:
            weight = 0.5 ** ((now - hour) / HALF_LIFE)
            yield _HourSample(hour, count, weight)


def _smooth(by_hour: Sequence[float]) -> list[float]:
    """Return the values of the 24 hours, each with a share of the hour before and the hour after added."""
    smoothed = []
    for hour in range(24):
        before = by_hour[(hour - 1) % 24]
        after = by_hour[(hour + 1) % 24]
        smoothed.append(by_hour[hour] + NEIGHBOUR_SHARE * (before + after))
    return smoothed


def _to_factors(stories: Sequence[float], expected: Sequence[float], prior: float) -> tuple[float, ...]:
    """Return the ratios of actual to expected stories, scaled to average 1. prior: is added to both numbers."""
    ratios = [(actual + prior) / (usual + prior) for actual, usual in zip(stories, expected, strict=True)]
    mean = _mean(ratios)
    return tuple(round(ratio / mean, 4) for ratio in ratios)


def _mean(numbers: Iterable[float]) -> float:
    numbers = list(numbers)
    return sum(numbers) / len(numbers)
