"""Lets the backfills of a run share the slots for the sites that are worked on at once."""

from asyncio import Semaphore
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from aggregator.operations.backfill_report import BackfillReport


@asynccontextmanager
async def hold_slot(slots: Semaphore, report: BackfillReport) -> AsyncIterator[None]:
    """Wait for a slot and hold it. The site's report shows meanwhile whether it waits or runs."""
    report.is_waiting = True
    try:
        async with slots:
            report.is_waiting = False
            report.is_running = True
            yield
    finally:
        report.is_waiting = report.is_running = False
