"""What discovery remembers about a site between crawls. It is one entry in the index's key-value store."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from hashlib import sha256
from itertools import islice
from typing import Self

from aggregator.crawl.discovery.activity import SourceActivity
from aggregator.crawl.discovery.links import Link
from aggregator.crawl.discovery.site import Source
from aggregator.crawl.schedule.timing.history import MAX_CLOCK_SKEW
from aggregator.index import Index
from aggregator.index.poll_history import DISCOVERY_KIND
from aggregator.index.takedowns import normalise_url
from aggregator.utils.store.table import EntryTable

SEARCH_AFTER = timedelta(days=1)  # of failing sources, and the minimum time between two searches for others
MAX_SEEN_ITEMS = 2000  # of all feeds of a site; an entry has room for twice as many
PAUSE_GROWTH = 1.25  # factor for each poll that missed nothing
MAX_PAUSE = timedelta(days=1)
MAX_EARLIER_GAPS = 200


@dataclass(frozen=True, slots=True)
class DiscoveryState:
    """The field names are stored, and must not change.

    spec: a hash of the sources in the site's spec. If they change, what is known about them is reset.
    found: working sources that were discovered automatically, and are used instead of the spec's failing ones.
    looked: the last poll. worked: the last poll that could read a source. sought: the last search for other sources.
    domains: those that the site has moved to.
    seen: by feed URL, short hashes of the feed's items.
    pause_s: seconds until the next poll, if stories were missed recently; otherwise None.
    activity: by source URL.
    successor: a source that is polled too, because the others have gone quiet and it has new stories.
    undated: by URL of a possible successor, hashes of its undated links when the others went quiet.
    stale: a sentence for the health check if a source has fallen behind the others; otherwise empty.
    gaps: by feed URL, since when stories are missing because one of its older pages failed for the moment.
    unfilled_gap: the start and the end of the latest gap that no source could fill.
    reach: the values of `listing_depth` and `max_age_days` in the last crawl, by name.
    all_worked: the last poll that read every source to its end.
    failing_since: the first poll after `worked`, if there was one.
    earlier_gaps: those before `unfilled_gap`, oldest first, so that their days stay incomplete.
    unread: by source URL, its documents for which a long Crawl-delay has left no time. The next crawl reads only these.
    unread_since: when the poll began that has left them. It is None if another of its documents has failed.
    page_turns: how many crawls skip the sources after that, because reading them has left no time for pages.
    """

    spec: str = ""
    found: tuple[Source, ...] = ()
    looked: datetime | None = None
    worked: datetime | None = None
    sought: datetime | None = None
    domains: tuple[str, ...] = ()
    seen: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    pause_s: float | None = None
    activity: Mapping[str, SourceActivity] = field(default_factory=dict)
    successor: Source | None = None
    undated: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    stale: str = ""
    gaps: Mapping[str, datetime] = field(default_factory=dict)
    unfilled_gap: tuple[datetime, datetime] | None = None
    reach: Mapping[str, float] = field(default_factory=dict)
    all_worked: datetime | None = None
    failing_since: datetime | None = None
    earlier_gaps: tuple[tuple[datetime, datetime], ...] = ()
    unread: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    unread_since: datetime | None = None
    page_turns: int = 0

    @classmethod
    def load(cls, index: Index, site: str, sources: Iterable[Source]) -> DiscoveryState:
        """Load the discovery state of a site whose spec has these sources. Raises IndexUnavailable.

        Most of the stored state is discarded if the spec's sources have changed.
        """
        spec_hash = _short_hash(" ".join(source.url for source in sources))
        stored = DISCOVERY_STATES.get(index, site)
        if stored is None:
            return cls(spec_hash)
        if stored.spec == spec_hash:
            return stored
        return cls(
            spec_hash,
            unfilled_gap=stored.unfilled_gap,
            reach=stored.reach,
            all_worked=stored.all_worked,
            earlier_gaps=stored.earlier_gaps,
        )

    def save(self, index: Index, site: str) -> None:
        """Store this state for the site in the index's key-value store. Raises IndexUnavailable."""
        DISCOVERY_STATES.put(index, site, self)

    def without_future_times(self, now: datetime) -> Self:
        """Forget the times of the last poll if the clock was ahead then."""
        if self.looked is None or self.looked <= now + MAX_CLOCK_SKEW:
            return self
        without_polls = replace(self, looked=None, worked=None, all_worked=None, failing_since=None, unread={})
        return replace(without_polls, sought=None, pause_s=None, activity={})

    def with_poll(self, now: datetime, *, works: bool) -> Self:
        """Record a poll that began at *now*. works: it could read a source."""
        if not works:
            return replace(self, looked=now, failing_since=self.failing_since or now)
        return replace(self, looked=now, worked=now, failing_since=None)

    def with_part_of_poll(
        self, began: datetime | None, unread: Mapping[str, tuple[str, ...]], *, is_out_of_time: bool
    ) -> Self:
        """Record a crawl's part of a poll that may take several. began: None if one of the documents has failed."""
        page_turns = self.page_turns + 1 if is_out_of_time else 0
        if unread:
            return replace(self, unread=unread, unread_since=began, page_turns=page_turns)
        return replace(self, unread={}, unread_since=None, page_turns=page_turns, all_worked=began or self.all_worked)

    def with_unfilled_gap(self, start: datetime, end: datetime) -> Self:
        """Record a gap that no source could fill."""
        earlier = (*self.earlier_gaps, self.unfilled_gap) if self.unfilled_gap else self.earlier_gaps
        return replace(self, unfilled_gap=(start, end), earlier_gaps=earlier[-MAX_EARLIER_GAPS:])

    def is_failing(self, now: datetime) -> bool:
        """Return whether no source has been read successfully for a day, or ever."""
        return self.worked is None or now - self.worked >= SEARCH_AFTER

    def may_search(self, now: datetime) -> bool:
        """Return whether it is time to search for other sources, if none can be read now."""
        return self.is_failing(now) and not self.has_searched_today(now)

    def has_searched_today(self, now: datetime) -> bool:
        """Return whether the last search for other sources was less than a day ago."""
        return self.sought is not None and now - self.sought < SEARCH_AFTER

    def has_gap(self, feed: str, links: Iterable[Link]) -> bool:
        """Return whether stories were missed, because the feed has no item in common with its last version."""
        previous = set(self.seen.get(feed, ()))
        current = _hash_links(links, MAX_SEEN_ITEMS)
        return bool(previous and current) and previous.isdisjoint(current)

    def with_next_pause(self, now: datetime, has_missed: bool) -> Self:
        """Halve the time between polls if stories were missed. Otherwise let it grow again."""
        if has_missed and self.looked:
            return replace(self, pause_s=(now - self.looked).total_seconds() / 2)
        pause_s = (self.pause_s or 0.0) * PAUSE_GROWTH
        return replace(self, pause_s=pause_s if 0 < pause_s < MAX_PAUSE.total_seconds() else None)


DISCOVERY_STATES = EntryTable.of_dataclass(DISCOVERY_KIND, DiscoveryState)  # by site


def hash_feed_items(links: Mapping[str, Iterable[Link]]) -> dict[str, tuple[str, ...]]:
    """Return short hashes of each feed's links, by feed URL, as the value for `DiscoveryState.seen`.

    links: by feed URL.
    """
    return {feed: _hash_links(feed_links, MAX_SEEN_ITEMS // len(links)) for feed, feed_links in links.items()}


def hash_link(link: Link) -> str:
    """Return a short hash of the link's canonical URL."""
    return _short_hash(normalise_url(link.url))


def _hash_links(links: Iterable[Link], limit: int) -> tuple[str, ...]:
    return tuple(map(hash_link, islice(links, limit)))


def _short_hash(text: str) -> str:
    return sha256(text.encode("utf-8", "replace")).hexdigest()[:12]
