"""Says how far back `crawl --since` has got on a site, and what is missing."""

from collections import Counter, deque
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from itertools import pairwise
from statistics import median_high, median_low
from typing import Any

from aggregator.utils.counts import pluralize

MISSING_STORIES = 10  # at the site's usual rate, for a time without stories to count as a gap
MIN_GAP, MAX_USUAL_SILENCE = timedelta(days=4), timedelta(days=45)
MAX_SHOWN_LISTS = 5
POSITION_STORIES = 9  # the median date of so many is the position, so that a pinned post doesn't move it
MIN_MEASURED_SPAN = timedelta(days=2)  # less says nothing about the time that the rest will take
RETRY_ADVICE = "the same command tries again"
SOURCE_ADVICE = "if the site has an archive, add its URL to `sitemaps` or `listings` in the spec"
SCOPE_ADVICE = "add the section's own page to `listings` in the spec, or set `scope` to take the whole outlet"


@dataclass(slots=True)
class BackfillReport:
    """The state of one site's backfill. Its numbers include the listed pages that were stored before.

    since: the start of the day, in the project's time zone. began: when the work on this site began.
    days: the number of listed stories since the day that are stored, by their day.
    oldest: the date of the oldest of them. position: that of the stories that were fetched last.
    has_older: a list goes on before the day.
    undated: stored stories without a date. too_old: pages whose own date is before the day.
    failed: pages that could not be fetched, by reason.
    unchecked: links that were not followed, because the many before them were all too old.
    unread_lists: why a list, or a part of it, could not be read, by its URL.
    list_ends: how each feed or listing ended that doesn't reach the day, by the URL of its last page.
    stopped: why the work ended early; empty if it didn't. skipped: why it was not begun.
    is_worth_retry: something failed for a reason that may pass. is_running: the site is being worked on.
    has_new_unread_list: a list is gone, refused, unreadable or cut, and no earlier backfill has said so.
    is_waiting: the site waits because too many others are being worked on.
    galleries: links in sitemaps that were skipped, because their URLs are those of galleries.
    in_scope, out_of_scope: the other links in sitemaps, of any age.
    lacks_sections: the URLs of most of the site's own stories name none of its sections.
    is_covered_by_feeds: the feeds alone have reached the day without a gap.
    """

    since: datetime
    began: datetime = field(default_factory=lambda: datetime.now(UTC))
    days: Counter[date] = field(default_factory=Counter)
    oldest: datetime | None = None
    position: datetime | None = None
    has_older: bool = False
    undated: int = 0
    too_old: int = 0
    dropped: int = 0
    quarantined: int = 0
    failed: Counter[str] = field(default_factory=Counter)
    unchecked: int = 0
    unread_lists: dict[str, str] = field(default_factory=dict)
    list_ends: dict[str, str] = field(default_factory=dict)
    stopped: str = ""
    skipped: str = ""
    is_worth_retry: bool = False
    is_running: bool = False
    is_waiting: bool = False
    galleries: int = 0
    in_scope: int = 0
    out_of_scope: int = 0
    lacks_sections: bool = False
    is_covered_by_feeds: bool = False
    has_new_unread_list: bool = False
    _last_dates: deque[datetime] = field(default_factory=lambda: deque(maxlen=POSITION_STORIES))
    _measured_from: tuple[datetime, datetime] | None = None  # the newest position so far, and when that was

    def note_fetched(self, published: datetime, now: datetime) -> None:
        """Move the position with a story that has just been stored."""
        self._last_dates.append(published)
        self.position = median_high(self._last_dates)
        if self._measured_from is None or self.position > self._measured_from[0]:
            self._measured_from = self.position, now

    def add_story(self, published: datetime) -> None:
        """Count a stored story that is not older than the day."""
        local = published.astimezone(self.since.tzinfo)
        self.days[local.date()] += 1
        self.oldest = min(local, self.oldest or local)

    def remove_story(self, published: datetime) -> None:
        """Take back `add_story` for a story that has proved to be a copy of a counted one."""
        self.days -= Counter([published.astimezone(self.since.tzinfo).date()])

    @property
    def has_reached_day(self) -> bool:
        """Whether the listed stories go back to the day."""
        distance = (self.oldest or self.began) - self.since
        return distance < (self._find_usual_silence() if self.has_older else timedelta(days=1))

    @property
    def covers_period(self) -> bool:
        """Whether the listed stories go back to the day without a gap."""
        return self.has_reached_day and not self._find_gaps(self.since.date())

    @property
    def back_to(self) -> date | None:
        """The day that the backfill got to. Before its end, single stories may be older."""
        reached = self.position if self.stopped else self.oldest
        return max(reached, self.since).astimezone(self.since.tzinfo).date() if reached else None

    @property
    def why_short(self) -> str:
        """Why the backfill did not get to the day, or an empty string."""
        if self.skipped or self.stopped:
            return self.skipped or self.stopped
        if self.has_reached_day:
            return ""
        if self.is_worth_retry:
            return f"some of the site's lists or pages could not be read; {RETRY_ADVICE}"
        if self.lacks_sections:
            return f"the URLs of its stories name no section, so a sitemap can't show which are its own; {SCOPE_ADVICE}"
        if self.unread_lists or self.quarantined or self.failed.total() > self.days.total():
            return "some of the site's lists or pages could not be read"
        if self.undated > self.days.total():
            return "most of its stories have no date, so it is unknown how far back they go"
        if self.unchecked:
            return "some links were not checked; the same command checks further ones"
        if self.out_of_scope and not self.in_scope:
            return "no URL in the sitemaps is in the site's scope; check its `scope`, `sections`, `allow` and `deny`"
        if self.has_older:
            return f"the site lists older pages, but no further story of that time; {SOURCE_ADVICE}"
        return f"no feed, sitemap or listing that was found goes further back; {SOURCE_ADVICE}"

    @property
    def gaps(self) -> list[tuple[date, date]]:
        """The first and the last day of each unusually long time without a story, from `back_to` until today."""
        return self._find_gaps(self.back_to) if self.back_to else []

    @property
    def why_incomplete(self) -> str:
        """All reasons why stories may be missing, or an empty string."""
        counts = (
            (len(self.gaps), "gap has no story", "gaps have no story"),
            (len(self.unread_lists), "list was not read whole", "lists were not read whole"),
            (self.failed.total(), "page failed", "pages failed"),
            (self.quarantined, "page is in quarantine", "pages are in quarantine"),
            (self.unchecked, "link was not checked", "links were not checked"),
        )
        reasons = [pluralize(count, singular, plural) for count, singular, plural in counts if count]
        return "; ".join(filter(None, (*reasons, self.why_short)))

    @property
    def needs_attention(self) -> bool:
        """Whether the command should be repeated."""
        has_unchecked = self.unchecked and not self.is_covered_by_feeds
        return bool(self.stopped or self.is_worth_retry or self.has_new_unread_list or has_unchecked)

    @property
    def done_share(self) -> float | None:
        """The share of the period that lies behind the current position, or None if that is unknown."""
        if self.position is None:
            return None
        share = (self.began - self.position) / (self.began - self.since)
        return min(max(share, 0.0), 1.0)

    def estimate_time_left(self, now: datetime) -> timedelta | None:
        """Return how long the rest of the period will take at the pace so far, or None if that is unknown."""
        if self.position is None or self._measured_from is None:
            return None
        first_position, start = self._measured_from
        done = first_position - self.position
        left = max(self.position - self.since, timedelta())
        return (now - start) * (left / done) if done >= MIN_MEASURED_SPAN else None

    def to_dict(self) -> dict[str, Any]:
        """Return the report for `--format json`."""
        return {
            "since": self.since.date().isoformat(),
            "back_to": self.back_to.isoformat() if self.back_to else None,
            "is_complete": not self.why_incomplete,
            "why_incomplete": self.why_incomplete,
            "why_short": self.why_short,
            "stories": self.days.total(),
            "months": dict(Counter(f"{day:%Y-%m}" for day in sorted(self.days.elements()))),
            "gaps": [[first.isoformat(), last.isoformat()] for first, last in self.gaps],
            "undated": self.undated,
            "too_old": self.too_old,
            "dropped": self.dropped,
            "quarantined": self.quarantined,
            "failed": dict(self.failed),
            "unchecked": self.unchecked,
            "galleries": self.galleries,
            "unread_lists": self.unread_lists,
            "list_ends": self.list_ends,
        }

    def describe(self) -> Iterator[str]:
        """Yield the report as lines for a person."""
        if self.skipped:
            yield f"skipped, because {self.skipped}"
            return
        stories = pluralize(self.days.total(), "dated story", "dated stories")
        nearly = "about " if self.stopped else ""
        reach = f", back to {nearly}{self.back_to}" if self.back_to else ""
        yield f"the lists gave {stories}{reach}; {self.undated} undated, {self.failed.total()} failed"
        if self.why_short:
            yield f"that is short of {self.since:%Y-%m-%d}, because {self.why_short}"
        if self.gaps:
            yield "no story was found for " + ", ".join(f"{first} to {last}" for first, last in self.gaps)
        if (self.why_short or self.gaps) and not self.stopped:
            yield from _describe_lists(self.list_ends, "a list ends at")
        yield from _describe_lists(self.unread_lists, "stories may be missing from")
        yield from self._describe_pages()

    def _describe_pages(self) -> Iterator[str]:
        if self.failed:
            reasons = ", ".join(f"{count} {reason}" for reason, count in sorted(self.failed.items()))
            yield f"{pluralize(self.failed.total(), 'page')} failed ({reasons}); {RETRY_ADVICE}, and -v logs the URLs"
        if self.unchecked:
            links = pluralize(self.unchecked, "link was", "links were")
            yield f"{links} not followed, because those before were all too old; the same command checks further ones"
        if self.galleries:
            yield pluralize(self.galleries, "link was skipped as a gallery", "links were skipped as galleries")
        if self.dropped:
            yield f"{pluralize(self.dropped, 'listed page')} gave no story; `aggregator story URL` says why for a page"
        if self.quarantined:
            yield f"{self.quarantined} in quarantine; see `aggregator quarantine list`"

    def _find_gaps(self, start: date) -> list[tuple[date, date]]:
        today = self.began.astimezone(self.since.tzinfo).date()
        days = sorted(day for day in {*self.days, today} if day >= start)
        limit, one_day = self._find_usual_silence(), timedelta(days=1)
        return [(first + one_day, last - one_day) for first, last in pairwise(days) if last - first > limit]

    def _find_usual_silence(self) -> timedelta:
        """Return how long the site may well have published nothing."""
        intervals = [later - earlier for earlier, later in pairwise(sorted(self.days))]
        if not intervals:
            return MIN_GAP
        story_interval = median_low(intervals) / median_low(self.days.values())
        return min(max(MISSING_STORIES * story_interval, MIN_GAP), MAX_USUAL_SILENCE)


def _describe_lists(reasons: dict[str, str], phrase: str) -> Iterator[str]:
    for url, reason in list(reasons.items())[:MAX_SHOWN_LISTS]:
        yield f"{phrase} {url} ({reason})"
    if len(reasons) > MAX_SHOWN_LISTS:
        yield f"{phrase} {len(reasons) - MAX_SHOWN_LISTS} more, which --format json names"
