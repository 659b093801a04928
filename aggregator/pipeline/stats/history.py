"""The crawl history of each site, and the time spent in each pipeline stage.

Each crawl adds to both when it ends. They are kept in the key-value store of the index.
"""

import logging
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from pathlib import Path
from threading import Lock
from typing import Self

from aggregator.errors import IndexUnavailable
from aggregator.index.base import Index
from aggregator.pipeline.archive import quarantine, runs
from aggregator.pipeline.stats.counts import REASONS, CrawlCounts
from aggregator.pipeline.stats.site_status import SiteState, SiteStatus, site_state
from aggregator.utils.store.table import EntryTable

log = logging.getLogger(__name__)
RECENT_CRAWLS = 12  # crawls of a site that are stored individually
MAX_REASONS = 40  # distinct reasons for one site and field; further ones are counted as OTHER
OTHER = "other"

Counts = Mapping[str, int]


@dataclass(frozen=True, slots=True)
class CrawlSummary:
    """The stored form of `CrawlCounts`, without zeros. at: when the crawl ended."""

    at: datetime
    counts: Counts = field(default_factory=dict)
    dropped: Counts = field(default_factory=dict)
    failed: Counts = field(default_factory=dict)
    discovery_failed: Counts = field(default_factory=dict)
    headlines: Counts = field(default_factory=dict)

    @classmethod
    def from_counts(cls, counts: CrawlCounts, at: datetime) -> Self:
        nonzero = {key: number for key, number in counts.get_numbers().items() if number}
        reasons = {name: _limit_reasons(getattr(counts, name)) for name in REASONS}
        return cls(at, nonzero, **reasons)

    @property
    def has_made_requests(self) -> bool:
        """Whether the crawl shows anything about its site. One that was stopped at once doesn't."""
        return bool(self.counts.get("fetched") or self.counts.get("sources") or self.failed or self.discovery_failed)


@dataclass(frozen=True, slots=True)
class CrawlHistory:
    """All crawls of a site.

    crawls: their number. total: their sums, with the time of the last one. recent: the latest ones, oldest first.
    standing: the status of the site. since: the first of the consecutive crawls with that status.
    reason: the main reason for the status. is_in_quarantine: see `SiteState`.
    """

    site: str
    crawls: int
    total: CrawlSummary
    recent: tuple[CrawlSummary, ...]
    standing: SiteStatus | None = None
    since: datetime | None = None
    reason: str = ""
    is_in_quarantine: bool = False

    @property
    def state(self) -> SiteState | None:
        """The state after the latest crawl."""
        if self.standing is None:
            return None
        has_sources = any("sources" in crawl.counts for crawl in self.recent[-1:])
        is_in_quarantine = self.is_in_quarantine or self.standing == "quarantined"  # 0.9.0 stored only the status
        return SiteState(self.standing, self.reason, has_sources, is_in_quarantine)

    def including(self, crawl: CrawlSummary, status: SiteStatus | None = None) -> Self:
        """Return a copy of the history with one more crawl added.

        status: the site's new status. None keeps the previous one.
        """

        def add(name: str) -> Counter[str]:
            return Counter(getattr(self.total, name)) + Counter(getattr(crawl, name))

        total = CrawlSummary(crawl.at, dict(add("counts")), **{name: _limit_reasons(add(name)) for name in REASONS})
        history = replace(self, crawls=self.crawls + 1, total=total, recent=(*self.recent, crawl)[-RECENT_CRAWLS:])
        if status in (None, self.standing):
            return history
        return replace(history, standing=status, since=crawl.at)


@dataclass(frozen=True, slots=True)
class CallStats:
    """The number of calls of one kind, their total duration, and how many of them failed (`refused`)."""

    calls: int = 0
    seconds: float = 0.0
    refused: int = 0

    def plus(self, other: CallStats) -> CallStats:
        return CallStats(self.calls + other.calls, self.seconds + other.seconds, self.refused + other.refused)


@dataclass(frozen=True, slots=True)
class PipelineTimings:
    """The time that crawls spent in each pipeline stage and in each operation of the index."""

    stages: Mapping[str, CallStats] = field(default_factory=dict)
    index: Mapping[str, CallStats] = field(default_factory=dict)

    def plus(self, other: PipelineTimings) -> PipelineTimings:
        return PipelineTimings(_add_stats(self.stages, other.stages), _add_stats(self.index, other.index))


CRAWL_HISTORIES = EntryTable.of_dataclass("account", CrawlHistory)  # by site
TIMINGS, TIMINGS_KEY = EntryTable.of_dataclass("line", PipelineTimings), "all"


class TimingRecorder:
    """Collects the timings of a running crawl. Thread-safe."""

    def __init__(self) -> None:
        self._lock = Lock()
        self._stages: dict[str, CallStats] = defaultdict(CallStats)
        self._index: dict[str, CallStats] = defaultdict(CallStats)

    def record_stage(self, name: str, seconds: float) -> None:
        """Count a page that passed a stage or was dropped in it."""
        with self._lock:
            self._stages[name] = self._stages[name].plus(CallStats(1, seconds))

    def record_index_call(self, operation: str, seconds: float, failed: bool) -> None:
        with self._lock:
            self._index[operation] = self._index[operation].plus(CallStats(1, seconds, int(failed)))

    def timings(self) -> PipelineTimings:
        """Return a copy of all timings recorded so far."""
        with self._lock:
            return PipelineTimings(dict(self._stages), dict(self._index))


def load_histories(index: Index, among: Iterable[str] | None = None) -> tuple[CrawlHistory, ...]:
    """Return the crawl histories of all sites, or only of those in *among*, sorted by site. Raises IndexUnavailable."""
    return tuple(CRAWL_HISTORIES.read(index, among).values())


def load_timings(index: Index) -> PipelineTimings:
    """Return the pipeline timings of all crawls together. Raises IndexUnavailable."""
    return TIMINGS.get(index, TIMINGS_KEY) or PipelineTimings()


def record_run(index: Index, counts_by_site: Mapping[str, CrawlCounts], timings: PipelineTimings, at: datetime) -> None:
    """Store the counts and timings of a run. If the index is unavailable, that is only logged."""
    try:
        for site, counts in counts_by_site.items():
            if counts != CrawlCounts() and not counts.skip_reason and not counts.was_paused:
                record_crawl(index, site, counts, at)
        record_timings(index, timings)
    except IndexUnavailable as error:
        log.warning("could not store the statistics of this crawl: %s", error)


def record_crawl(index: Index, site: str, counts: CrawlCounts, at: datetime) -> None:
    """Add a crawl to the history of its site. Raises IndexUnavailable."""
    crawl = CrawlSummary.from_counts(counts, at)

    def add_crawl(history: CrawlHistory) -> CrawlHistory:
        if state := site_state(counts, history.state):
            history = replace(history, reason=state.reason, is_in_quarantine=state.is_in_quarantine)
            return history.including(crawl, state.status)
        return history.including(crawl)

    CRAWL_HISTORIES.update(index, site, add_crawl, CrawlHistory(site, 0, CrawlSummary(at), ()))


def record_replay(index: Index, counts_by_site: Mapping[str, CrawlCounts], at: datetime) -> None:
    """End the status "quarantined" of each site whose pages have now passed the pipelines. A failure is only logged."""
    try:
        for site, counts in counts_by_site.items():
            if counts.has_passed_pipelines:
                _end_quarantine(index, site, at)
    except IndexUnavailable as error:
        log.warning("could not update the status of the sites after a replay: %s", error)


def end_empty_quarantines(index: Index, archive_dir: Path, at: datetime, sites: Collection[str] | None = None) -> None:
    """End the status "quarantined" of each site that has no page in quarantine any more. Raises IndexUnavailable.

    sites: the sites to look at, or None for all.
    """
    states = {history.site: history.state for history in load_histories(index)}
    candidates = {site for site, state in states.items() if state and state.is_in_quarantine}
    if sites is not None:
        candidates.intersection_update(sites)
    if not candidates:
        return
    if runs.unlocked_files(archive_dir, runs.QUARANTINE) != runs.list_files(archive_dir, runs.QUARANTINE):
        return  # a crawl or a replay is using a file, whose pages are not listed meanwhile
    try:
        for quarantined in quarantine.list_pages(archive_dir):
            if not quarantined.page.is_backfill:  # such a page gives no site a status
                candidates.discard(quarantined.page.site)
            if not candidates:
                return
    except OSError as error:
        log.warning("could not read the quarantine: %s", error)
        return
    for site in candidates:
        _end_quarantine(index, site, at)


def _end_quarantine(index: Index, site: str, at: datetime) -> None:
    def end(history: CrawlHistory) -> CrawlHistory | None:
        if history.state is None or not history.state.is_in_quarantine:
            return None
        if history.standing == "quarantined":
            history = replace(history, standing="works", since=at, reason="")
        return replace(history, is_in_quarantine=False)

    CRAWL_HISTORIES.update(index, site, end)


def record_timings(index: Index, timings: PipelineTimings) -> None:
    """Add to the stored timings. Raises IndexUnavailable."""
    TIMINGS.update(index, TIMINGS_KEY, lambda stored: stored.plus(timings), PipelineTimings())


def _add_stats(left: Mapping[str, CallStats], right: Mapping[str, CallStats]) -> dict[str, CallStats]:
    zero = CallStats()
    return {name: left.get(name, zero).plus(right.get(name, zero)) for name in sorted(left.keys() | right.keys())}


def _limit_reasons(reasons: Counts) -> Counts:
    """Bound the number of distinct reasons, which become metric labels. All unexpected errors count as "error"."""
    limited: Counter[str] = Counter()
    for reason, count in sorted(reasons.items()):
        name = "error" if reason.startswith("error ") else reason
        if name not in limited and len(limited) >= MAX_REASONS:
            name = OTHER
        limited[name] += count
    return dict(limited)
