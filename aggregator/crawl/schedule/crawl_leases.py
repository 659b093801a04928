"""Holds a lease for each site that this process crawls, so that no other process crawls it, and records the result."""

import logging
import time
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from typing import NamedTuple

from aggregator.crawl.schedule import queue
from aggregator.crawl.schedule.job import crawl_job_name
from aggregator.crawl.schedule.job_summary import summarise_crawl
from aggregator.crawl.schedule.timing.history import JobHistory, JobRecord
from aggregator.crawl.schedule.timing.rhythm import HOUR, WINDOW, Rhythm, estimate_rhythm
from aggregator.errors import AggregatorError, IndexUnavailable
from aggregator.fetch.reason_groups import OFFLINE_FAILURES
from aggregator.index.base import Index
from aggregator.index.query.nodes import Exact, all_of
from aggregator.index.query.visibility import NOT_HISTORY
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.utils.store.keeper import LeaseKeeper
from aggregator.utils.store.lease import LeaseHeld, LeaseLost, LeaseManager

log = logging.getLogger(__name__)
GROUP_S = 60.0  # during a long crawl, new stories are clustered when a site finishes, at most this often


class _FinishedCrawl(NamedTuple):
    """What `update_rhythms` needs to know: when a crawl ended, when its site was first crawled, and its lease token."""

    end: datetime
    first_crawl: datetime
    token: int


class CrawlLeases:
    """Takes and renews the lease for each site of a crawl.

    on_lost: is called in another thread when a lease is lost. The crawl must then stop.
    due_at: when the sites were found to be due. A site that has been crawled since is skipped. With None, none is.
    """

    def __init__(self, index: Index, on_lost: Callable[[LeaseLost], None], due_at: datetime | None = None) -> None:
        self._index = index
        self._due_at = due_at
        self._history = JobHistory(index)
        self._keeper = LeaseKeeper(LeaseManager(index), on_lost)
        # The record of each started job. It needn't be read again, because only the holder of the lease changes it.
        self._started: dict[str, JobRecord | None] = {}
        self._awaiting_rhythm: dict[str, _FinishedCrawl] = {}  # by site
        self._last_clustered_s = time.monotonic()

    def start_site(self, site: str) -> None:
        """Take the lease for a site, and record that its crawl has started.

        Raises LeaseHeld if another process is crawling the site, or has crawled it since it was found to be due.
        Raises IndexUnavailable.
        """
        job = crawl_job_name(site)
        try:
            lease = self._keeper.acquire(job)
        finally:
            queue.mark_dequeued(self._index, job)  # after taking the lease, or the job would be queued again
        if record := self._find_run_since_due(job, lease.since):
            self._keeper.release(job)
            raise LeaseHeld(f"{job}: already run by {record.by} at {record.began:%Y-%m-%d %H:%M:%S} UTC")
        self._started[job] = self._history.record_start(job, lease.since, lease.holder.name, lease.token)

    def hold_site(self, site: str) -> None:
        """Take the lease for a site without recording a crawl. Raises LeaseHeld, IndexUnavailable."""
        self._keeper.acquire(crawl_job_name(site))

    def release_site(self, site: str) -> None:
        """Release the lease that `hold_site` has taken."""
        self._keeper.release(crawl_job_name(site))

    def finish_site(self, site: str, counts: CrawlCounts, *, is_complete: bool) -> None:
        """Record the result and release the lease. A site whose crawl is not complete is due again soon."""
        job = crawl_job_name(site)
        lease = self._keeper.held(job)
        if lease is None:
            return
        try:
            if is_complete:
                self._record_result(site, counts, lease.token)
            elif counts.fetched > counts.pending:  # at least one page was processed
                summary = f"stopped after {summarise_crawl(counts.to_dict())}"
                self._history.record_progress(job, datetime.now(UTC), lease.token, summary)
        except IndexUnavailable as error:
            log.warning("could not record the result of a crawl: %s site=%s", error, site)
        finally:
            self._keeper.release(job)
        if time.monotonic() - self._last_clustered_s > GROUP_S:
            self._cluster_new_stories()

    def record_error(self, site: str, error: str) -> None:
        """Record why the crawl of a site could not start, so that it is retried after PACE_MIN."""
        job = crawl_job_name(site)
        try:
            if job not in self._started:
                self.start_site(site)
            if record := self._started[job]:
                self._history.record_error(job, record.token, error)
        except (LeaseHeld, IndexUnavailable) as obstacle:
            log.warning("could not record the failure of a crawl: %s site=%s", obstacle, site)
        finally:
            self._keeper.release(job)

    def update_rhythms(self) -> None:
        """Estimate when each finished site publishes, and store that in the record of its job.

        This searches the index. So call it after `Index.refresh`, when the workers have exited and freed their memory.
        """
        crawls, self._awaiting_rhythm = self._awaiting_rhythm, {}
        if not crawls:
            return
        try:
            for site, crawl in crawls.items():
                rhythm = measure_rhythm(self._index, site, crawl.end, crawl.first_crawl)
                self._history.record_rhythm(crawl_job_name(site), crawl.token, rhythm)
        except AggregatorError as error:
            log.warning("could not update the crawl intervals; the next crawl will: %s", error)

    def close(self) -> None:
        """Release all leases."""
        self._keeper.close()

    def _find_run_since_due(self, job: str, now: datetime) -> JobRecord | None:
        """Return the job's record if a run has begun since this process found the job to be due."""
        if self._due_at is None:
            return None
        record = self._history.get(job)
        if record and record.began > self._due_at and not record.is_in_future(now):
            return record
        return None

    def _record_result(self, site: str, counts: CrawlCounts, token: int) -> None:
        """Record the end of a complete crawl, and note its site for `update_rhythms`."""
        job = crawl_job_name(site)
        now = datetime.now(UTC)
        record = self._started.get(job) or self._history.get(job)
        rhythm = record.rhythm if record and record.rhythm else Rhythm()
        self._history.record_end(
            job,
            now,
            token,
            summarise_crawl(counts.to_dict()),
            failed=counts.is_failed,
            rhythm=replace(rhythm, longest_s=counts.pause_s),
            was_unreachable=_was_unreachable(counts),
            was_paused=counts.was_paused,
        )
        first_crawl = record.since if record else now
        self._awaiting_rhythm[site] = _FinishedCrawl(now, first_crawl, token)

    def _cluster_new_stories(self) -> None:
        self._last_clustered_s = time.monotonic()
        try:
            self._index.cluster_pending()
        except AggregatorError as error:
            log.warning("could not cluster the new stories; retrying when the crawl ends: %s", error)


def measure_rhythm(index: Index, site: str, now: datetime, first_crawl: datetime) -> Rhythm:
    """Estimate when a site publishes from its stories in the index, without history."""
    start = (now - WINDOW).replace(minute=0, second=0, microsecond=0)
    hour_count = WINDOW // HOUR + 1  # the current hour is included
    boundaries = [start + offset * HOUR for offset in range(hour_count + 1)]
    stories_by_hour = index.timeline(all_of(Exact("site", site), NOT_HISTORY), boundaries)
    return estimate_rhythm(stories_by_hour, start, now, first_crawl)


def _was_unreachable(counts: CrawlCounts) -> bool:
    """Return whether a crawl has failed only in ways that it would if this machine were offline."""
    if not counts.is_failed:
        return False
    reasons = set(counts.discovery_failed or counts.failed)
    return reasons.issubset(OFFLINE_FAILURES)
