"""Lets the backfills of a run share the slots for the sites that are worked on at once."""

from aggregator.operations.backfill_report import BackfillReport
from aggregator.pipeline.run import Run
from aggregator.spiders.backfill.turn_taker import TurnTaker


class SiteSlot:
    """One site's hold on a slot, as an asynchronous context manager. Its report shows whether it runs or waits."""

    def __init__(self, run: Run, turns: TurnTaker, report: BackfillReport) -> None:
        self._run = run
        self._turns = turns
        self._report = report
        self._turns_before = 0

    async def __aenter__(self) -> None:
        await self._acquire()

    async def __aexit__(self, *error: object) -> None:
        self._release()

    async def share(self) -> None:
        """Go behind the waiting sites, if this one has had a whole turn. Call this while no list is in memory."""
        reports = (counts.backfill for counts in self._run.site_counts.values())
        if self._turns.ended > self._turns_before and any(report and report.is_waiting for report in reports):
            await self._turns.end_turn()
            self._release()
            await self._acquire()

    async def _acquire(self) -> None:
        self._report.is_waiting = True
        try:
            await self._run.turns.slots.acquire()
        finally:
            self._report.is_waiting = False
        self._report.is_running = True
        self._turns_before = self._turns.ended

    def _release(self) -> None:
        if self._report.is_running:  # it is not if the crawl was stopped during a wait
            self._report.is_running = False
            self._run.turns.slots.release()
