"""`aggregator watch check` and `aggregator watch test`."""

from datetime import UTC, datetime
from typing import Annotated

import typer

from aggregator.cli import exit_status
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.terminal.output import print_lines, print_message, sanitize_lines
from aggregator.cli.watches.add import WatchName
from aggregator.config import Config
from aggregator.operations.jobs.tag_finisher import TagFinisher
from aggregator.watch import checks, store


def check_command(
    names: Annotated[
        list[str] | None, typer.Argument(metavar="[NAME]...", help="Watch names. Default: all watches.")
    ] = None,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Print the messages instead of sending them.")] = False,
) -> None:
    """Check the watches for new stories, and send all pending alerts.

    Exits with status 3 if a channel was suspended after repeated failures, if a watch is invalid, or if a report still
    waits for the tags of its people.

    Examples:

        aggregator watch check

        aggregator watch check harbour --dry-run
    """
    config, now = Config.load(), datetime.now(UTC)
    with open_project_index(config) as index:
        if dry_run:
            for message in checks.preview(index, config, now, names or ()):
                print_lines([f"Subject: {sanitize_lines(message.subject)}", "", sanitize_lines(message.text)])
            for fault in checks.list_roster_faults(index, config, now, names or ()):
                print_message(fault)
            return
        report = checks.check_watches(index, config, now, names or (), TagFinisher(index, config))
    print_message(
        f"watches: {report.watches}; new events: {report.told}; delivered: {report.delivered}; failed: "
        f"{report.failed}; in quiet hours: {report.waiting}; handled by another process: {report.busy}"
    )
    for line in (*report.faults, *report.later):
        print_message(line)
    for description in report.parked:
        print_suspended_channel(description)
    if report.parked or report.faults:
        raise typer.Exit(exit_status.NEEDS_ATTENTION)


def send_test_message(name: WatchName) -> None:
    """Send a test message to every channel of a watch.

    Exits with status 3 if a delivery fails.

    Examples:

        aggregator watch test harbour
    """
    config, now = Config.load(), datetime.now(UTC)
    with open_project_index(config) as index:
        results = list(checks.send_test(index, config, store.get_watch(index, name), now))
    for channel, error in results:
        print_message(f"not sent to {channel.display_name}: {error}" if error else f"sent to {channel.display_name}")
    if any(error for _, error in results):
        raise typer.Exit(exit_status.NEEDS_ATTENTION)


def print_suspended_channel(description: str) -> None:
    """Report a channel that is no longer retried, and how to resume it."""
    print_message(f"suspended: {description}; fix the channel, then run `aggregator watch resume NAME`")
