"""`aggregator schedule`."""

from collections.abc import Iterable
from datetime import datetime
from typing import Any

from aggregator.cli.arguments.options import ListFormat
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.terminal.formatting import add_row, format_time, make_table, pluralize
from aggregator.cli.terminal.output import print_lines, stdout_console
from aggregator.config import Config
from aggregator.crawl.launch import build_plan, check_fixed_schedules
from aggregator.crawl.schedule.job import Job
from aggregator.crawl.schedule.timing.history import JobHistory, JobRecord
from aggregator.crawl.schedule.timing.lag import Lag
from aggregator.index import Index
from aggregator.utils import jsonlines
from aggregator.utils.days import Clock
from aggregator.utils.store.lease import Lease, active_leases


def show_schedule(output_format: ListFormat = "table") -> None:
    """Show when each job is due and the result of its last run.

    Examples:

        aggregator schedule

        aggregator schedule --format jsonl
    """
    config = Config.load()
    clock = Clock.of(config.timezone)
    with open_project_index(config) as index:
        jobs = build_plan(config).jobs(index, clock.now)
        last_runs = JobHistory(index).all()
        leases = active_leases(index, clock.now)
    rows = [_to_json(job, last_runs.get(job.name), leases.get(job.name)) for job in jobs]
    if output_format == "table":
        _print_table(rows, clock)
    else:
        print_lines(map(jsonlines.dump, rows))
    check_fixed_schedules(config)


def measure_lags(config: Config, index: Index, now: datetime) -> tuple[Lag, ...]:
    """Return how far each job is behind schedule, for the metrics. Raises BadSetting or IndexUnavailable."""
    return build_plan(config).lags(index, now)


def _to_json(job: Job, last_run: JobRecord | None, lease: Lease | None) -> dict[str, Any]:
    return {
        "job": job.name,
        "due": job.due.isoformat(),
        "hot": job.is_hot,
        "held_by": lease.holder.name if lease else None,
        "began": last_run.began.isoformat() if last_run else None,
        "ended": last_run.ended.isoformat() if last_run and last_run.ended else None,
        "by": last_run.by if last_run else None,
        "account": last_run.account if last_run else None,
        "failures": last_run.failures if last_run and not lease else 0,
        "stories_a_day": round(last_run.rhythm.rate, 1) if last_run and last_run.rhythm else None,
    }


def _print_table(rows: Iterable[dict[str, Any]], clock: Clock) -> None:
    table = make_table("job", "due", "last run", "process", "result")
    for row in rows:
        is_due = datetime.fromisoformat(row["due"]) <= clock.now
        due = "now" if is_due else _format_local_time(row["due"], clock)
        process = f"running: {row['held_by']}" if row["held_by"] else row["by"]
        failures = f"failed {pluralize(row['failures'], 'time')}" if row["failures"] else ""
        result = "; ".join(filter(None, (failures, row["account"])))
        add_row(table, row["job"], due, _format_local_time(row["began"], clock), process or "", result)
    stdout_console().print(table)


def _format_local_time(iso_time: str | None, clock: Clock) -> str:
    return format_time(datetime.fromisoformat(iso_time), clock, "%Y-%m-%d %H:%M:%S") if iso_time else ""
