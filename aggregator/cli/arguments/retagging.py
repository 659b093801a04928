"""Runs the job "retag" as a part of another command."""

from datetime import UTC, datetime
from functools import partial

from aggregator.cli.terminal.output import print_message
from aggregator.config import Config
from aggregator.crawl.schedule.people_changes import RETAG
from aggregator.index import Index
from aggregator.operations.jobs.maintenance import run_job
from aggregator.operations.jobs.retag import MORE_WAITING, retag_job
from aggregator.utils.store.lease import LeaseHeld

FOREGROUND_LIMIT_S = 15.0


def retag_now(index: Index, config: Config) -> None:
    """Tag the stored stories that wait for it, for a limited time, and tell the user."""
    try:
        result = run_job(RETAG, index, config, partial(datetime.now, UTC), jobs={RETAG: retag_job(FOREGROUND_LIMIT_S)})
    except LeaseHeld:
        print_message("another process is updating the tags of the stored stories")
        return
    if result.is_failed:
        print_message(f"could not update the tags of the stored stories: {result.summary}")
    elif result.summary.endswith(MORE_WAITING):
        print_message(f"{result.summary}; `aggregator run`, `aggregator serve` or `aggregator job retag` continues")
    else:
        print_message(result.summary)
