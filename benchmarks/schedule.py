"""Simulates how soon a story is indexed: `python -m benchmarks.schedule [--days 28] [--seeds 5]`.

Thirty invented sites publish 2 to 120 stories a day: in shifts, at night or around the clock, with or without weekends,
and in bursts. Each is crawled once an hour, and separately at intervals learned only from the stories found so far.
Reports the delay from publication to the crawl that finds a story, and the number of crawls, each of which is one feed
request. The first week, in which the intervals are learned, is reported separately. Exits with status 1 if a result
misses its floor.
"""

import argparse
import random
from bisect import bisect_right
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from heapq import heappop, heappush
from statistics import median, quantiles

from aggregator.config.times import QuietHours
from aggregator.crawl.schedule.timing.intervals import CrawlBudget, IntervalLimits
from aggregator.crawl.schedule.timing.rhythm import A_DAY, HOUR, WINDOW, Rhythm, estimate_rhythm
from benchmarks.results import Results

SITES = 30
START = datetime(2026, 3, 2, tzinfo=UTC)  # a Monday
LEARNING = timedelta(days=7)
CRAWLS_A_DAY = 24.0
INTERVAL_LIMITS = IntervalLimits(timedelta(minutes=5), timedelta(hours=4), QuietHours(), UTC)  # as shipped
SHIFTS = ((8, 18), (6, 14), (14, 23), (9, 13), (20, 4), (0, 24))  # hours UTC at which editors work


@dataclass(slots=True)
class Site:
    """published: sorted times, including the two days before START, which the feed still lists."""

    published: list[datetime]
    crawl_times: list[datetime] = field(default_factory=list)

    def known_stories(self, now: datetime) -> Sequence[datetime]:
        """Return the stories found by now: the last 20 before the first crawl, and all later ones."""
        first = bisect_right(self.published, self.crawl_times[0])
        return self.published[max(0, first - 20) : bisect_right(self.published, now)]

    def learn_rhythm(self, now: datetime) -> Rhythm:
        """Estimate the site's rhythm, as `aggregator.crawl.schedule` does from the index."""
        start = (now - WINDOW).replace(minute=0, second=0, microsecond=0)
        counts = [0] * (WINDOW // HOUR + 1)
        for timestamp in self.known_stories(now):
            if timestamp >= start:
                counts[(timestamp - start) // HOUR] += 1
        return estimate_rhythm(counts, start, now, self.crawl_times[0])

    def delays_s(self, start: datetime, end: datetime) -> list[float]:
        """Return the delay of each story published in a period."""
        delays = []
        for published in self.published:
            next_crawl = bisect_right(self.crawl_times, published)
            if start <= published < end and next_crawl < len(self.crawl_times):
                delays.append((self.crawl_times[next_crawl] - published).total_seconds())
        return delays


def make_random_site(rng: random.Random, days: int) -> Site:
    """Return a site with its own working hours. An event brings several stories within an hour or two."""
    rate = min(120.0, max(2.0, rng.lognormvariate(3.0, 0.9)))
    begin, end = rng.choice(SHIFTS)
    begin += rng.randrange(-2, 3)
    length, night, weekend = (end - begin) % 24 or 24, rng.uniform(0.02, 0.2), rng.choice((1.0, 0.6, 0.25))
    hours = [1.0 if (hour - begin) % 24 < length else night for hour in range(24)]
    hours = [share * rng.uniform(0.5, 1.5) for share in hours]
    published: list[datetime] = []
    for number in range(-2, days + 1):
        day = START + number * A_DAY
        today = rate * rng.gammavariate(4, 0.25) * (weekend if day.weekday() >= 5 else 1.0)
        for hour, share in enumerate(hours):
            published += _publish_times(rng, day + hour * HOUR, today * share / sum(hours))
    return Site(sorted(published))


def _publish_times(rng: random.Random, start: datetime, expected: float) -> list[datetime]:
    times, elapsed = [], rng.expovariate(1.0)
    while elapsed < expected:
        timestamp = start + HOUR * (elapsed / expected)
        times.append(timestamp)
        if rng.random() <= 0.1:  # a burst
            times += [timestamp + HOUR * rng.random() for _ in range(2)]
        elapsed += rng.expovariate(1.0) * (1.2 if len(times) > 1 else 1.0)
    return times


def crawl_hourly(sites: Sequence[Site], end: datetime, rng: random.Random) -> None:
    """Crawl each site once an hour, starting at a random minute."""
    for site in sites:
        timestamp = START + HOUR * rng.random()
        while timestamp < end:
            site.crawl_times.append(timestamp)
            timestamp += HOUR


def crawl_at_learned_intervals(sites: Sequence[Site], end: datetime, rng: random.Random) -> None:
    """Crawl at learned intervals, updated after every crawl as the scheduler does."""
    queue: list[tuple[datetime, int]] = [(START + HOUR * rng.random(), number) for number in range(len(sites))]
    queue.sort()
    rhythms = [Rhythm() for _ in sites]
    while queue and queue[0][0] < end:
        now, number = heappop(queue)
        sites[number].crawl_times.append(now)
        rhythms[number] = sites[number].learn_rhythm(now)
        budget = CrawlBudget.from_rhythms(rhythms, CRAWLS_A_DAY, INTERVAL_LIMITS)
        heappush(queue, (budget.next_crawl(rhythms[number], now), number))


@dataclass(frozen=True, slots=True)
class DelayStats:
    """The delays of a period, in minutes. crawls: per site and day."""

    median: float
    p95: float
    mean: float
    crawls: float


def summarize(sites: Sequence[Site], start: datetime, end: datetime) -> DelayStats:
    delays = sorted(delay / 60 for site in sites for delay in site.delays_s(start, end - INTERVAL_LIMITS.maximum))
    crawls = sum(start <= timestamp < end for site in sites for timestamp in site.crawl_times)
    return DelayStats(
        median(delays),
        quantiles(delays, n=20)[-1],
        sum(delays) / len(delays),
        crawls / len(sites) / ((end - start) / A_DAY),
    )


CrawlStrategy = Callable[[Sequence[Site], datetime, random.Random], None]


def simulate(strategy: CrawlStrategy, seed: int, days: int) -> tuple[DelayStats, DelayStats]:
    """Run one simulation, and return the delays in the first week and after it."""
    rng = random.Random(seed)
    sites = [make_random_site(rng, days) for _ in range(SITES)]
    end = START + days * A_DAY
    strategy(sites, end, random.Random(seed))
    return summarize(sites, START, START + LEARNING), summarize(sites, START + LEARNING, end)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--days", type=int, default=28)
    parser.add_argument("--seeds", type=int, default=5)
    options = parser.parse_args()
    results = Results()
    outcomes = {
        name: [simulate(strategy, seed, options.days) for seed in range(options.seeds)]
        for name, strategy in (("hourly", crawl_hourly), ("learned", crawl_at_learned_intervals))
    }
    for week, period in enumerate(("first week", "afterwards")):
        learned, hourly = (_mean([periods[week] for periods in outcomes[name]]) for name in ("learned", "hourly"))
        _report(results, period, "first_week_" if not week else "", learned, hourly)
    results.check_floors("schedule")


def _report(results: Results, period: str, prefix: str, learned: DelayStats, hourly: DelayStats) -> None:
    for name, result in (("hourly", hourly), ("learned", learned)):
        results.record(
            f"{period:10} {name}: median {result.median:5.1f} min, p95 {result.p95:5.1f}, mean {result.mean:5.1f}, "
            f"{result.crawls:.1f} crawls per site and day"
        )
    ratios = {
        f"{name}_ratio": getattr(learned, field) / getattr(hourly, field)
        for name, field in (("median", "median"), ("p95", "p95"), ("mean", "mean"), ("requests", "crawls"))
    }
    summary = ", ".join(f"{name.removesuffix('_ratio')} x {ratio:.2f}" for name, ratio in ratios.items())
    results.record(
        f"{period:10} learned relative to hourly: {summary}",
        **{f"{prefix}{name}": ratio for name, ratio in ratios.items()},
    )


def _mean(outcomes: Sequence[DelayStats]) -> DelayStats:
    count = len(outcomes)
    return DelayStats(
        sum(result.median for result in outcomes) / count,
        sum(result.p95 for result in outcomes) / count,
        sum(result.mean for result in outcomes) / count,
        sum(result.crawls for result in outcomes) / count,
    )


if __name__ == "__main__":
    main()
