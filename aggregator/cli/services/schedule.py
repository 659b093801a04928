"""`aggregator schedule`, and how far each job is behind."""

from collections.abc import Mapping
from datetime import datetime
from typing import TYPE_CHECKING, Any

from aggregator.cli.arguments.opened import opened
from aggregator.cli.arguments.options import Lines
from aggregator.cli.terminal.output import console, data
from aggregator.config import Config
from aggregator.index import Index
from aggregator.operations.metrics.lag import Lag
from aggregator.text import jsonlines
from aggregator.text.days import Clock

if TYPE_CHECKING:
    from aggregator.index.leases.lease import Lease
    from aggregator.schedule.job import Job
    from aggregator.schedule.timing.history import JobRecord


def schedule(
    form: Lines = "table",
) -> None:
    """Show what is due when, who is at it, and what came of it the last time: the next one first.

    Examples:

        aggregator schedule

        aggregator schedule --format jsonl
    """
    from aggregator.index.leases.lease import held
    from aggregator.pipeline.crawl import plan
    from aggregator.schedule.timing.history import JobHistory

    config = Config.load()
    clock = Clock.of(config.timezone)
    now = clock.now
    with opened(config) as index:
        jobs = plan(config).jobs(index, now)
        pasts, leases = JobHistory(index).all(), held(index, now)
    rows = [_row(job, pasts.get(job.name), leases) for job in jobs]
    if form != "table":
        data(f"{jsonlines.dump(row)}\n" for row in rows)
    else:
        _print(rows, clock)


def _row(job: "Job", past: "JobRecord | None", leases: "Mapping[str, Lease]") -> dict[str, Any]:
    lease = leases.get(job.name)
    return {
        "job": job.name,
        "due": job.due.isoformat(),
        "hot": job.is_hot,
        "held_by": lease.holder.name if lease else None,
        "began": past.began.isoformat() if past else None,
        "ended": past.ended.isoformat() if past and past.ended else None,
        "by": past.by if past else None,
        "account": past.account if past else None,
        "failures": past.failures if past and not lease else 0,
        "stories_a_day": round(past.rhythm.rate, 1) if past and past.rhythm else None,
    }


def _print(rows: list[dict[str, Any]], clock: Clock) -> None:
    from rich.table import Table
    from rich.text import Text

    from aggregator.text.printable import sanitize

    table = Table(box=None, padding=(0, 2, 0, 0))
    for column in ("job", "due", "last", "by", "account"):
        table.add_column(column, overflow="fold")
    for row in rows:
        due, began = (_moment(row[name], clock) for name in ("due", "began"))
        state = "now" if datetime.fromisoformat(row["due"]) <= clock.now else due
        by = f"at it: {row['held_by']}" if row["held_by"] else row["by"] or ""
        failed = f"failed {row['failures']} time{'s' if row['failures'] > 1 else ''}" if row["failures"] else ""
        account = "; ".join(filter(None, (failed, row["account"])))
        cells = (row["job"], state, began, sanitize(by), sanitize(account))
        table.add_row(*(Text(cell) for cell in cells))
    console().print(table)


def _moment(text: str | None, clock: Clock) -> str:
    return f"{datetime.fromisoformat(text).astimezone(clock.zone):%Y-%m-%d %H:%M:%S}" if text else ""


def lags(config: Config, index: Index, now: datetime) -> tuple[Lag, ...]:
    """How far each job is behind. Raises BadSetting, IndexUnavailable."""
    from aggregator.pipeline.crawl import plan  # reads all sites, which only a monitor needs

    return plan(config).lags(index, now)
