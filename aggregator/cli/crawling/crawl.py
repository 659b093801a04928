"""`aggregator crawl`."""

import json
from collections.abc import Collection, Mapping, Sequence
from contextlib import nullcontext
from datetime import UTC, datetime
from typing import Annotated, Literal

import typer
from rich.console import Console

from aggregator.cli.arguments import completion
from aggregator.cli.arguments.opened import opened
from aggregator.cli.terminal import log, progress
from aggregator.cli.terminal.output import data, note
from aggregator.config import Config
from aggregator.errors import BadSetting
from aggregator.operations.crawl_counts import CrawlCounts

SITE_FAILED = 3  # exit status: the crawl ended, but at least one site failed
INTERRUPTED = 130  # exit status after Ctrl-C; a shell then skips the next command


def crawl(
    sites: Annotated[
        list[str] | None,
        typer.Argument(metavar="SITE", help="Names of sites; all if none is given.", autocompletion=completion.sites),
    ] = None,
    due: Annotated[bool, typer.Option("--due", help="Only those that are due now, by the schedule.")] = False,
    verbose: Annotated[
        bool, typer.Option("--verbose", "-v", help="Show a line a story, and the politeness at work.")
    ] = False,
    form: Annotated[
        Literal["table", "json"], typer.Option("--format", "-f", help="How to print the account at the end.")
    ] = "table",
) -> None:
    """Crawl sites: fetch what is new or due, read it, and index it.

    Ctrl-C stops cleanly; a second one stops at once. Nothing that was fetched is lost: the next crawl finishes it.
    A site that somebody crawls already is left alone, and the account says who. `--due` is for cron and timers.
    Exit status: 0 all well, 3 some site failed, 130 interrupted, 1 a setting, the index or the archive makes work
    impossible.

    Examples:

        aggregator crawl

        aggregator crawl tmz pagesix

        aggregator crawl --due
    """
    config = Config.load()
    console = Console(stderr=True)
    log.start(console, "INFO" if verbose else config.log_level)
    with log.held(console) if due and not verbose else nullcontext():
        _crawl(config, console, sites or (), form, due=due)


def _crawl(config: Config, console: Console, sites: Sequence[str], form: str, *, due: bool) -> None:
    from aggregator.pipeline import crawl as crawling
    from aggregator.pipeline.run import Run

    is_watched = console.is_terminal or form == "json"  # cron would send each line as a mail
    names, now = crawling.chosen(config, sites), datetime.now(UTC) if due else None
    if not names:
        raise BadSetting("there is no site to crawl; `aggregator sites add URL` adds one, or mend SPIDER_MODULES")
    crawling.finish_leftovers(config, lambda said: console.print(said) if is_watched or not due else None)
    if now:
        names = _due(config, names, now, is_told=is_watched)
        if not names and not is_watched:
            return
    with Run(config, due=now) as run, progress.live(console, run.tallies):
        if names:
            crawling.crawl(run, names)
    status = INTERRUPTED if run.is_interrupted else _status(run.tallies)
    if form == "json":
        data([json.dumps({site: tally.to_dict() for site, tally in run.tallies.items()}, indent=2), "\n"])
    elif is_watched or not due or status or run.error:
        progress.report(console, run.tallies)
    if run.error:
        raise run.error
    if status:
        raise typer.Exit(status)


def _status(tallies: Mapping[str, CrawlCounts]) -> int:
    """The exit status of a crawl that came to its end."""
    for site, tally in tallies.items():
        if tally.is_empty:
            note(
                f"{site}: has no feed, sitemap or listing, so nothing is crawled; `aggregator sites add URL` finds them"
            )
    return SITE_FAILED if any(tally.is_failed or tally.is_empty for tally in tallies.values()) else 0


def _due(config: Config, names: Collection[str], now: datetime, *, is_told: bool) -> tuple[str, ...]:
    """The sites among these names that are due. is_told: if none is, a note says which is next and when."""
    from aggregator.pipeline.crawl import plan
    from aggregator.schedule import queue

    with opened(config) as index:
        jobs = [job for job in plan(config).jobs(index, now) if job.site in names]
        for job in jobs:
            if job.due > now:
                queue.mark_dequeued(
                    index, job.name
                )  # a job that is due is taken off by the process that gets its lease
    if is_told and jobs and jobs[0].due > now:
        note(f"nothing is due; the next is {jobs[0].site}, at {jobs[0].due:%Y-%m-%d %H:%M:%S} UTC")
    return tuple(job.site for job in jobs if job.due <= now)
