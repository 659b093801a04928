"""Keeps the pauses of sites from one crawl to the next, with few requests to the index."""

from collections.abc import Sequence

from aggregator.fetch.host_pauses import restore_pauses, save_pauses
from aggregator.index import Index
from aggregator.pipeline.batch import Batch
lazy from aggregator.fetch.throttle import HostThrottles

START_WAIT_S = 0.1  # sites that start within this time share one read


class SiteDetails:
    """Reads and stores the pauses that the hosts of each crawled site have asked for."""

    def __init__(self, index: Index) -> None:
        self._index = index
        self._throttles: dict[str, HostThrottles] = {}  # by site
        self._restore_in_batch = Batch(self._restore_all_pauses, wait_s=START_WAIT_S)

    async def restore_pauses(self, site: str, throttles: HostThrottles) -> None:
        """Give a site's throttles the pauses that earlier crawls have stored."""
        self._throttles[site] = throttles
        await self._restore_in_batch(throttles)

    def is_out_of_time(self, site: str) -> bool:
        """Return whether a long Crawl-delay allows the crawl of a site no further request to one of its hosts."""
        throttles = self._throttles.get(site)
        return throttles is not None and throttles.is_out_of_time

    def save_pauses(self, site: str) -> None:
        """Store the pauses of a site whose crawl has ended."""
        if throttles := self._throttles.pop(site, None):
            save_pauses(self._index, throttles, site)

    def _restore_all_pauses(self, throttles: Sequence[HostThrottles]) -> list[None]:
        restore_pauses(self._index, *throttles)
        return [None] * len(throttles)  # `Batch` needs a result for each item
