"""The turns of the sites that this process crawls. Only one process at a time crawls a site, and stores the result."""

import logging
import time
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from aggregator.errors import AggregatorError, IndexUnavailable
from aggregator.index.base import Index
from aggregator.index.leases.keeper import Keeper
from aggregator.index.leases.lease import Held, LeaseLost, Leases
from aggregator.index.queries.nodes import Exact
from aggregator.operations.tally import Tally
from aggregator.schedule import queue
from aggregator.schedule.job import crawl_of
from aggregator.schedule.timing.past import Pasts
from aggregator.schedule.timing.rhythm import HOUR, WINDOW, Rhythm, learnt
from aggregator.schedule.work import account

log = logging.getLogger(__name__)
GROUP_S = 60.0  # least time after which the stories of a long crawl are grouped again, when one of its sites has ended


class Turns:
    """Takes the lease for each crawl, renews it, and stores the result.

    lost: is called in another thread when a lease is lost; the crawls must then stop. due: when the sites were found to
    be due. A site that another process has crawled since then is skipped. None if the sites are crawled in any case.
    """

    def __init__(self, index: Index, lost: Callable[[LeaseLost], None], due: datetime | None = None) -> None:
        self._index = index
        self._due = due
        self._pasts = Pasts(index)
        self._keeper = Keeper(Leases(index), lost)
        self._ended: dict[str, tuple[datetime, datetime, int]] = {}  # site: end, first crawl, token; its rhythm is due
        self._grouped_s = time.monotonic()

    def begin(self, site: str) -> None:
        """Start the turn of a site. Raises Held, IndexUnavailable."""
        job = crawl_of(site)
        try:
            lease = self._keeper.take(job)
        finally:
            queue.taken(self._index, job)  # only after the lease is taken; in between, the job would be queued again
        past = self._pasts.of(job)
        if self._due and past and past.began > self._due:
            self._keeper.release(job)
            raise Held(f"{job}: done by {past.by} since {past.began:%Y-%m-%d %H:%M:%S} UTC")
        self._pasts.begin(job, lease.since, lease.holder.name, lease.token)

    def end(self, site: str, tally: Tally, *, is_whole: bool) -> None:
        """End the turn of a site. Its rhythm is learnt by `learn`.

        is_whole: the crawl was not cut off; a site whose crawl was is due again soon.
        """
        job = crawl_of(site)
        lease = self._keeper.held(job)
        if lease is None:
            return
        try:
            if is_whole:
                now = datetime.now(UTC)
                past = self._pasts.of(job)
                known = past.rhythm if past and past.rhythm else Rhythm()
                rhythm = replace(known, longest_s=tally.pause_s)
                self._pasts.end(
                    job, now, lease.token, account.crawl(tally.to_dict()), failed=tally.is_failed, rhythm=rhythm
                )
                self._ended[site] = now, past.since if past else now, lease.token
        except IndexUnavailable as error:
            log.warning("what came of a crawl could not be noted: %s site=%s", error, site)
        finally:
            self._keeper.release(job)
        if time.monotonic() - self._grouped_s > GROUP_S:
            self._group()

    def _group(self) -> None:
        self._grouped_s = time.monotonic()
        try:
            self._index.group()
        except AggregatorError as error:
            log.warning("the stories are stored, and are grouped when the crawl ends: %s", error)

    def learn(self) -> None:
        """Store when the sites publish whose turns have ended since the last call.

        This searches the index. So it is done when the readers have ended, and their memory is free.
        """
        ended, self._ended = self._ended, {}
        if not ended:
            return
        try:
            self._index.refresh()
            for site, (now, since, token) in ended.items():
                self._pasts.learn(crawl_of(site), token, rhythm_of(self._index, site, now, since))
        except AggregatorError as error:
            log.warning("when sites publish is learnt with their next crawls: %s", error)

    def close(self) -> None:
        """Release all leases."""
        self._keeper.close()


def rhythm_of(index: Index, site: str, now: datetime, since: datetime) -> Rhythm:
    """When a site publishes, by the stories that search finds. since: when it was first crawled."""
    start = (now - WINDOW).replace(minute=0, second=0, microsecond=0)
    hours = WINDOW // HOUR + 1
    counts = index.timeline(Exact("site", site), [start + timedelta(hours=number) for number in range(hours + 1)])
    return learnt(counts, start, now, since)
