"""When the feeds, sitemaps and listings of each site could be read, for the packages below the spiders."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial

from aggregator.serialization import from_dict
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

DISCOVERY_KIND = "sources"  # of the entries in the key-value store in which crawls keep their `DiscoveryState`


@dataclass(frozen=True, slots=True)
class PollHistory:
    """A part of a site's `DiscoveryState`, which explains the fields."""

    looked: datetime | None = None
    worked: datetime | None = None
    all_worked: datetime | None = None
    failing_since: datetime | None = None
    gaps: Mapping[str, datetime] = field(default_factory=dict)
    unfilled_gap: tuple[datetime, datetime] | None = None
    earlier_gaps: tuple[tuple[datetime, datetime], ...] = ()

    def has_gap(self, start: datetime, end: datetime) -> bool:
        """Return whether a feed has dropped stories unread that may be from this period."""
        gaps = [*self.earlier_gaps, *((since, self.looked or since) for since in self.gaps.values())]
        if self.unfilled_gap:
            gaps.append(self.unfilled_gap)
        return any(gap_start < end and start < gap_end for gap_start, gap_end in gaps)


_POLL_HISTORIES = EntryTable[PollHistory].read_only(DISCOVERY_KIND, partial(from_dict, PollHistory))  # by site


def list_polled_sites(store: KeyValueStore) -> list[str]:
    """Return the sorted names of the sites that were ever polled. Raises IndexUnavailable."""
    return _POLL_HISTORIES.list_keys(store)


def load_poll_histories(store: KeyValueStore, among: Iterable[str] | None = None) -> dict[str, PollHistory]:
    """Return the history of each site that was polled, or only of those in *among*. Raises IndexUnavailable."""
    return _POLL_HISTORIES.read(store, among)
