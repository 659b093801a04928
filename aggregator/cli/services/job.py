"""`aggregator job`."""

import sys
from contextlib import nullcontext
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Annotated

import typer
from rich.console import Console

from aggregator.cli.arguments.opened import opened
from aggregator.cli.terminal import log
from aggregator.cli.terminal.output import data, note
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.schedule import queue

if TYPE_CHECKING:
    from aggregator.index import Index
    from aggregator.schedule.timing.plan import Plan

FAILED = 3  # exit status: at least one job failed


def job(
    names: Annotated[
        list[str] | None, typer.Argument(metavar="[NAME]...", help="Of JOBS; with --due all of them if none is given.")
    ] = None,
    due: Annotated[bool, typer.Option("--due", help="Only what is due now, by the schedule.")] = False,
) -> None:
    """Do jobs beside crawls now: digest, alerts, newcomers and the others of JOBS.

    If another process does a job already, a note says so. That is no failure. Exit status 3 if a job failed. Without a
    terminal, as under cron, `--due` without names prints only the jobs that failed.

    Examples:

        aggregator job digest

        aggregator job --due
    """
    from aggregator.schedule.timing.plan import Plan
    from aggregator.schedule.work.maintenance import MAINTENANCE_JOBS

    config = Config.load()
    is_told = bool(names) or sys.stderr.isatty()  # cron would send each line as a mail
    names = names or [name for name, every in config.jobs.items() if every and due]
    unknown = [name for name in names if name not in MAINTENANCE_JOBS]
    if unknown or not (names or due):
        told = f"job {unknown[0]!r} is not known" if unknown else "no job is named; give one, or --due"
        raise BadInput(f"{told}; there are {', '.join(MAINTENANCE_JOBS)}")
    console = Console(stderr=True)
    log.start(console, config.log_level)
    with log.held(console) if due else nullcontext(), opened(config) as index:
        plan = Plan(config, {}) if due else None
        well = [_did(name, index, config, plan, is_named=len(names) > 1, is_told=is_told) for name in names]
        if not all(well):
            raise typer.Exit(FAILED)


def _did(name: str, index: "Index", config: Config, plan: "Plan | None", *, is_named: bool, is_told: bool) -> bool:
    """Do a job. Returns whether it was done, or is being done by another process.

    plan: if given, the job is done only if it is due by this plan. is_told: print the result even if all is well.
    """
    from aggregator.index.leases.lease import Held
    from aggregator.schedule.work.maintenance import run_job

    def is_due(now: datetime) -> bool:
        return plan is None or any(one.name == name and one.due <= now for one in plan.jobs(index, now))

    if not is_due(datetime.now(UTC)):
        queue.mark_dequeued(index, name)
        if is_told:
            note(f"{name} is not due")
        return True
    try:
        told = run_job(name, index, config, lambda: datetime.now(UTC), is_due)
    except Held as other:
        if is_told:
            note(f"{other}; it is left alone")
        return True
    if is_told or told.is_failed:
        data([f"{name}: {told.summary}\n" if is_named else f"{told.summary}\n"])
    return not told.is_failed
