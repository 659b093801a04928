"""Decides when a site is crawled next, by spreading a daily budget of crawls over the sites and hours.

If a site is crawled c times a day, a story waits 1/(2c) days on average until it is found. For a fixed number of
crawls, the total wait is shortest if c is proportional to the square root of the rate of stories, at every hour and
site. Source: Cho and Garcia-Molina 2003, Effective page refresh policies for web crawlers.
"""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime, timedelta, tzinfo
from math import sqrt
from typing import Self

from aggregator.config.times import QuietHours
from aggregator.crawl.schedule.timing.rhythm import A_DAY, HOUR, Rhythm
from aggregator.utils.pauses import growing_pause

HOT_FACTOR = 2.0  # a site that covers a hot event is crawled this much more often


@dataclass(frozen=True, slots=True)
class IntervalLimits:
    """What the settings allow for the times of crawls.

    minimum, maximum: the shortest and the longest time between two crawls of a site.
    quiet: the hours in which no crawl starts, in the time zone `zone`.
    """

    minimum: timedelta
    maximum: timedelta
    quiet: QuietHours
    zone: tzinfo


@dataclass(frozen=True, slots=True)
class CrawlBudget:
    """Shares the crawls of a day among the sites.

    base_rate: how many times a day a site is crawled if it publishes one story a day.
    """

    base_rate: float
    limits: IntervalLimits

    @classmethod
    def from_rhythms(cls, rhythms: Collection[Rhythm], crawls_a_day: float, limits: IntervalLimits) -> Self:
        """Return the budget under which sites with these rhythms are crawled *crawls_a_day* times a day on average."""
        total_weight = sum(rhythm.weight for rhythm in rhythms)
        if not total_weight:
            return cls(0.0, limits)
        total_crawls = crawls_a_day * len(rhythms)
        return cls(total_crawls / total_weight, limits)

    def next_crawl(self, rhythm: Rhythm, last_start: datetime, failures: int = 0, *, is_hot: bool = False) -> datetime:
        """Return when a site is due again. failures: how many of its crawls in a row have failed."""
        interval = self.regular_interval(rhythm, last_start, is_hot=is_hot)
        return self.with_backoff(last_start, interval, failures)

    def regular_interval(self, rhythm: Rhythm, last_start: datetime, *, is_hot: bool = False) -> timedelta:
        """Return the time from one crawl of a site to the next, without regard to failures and quiet hours."""
        crawls_needed = 1.0 / HOT_FACTOR if is_hot else 1.0
        interval = self._time_to_earn(crawls_needed, rhythm, last_start)
        if rhythm.longest_s is not None:
            interval = min(interval, timedelta(seconds=rhythm.longest_s))
        interval = max(interval, self.limits.minimum)
        return min(interval, self.limits.maximum)

    def with_backoff(self, last_start: datetime, interval: timedelta, failures: int) -> datetime:
        """Return the end of an interval, moved out of the quiet hours. Each failure doubles it, up to a day."""
        longest = max(interval, A_DAY)  # an interval of more than a day stays as it is
        interval = growing_pause(failures + 1, first=interval, longest=longest)
        return self.limits.quiet.postpone(last_start + interval, self.limits.zone)

    def _time_to_earn(self, crawls: float, rhythm: Rhythm, start: datetime) -> timedelta:
        """Return how long after *start* a site has earned this many crawls.

        A site earns its share of the budget continuously, at a rate that changes every hour with its rhythm.
        """
        cursor = start
        while cursor - start < self.limits.maximum and self.base_rate:
            hour_end = cursor.replace(minute=0, second=0, microsecond=0) + HOUR
            crawls_a_day = self.base_rate * sqrt(rhythm.at(cursor) * rhythm.lately)
            crawls_this_hour = crawls_a_day * ((hour_end - cursor) / A_DAY)
            if crawls_this_hour >= crawls:
                return cursor + A_DAY * (crawls / crawls_a_day) - start
            crawls -= crawls_this_hour
            cursor = hour_end
        return cursor - start
