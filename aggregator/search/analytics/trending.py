"""Celebrities who are in the news more than usual, compared with their own past."""

import math
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta

from aggregator.index.base import Index
from aggregator.index.query.nodes import And, Between, Everything, Node

DEFAULT_WINDOW = timedelta(days=1)  # whole days, because outlets write more at some hours than at others
DEFAULT_PAST = timedelta(days=28)  # whole weeks, because they write more on some days
MIN_STORIES = 2  # in the current window
MIN_SHOWN_STORIES = 3  # on pages and in digests
ALL_STORIES = Everything()
MIN_SURPRISE = 1.0  # a surprise of 1 happens by chance on one day in ten
MAX_CANDIDATES = 100  # celebrities that are compared, those whom most stories name now
MIN_PROBABILITY = 1e-300  # smallest probability; floats are not exact below it


@dataclass(frozen=True, slots=True)
class Trending:
    """A celebrity whom more stories are about now than usual. id: that of the person.

    stories: now, without duplicates.
    before: in the whole past.
    expected: for now, from the past.
    surprise: how improbable so many stories were, in decimal digits; 3 is one in a thousand.
    """

    id: str
    stories: int
    before: int
    expected: float
    surprise: float

    @property
    def lift(self) -> float:
        """The number of stories, divided by the expected number."""
        return round(self.stories / self.expected, 1)


def find_trending(
    index: Index,
    now: datetime,
    limit: int,
    window: timedelta = DEFAULT_WINDOW,
    past: timedelta = DEFAULT_PAST,
    query: Node = ALL_STORIES,
    is_listed: Callable[[str], bool] = lambda _: True,
) -> tuple[Trending, ...]:
    """Return the celebrities whose number of matching stories is most surprisingly high, compared with their past.

    Only stories about a person count. Those that only name them, as in a list of credits, don't.
    window: the time up to now. past: the time before it, with which they are compared. Time is measured in stories,
    not in days, so nobody trends only because the index has grown, or was empty for a while.
    is_listed: whether the person with an id may be returned; see `people.facts.is_listed`.
    """
    borders = (now - window - past, now - window, now)
    both_periods = And((query, Between(borders[0], now)))
    before, recent = index.timeline(both_periods, borders)
    if not recent:
        return ()
    buckets = index.top_values(And((query, Between(borders[1], now))), "celebrity", MAX_CANDIDATES)
    candidates = [bucket.value for bucket in buckets if bucket.stories >= MIN_STORIES and is_listed(bucket.value)]
    if not candidates:
        return ()
    rated = []
    for subject in index.top_values(both_periods, "about", len(candidates), borders, among=candidates):
        about_before, about_now = subject.over
        if about_now >= MIN_STORIES:
            rated.append(_rate(subject.value, about_now, about_before, windows=before / recent))
    surprising = (person for person in rated if person.stories > person.expected and person.surprise >= MIN_SURPRISE)
    return tuple(sorted(surprising, key=lambda person: (-person.surprise, -person.stories, person.id))[:limit])


def _rate(slug: str, stories: int, before: int, windows: float) -> Trending:
    """Compute how many stories a person was expected to have, and how surprising the actual number is.

    The rate of a person's stories is estimated from the past, to which one window with one story is added. So two
    stories of a newcomer surprise little, and twenty surprise much. The rate has a gamma distribution and the
    stories a Poisson distribution, so their number now is negative binomial.
    windows: the number of stories in the past, divided by the number in the present window.
    """
    rate = (before + 1) / (windows + 1)
    chance = max(_tail_probability(stories, before + 1, windows + 1), MIN_PROBABILITY)
    return Trending(slug, stories, before, round(rate, 3), round(-math.log10(chance), 2))


def _tail_probability(count: int, shape: int, windows: float) -> float:
    """Return the probability of `count` or more stories in one window, given `shape` stories in earlier windows.

    windows: the number of those earlier windows, at least 1.
    """
    log_stay, log_more = math.log(windows / (windows + 1)), -math.log(windows + 1)
    total, number = 0.0, count
    while True:
        log_term = math.lgamma(number + shape) - math.lgamma(shape) - math.lgamma(number + 1)
        term = math.exp(log_term + shape * log_stay + number * log_more)
        total += term
        if number > shape / windows and term <= total * 1e-6:  # both are 0 if they are too small for a float
            return min(1.0, total)
        number += 1
