"""Ends `aggregator replay` and `aggregator quarantine replay` if they have left something undone."""

import typer

from aggregator.cli import exit_status
from aggregator.cli.terminal.output import print_message
from aggregator.pipeline.reprocess.unfinished import ReplayGaps
from aggregator.utils.counts import pluralize


def exit_if_incomplete(gaps: ReplayGaps) -> None:
    """Say what a replay has left undone, and exit with status 3. Do nothing if it is complete."""
    if not gaps and not gaps.damaged_files:
        return
    problem = "the replay is incomplete"
    if gaps.failed_pages:
        pages = pluralize(gaps.failed_pages, "page")
        print_message(f"{problem}: {pages} failed; see `aggregator quarantine list`, and repeat this after a fix")
    for path in gaps.skipped_files:
        print_message(f"{problem}: another process is using {str(path)!r}; repeat this when it has ended")
    if gaps.ungrouped_files:
        files = pluralize(len(gaps.ungrouped_files), "file")
        print_message(f"{problem}: the stories of {files} are not grouped into events; repeat this")
    for path in gaps.damaged_files:
        print_message(f"{problem}: pages of {path.name!r} are damaged; restore it from a backup, if you have one")
    raise typer.Exit(exit_status.NEEDS_ATTENTION)
