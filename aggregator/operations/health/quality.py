"""Compares how completely the latest stories of each site were read with earlier ones, to notice a changed layout."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from math import sqrt
from statistics import median_low
from typing import Any

from aggregator.index import Index, Search
from aggregator.index.queries.nodes import And, Between, Exact, Node, Or
from aggregator.model import HEADLINE, PageRecord, Story

RECENT_DAYS, PAST_DAYS = 1, 14
MIN_RECENT, MIN_PAST = 5, 15  # least stories by which a share can be told
MIN_FALL = 0.25  # least fall of a share; smaller changes come from a different mix of stories
SURE = 3.0  # least fall in standard errors of the difference between the shares
MIN_RATIO, MAX_RATIO = 0.5, 2.0  # limits for the ratio of the median lengths
MIN_EXPECTED = 7.0  # stories expected in the recent period; then there is none by chance once in a thousand times
MIN_PAGES, MAX_DROPPED = 10, 0.6  # least pages of a site, and the share of them that may be dropped
MAX_LOGGED = 2000  # pages of the log that are read for each site
LATEST_DUE_DAYS = 30  # days; a page that is due later than this was not read recently
INDEXED = frozenset({"new", "changed", "unchanged", "quarantined"})  # outcomes of a page that is not dropped
SHARES = ("byline", "date", "image", "text")
FIELDS = ("site", "fetched", "authors", "published", "image", "body", "kind", "body_doubt")


@dataclass(frozen=True, slots=True)
class Completeness:
    """How complete the stories of a period are.

    byline, date, image: shares that have one, 0..1. text: the share whose page could be read; of the others there is a
    headline only. words: the median length. doubtful_bodies: stories whose body the two extractors disagreed about.
    """

    stories: int = 0
    byline: float = 0.0
    date: float = 0.0
    image: float = 0.0
    words: int = 0
    text: float = 0.0
    doubtful_bodies: int = 0

    @classmethod
    def of(cls, seen: Sequence["Seen"]) -> "Completeness":
        """The completeness of some stories."""
        if not seen:
            return cls()
        shares = {name: sum(one.has[name] for one in seen) / len(seen) for name in SHARES}
        words = median_low(one.words for one in seen)
        doubtful = sum(one.has_doubtful_body for one in seen)
        return cls(len(seen), shares["byline"], shares["date"], shares["image"], words, shares["text"], doubtful)


@dataclass(frozen=True, slots=True)
class Seen:
    """What is counted of one story."""

    has: dict[str, bool]
    words: int
    has_doubtful_body: bool = False

    @classmethod
    def of(cls, story: Story) -> "Seen":
        """The counts of a story."""
        return cls.glanced({name: getattr(story, name) for name in FIELDS})

    @classmethod
    def glanced(cls, fields: Mapping[str, Any]) -> "Seen":
        """The counts of a story with FIELDS. In scripts without blanks between words, two characters are one word."""
        has = {
            "byline": bool(fields["authors"]),
            "date": bool(fields["published"]),
            "image": bool(fields["image"]),
            "text": fields["kind"] != HEADLINE,
        }
        body = fields["body"].strip()
        words, letters = body.count(" ") + body.count("\n\n") + bool(body), len(body)  # faster than to split it
        return cls(has, letters // 2 if letters > 12 * (words + 1) else words, bool(fields.get("body_doubt")))


@dataclass(frozen=True, slots=True)
class Quality:
    """The quality of one site.

    pages: the recently read pages of the log, including indexed ones. dropped: how many of them were dropped, by
    reason. drifts: what has become worse, a sentence each.
    """

    site: str
    recent: Completeness
    past: Completeness
    pages: int = 0
    dropped: dict[str, int] = field(default_factory=dict)
    drifts: tuple[str, ...] = ()


def quality(
    index: Index, now: datetime, sites: Collection[str] = (), days: float = RECENT_DAYS, past_days: float = PAST_DAYS
) -> tuple[Quality, ...]:
    """The quality of each site with a story in the period or in its past, by name.

    sites: only these; empty means all.
    """
    border, start = now - timedelta(days=days), now - timedelta(days=days + past_days)
    recent: dict[str, list[Seen]] = {}
    past: dict[str, list[Seen]] = {}
    for fields in index.glance(_query(start, sites), FIELDS):
        period = recent if datetime.fromisoformat(fields["fetched"]) >= border else past
        period.setdefault(fields["site"], []).append(Seen.glanced(fields))
    is_crawled = bool(index.search(Search(Between(start=border, field="fetched"), limit=1)).total)
    told = []
    for site in sorted(recent.keys() | past.keys() | set(sites)):
        new, old = (Completeness.of(some.get(site, ())) for some in (recent, past))
        logged = [one for one in _logged(index, site, now) if one.outcome and one.checked and one.checked >= border]
        dropped = Counter(one.outcome for one in logged if one.outcome and one.outcome not in INDEXED)
        expected = old.stories * days / past_days if is_crawled else 0.0
        drifts = (*_drifts(new, old, expected), *_drops(len(logged), dropped))
        told.append(Quality(site, new, old, len(logged), dict(dropped.most_common()), drifts))
    return tuple(told)


def _query(start: datetime, sites: Collection[str]) -> Node:
    period = Between(start=start, field="fetched")
    return And((period, Or(tuple(Exact("site", site) for site in sorted(sites))))) if sites else period


def _logged(index: Index, site: str, now: datetime) -> tuple[PageRecord, ...]:
    """The pages of a site that are due again soon, which are those that were read recently."""
    return index.due(site, now + timedelta(days=LATEST_DUE_DAYS), MAX_LOGGED)


def _drifts(recent: Completeness, past: Completeness, expected: float) -> Iterator[str]:
    if expected >= MIN_EXPECTED and not recent.stories:
        yield f"no story, where the past has {expected:.0f} in such a time"
    if recent.stories < MIN_RECENT or past.stories < MIN_PAST:
        return
    for name in SHARES:
        new, old = getattr(recent, name), getattr(past, name)
        if old - new >= MIN_FALL and old - new > SURE * _error(recent, past, name):
            yield f"{name} {new:.0%}, was {old:.0%}"
    ratio = recent.words / max(1, past.words)
    if not MIN_RATIO <= ratio <= MAX_RATIO:
        yield f"{recent.words} words, were {past.words}"


def _error(recent: Completeness, past: Completeness, name: str) -> float:
    """The standard error of the difference between two shares, if nothing has changed."""
    both = recent.stories + past.stories
    share = (getattr(recent, name) * recent.stories + getattr(past, name) * past.stories) / both
    return sqrt(share * (1 - share) * (1 / recent.stories + 1 / past.stories))


def _drops(pages: int, dropped: Counter[str]) -> Iterator[str]:
    if pages >= MIN_PAGES and dropped.total() > MAX_DROPPED * pages:
        reason, count = dropped.most_common(1)[0]
        yield f"{dropped.total()} of {pages} pages dropped, {count} as {reason}"
