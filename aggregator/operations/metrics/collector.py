"""Metrics that are read from the index and the archive at each scrape. Every process reports the same values."""

import logging
import shutil
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from threading import Lock

from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric
from prometheus_client.registry import Collector

from aggregator.crawl.schedule.scheduler_state import SchedulerState, load_state
from aggregator.crawl.schedule.timing.lag import Lag
from aggregator.errors import AggregatorError
from aggregator.index.base import MAX_BUCKETS, Index, ValueBucket
from aggregator.index.query.nodes import Everything
from aggregator.operations.health.incident import Incident, load_incidents
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.runs import DONE, INCOMING, QUARANTINE
from aggregator.pipeline.stats.history import CrawlHistory, PipelineTimings, load_histories, load_timings
from aggregator.utils.disks import nearest_existing

log = logging.getLogger(__name__)
CACHE_S = 15.0  # so that two Prometheus servers cost no more than one
MAX_SITES = 1000
PAGE_COUNTERS = {
    "discovered": "Pages found in feeds, sitemaps and listings.",
    "fetched": "Pages fetched.",
    "unchanged": "Pages that had not changed.",
    "new": "New stories.",
    "changed": "Stories whose text had changed.",
    "quarantined": "Pages that caused an error and were quarantined.",
}
REASON_COUNTERS = {  # field of a crawl summary: metric name and help
    "dropped": ("pages_dropped", "Pages that are not stories, by reason."),
    "failed": ("pages_failed", "Pages that could not be fetched, by reason."),
    "discovery_failed": ("sources_failed", "Feeds, sitemaps and listings that could not be read, by reason."),
    "headlines": ("pages_headlines", "Stories of which only the headline could be read, by reason."),
}
ROBOTS_REASONS = ("robots", "robots unreachable")


class IndexCollector(Collector):
    """Collects the metrics of an index and an archive. lags: returns how far each scheduled job is overdue."""

    def __init__(
        self,
        index: Index,
        archive_dir: Path,
        lags: Callable[[Index, datetime], Iterable[Lag]] = lambda *_: (),
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._index = index
        self._archive_dir = archive_dir
        self._lags = lags
        self._clock = clock
        self._lock = Lock()
        self._cache: list[Metric] = []
        self._cached_at = -CACHE_S

    def describe(self) -> Iterable[Metric]:
        """Return no metrics, so that registering the collector does not query the index."""
        return ()

    def collect(self) -> Iterable[Metric]:
        """Return all metrics, which are cached for CACHE_S seconds.

        If the index is unavailable, these are only `index_up` and those of the archive.
        """
        with self._lock:
            if self._clock() - self._cached_at >= CACHE_S:
                self._cache = list(self._read_metrics())
                self._cached_at = self._clock()
            return self._cache

    def _read_metrics(self) -> Iterator[Metric]:
        yield from _archive_metrics(self._archive_dir)
        try:
            metrics = [
                *_crawl_metrics(load_histories(self._index)[:MAX_SITES]),
                *_timing_metrics(load_timings(self._index)),
                *_story_metrics(self._index.top_values(Everything(), "site", MAX_BUCKETS)),
                _incident_metric(load_incidents(self._index)),
                _outage_metric(load_state(self._index)),
                *_schedule_metrics(self._lags(self._index, datetime.now(UTC))),
            ]
        except AggregatorError as error:
            log.warning("could not read metrics from the index: %s", error)
            metrics = []
        yield GaugeMetricFamily("aggregator_index_up", "Whether the index responds.", value=float(bool(metrics)))
        yield from metrics


def _crawl_metrics(histories: Sequence[CrawlHistory]) -> Iterator[Metric]:
    crawls = _counter("crawls", "Finished crawls.", "site")
    last_crawl = _gauge("site_last_crawl_timestamp_seconds", "When the latest crawl of a site ended.", "site")
    refusals = _counter("robots_refusals", "Pages that robots.txt forbids, or whose robots.txt was unreadable.", "site")
    for history in histories:
        crawls.add_metric([history.site], history.crawls)
        last_crawl.add_metric([history.site], history.total.at.timestamp())
        refusals.add_metric([history.site], sum(history.total.failed.get(reason, 0) for reason in ROBOTS_REASONS))
    yield from (crawls, last_crawl, refusals)
    for name, description in PAGE_COUNTERS.items():
        counter = _counter(f"pages_{name}", description, "site")
        for history in histories:
            counter.add_metric([history.site], history.total.counts.get(name, 0))
        yield counter
    for field, (name, description) in REASON_COUNTERS.items():
        counter = _counter(name, description, "site", "reason")
        for history in histories:
            for reason, count in getattr(history.total, field).items():
                counter.add_metric([history.site, reason], count)
        yield counter


def _timing_metrics(timings: PipelineTimings) -> Iterator[Metric]:
    stage_calls = _counter("line_calls", "Pages that reached a pipeline stage.", "stage")
    stage_seconds = _counter("line_seconds", "Time that pages spent in a pipeline stage.", "stage")
    for stage, stats in timings.stages.items():
        stage_calls.add_metric([stage], stats.calls)
        stage_seconds.add_metric([stage], stats.seconds)
    index_calls = _counter("crawl_index_calls", "Index calls by crawls.", "operation")
    index_seconds = _counter("crawl_index_seconds", "Duration of index calls by crawls.", "operation")
    index_failures = _counter("crawl_index_refused", "Index calls by crawls that failed.", "operation")
    for operation, stats in timings.index.items():
        index_calls.add_metric([operation], stats.calls)
        index_seconds.add_metric([operation], stats.seconds)
        index_failures.add_metric([operation], stats.refused)
    yield from (stage_calls, stage_seconds, index_calls, index_seconds, index_failures)


def _story_metrics(sites: Iterable[ValueBucket]) -> Iterator[Metric]:
    stories = _gauge("site_stories", "Stories of a site in the index, without duplicates.", "site")
    newest = _gauge("site_newest_story_timestamp_seconds", "When the newest story of a site was published.", "site")
    for site in sites:
        stories.add_metric([site.value], site.stories)
        if site.last:
            newest.add_metric([site.value], site.last.timestamp())
    yield from (stories, newest)


def _incident_metric(incidents: Iterable[Incident]) -> Metric:
    gauge = _gauge("incidents", "1 for each open incident.", "site", "cause")
    for incident in incidents:
        if incident.is_open:
            gauge.add_metric([incident.site, incident.cause], 1)
    return gauge


def _outage_metric(state: SchedulerState | None) -> Metric:
    has_stopped = bool(state and state.stall and state.stall.is_confirmed)
    return GaugeMetricFamily("aggregator_work_stopped", "Whether scheduled work has stopped.", value=float(has_stopped))


def _schedule_metrics(lags: Iterable[Lag]) -> Iterator[Metric]:
    labels = ("job", "task")  # both name the job, because Prometheus overwrites `job` with its own
    overdue = _gauge("schedule_lag_seconds", "How long a job has been due without running.", *labels)
    failures = _gauge("schedule_failures", "Consecutive failed runs of a job.", *labels)
    for lag in lags:
        overdue.add_metric([lag.job, lag.job], lag.seconds)
        failures.add_metric([lag.job, lag.job], lag.failures)
    yield from (overdue, failures)


def _archive_metrics(folder: Path) -> Iterator[Metric]:
    files = _gauge("archive_files", "Archive files. Those in incoming are not indexed yet.", "part")
    size = _gauge("archive_bytes", "Size of the archive.", "part")
    for part in (INCOMING, DONE, QUARANTINE):
        try:
            sizes = list(_file_sizes(runs.list_files(folder, part)))
        except OSError as error:
            log.warning("could not read metrics from the archive: %s", error)
            continue
        files.add_metric([part], len(sizes))
        size.add_metric([part], sum(sizes))
    yield from (files, size)
    free_bytes = shutil.disk_usage(nearest_existing(folder)).free
    yield GaugeMetricFamily("aggregator_disk_free_bytes", "Free space on the disk of the archive.", value=free_bytes)


def _file_sizes(paths: Iterable[Path]) -> Iterator[int]:
    for path in paths:
        with suppress(FileNotFoundError):  # it has moved since it was listed
            yield path.stat().st_size


def _counter(name: str, description: str, *labels: str) -> CounterMetricFamily:
    return CounterMetricFamily(f"aggregator_{name}", description, labels=labels)


def _gauge(name: str, description: str, *labels: str) -> GaugeMetricFamily:
    return GaugeMetricFamily(f"aggregator_{name}", description, labels=labels)
