"""`aggregator quality`."""

from collections.abc import Iterable
from dataclasses import asdict
from typing import Annotated

import typer
from rich.table import Table

from aggregator.cli import exit_status
from aggregator.cli.arguments.options import ListFormat, Sites
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.terminal.formatting import add_row
from aggregator.cli.terminal.output import print_lines, print_message, stdout_console
from aggregator.config import Config
from aggregator.operations.health.quality import PAST_DAYS, RECENT_DAYS, SHARES, Quality, measure_quality
from aggregator.utils import jsonlines
from aggregator.utils.days import Clock


def show_quality(
    sites: Sites = None,
    days: Annotated[int, typer.Option(min=1, max=365, help="Length of the recent period, in days.")] = RECENT_DAYS,
    past: Annotated[
        int,
        typer.Option(
            min=1, max=3650, help="Length of the earlier period that the recent one is compared with, in days."
        ),
    ] = PAST_DAYS,
    output_format: ListFormat = "table",
) -> None:
    """Compare each site's recent extraction quality with its history.

    The figures in parentheses are those of the earlier period. The body of each story is extracted by trafilatura and
    checked by a second extractor; "doubtful bodies" counts the stories on which the two disagreed. Exits with status 3
    if a site got worse, which often means that its layout changed.

    Examples:

        aggregator quality

        aggregator quality --site tmz --days 7 --past 60 --format json
    """
    config = Config.load()
    with open_project_index(config) as index:
        reports = measure_quality(index, Clock.of(config.timezone).now, tuple(sites or ()), days, past)
    if not reports:
        print_message("no stories in that period; run `aggregator crawl`")
        return
    if output_format == "table":
        _print_table(reports)
    else:
        print_lines(jsonlines.dump(asdict(report)) for report in reports)
    if worse := sum(bool(report.drifts) for report in reports):
        print_message(f"extraction got worse for {worse} of {len(reports)} sites; run `aggregator sites check SITE`")
        raise typer.Exit(exit_status.NEEDS_ATTENTION)


def _print_table(reports: Iterable[Quality]) -> None:
    table = Table("site", box=None, pad_edge=False)
    for heading in ("stories", *SHARES, "words", "doubtful bodies", "dropped"):
        table.add_column(heading, justify="right")
    table.add_column("regressions")
    for report in reports:
        recent, past = report.recent, report.past
        add_row(
            table,
            report.site,
            f"{recent.stories} ({past.stories})",
            *(f"{getattr(recent, name):.0%} ({getattr(past, name):.0%})" for name in SHARES),
            f"{recent.words} ({past.words})",
            f"{recent.doubtful_bodies} ({past.doubtful_bodies})",
            f"{sum(report.dropped.values())} of {report.pages}",
            "; ".join(report.drifts),
        )
    stdout_console().print(table)
