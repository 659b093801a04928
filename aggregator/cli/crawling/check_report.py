"""Prints the results of `aggregator sites check`."""

from collections.abc import Sequence

import typer

from aggregator.cli.terminal import progress
from aggregator.cli.terminal.output import print_lines, print_message
from aggregator.digest.contents.excerpt import excerpt
from aggregator.operations.sites.check import SiteCheck
from aggregator.pipeline.stats.site_summary import format_state
from aggregator.utils.printable import sanitize


def print_check_line(result: SiteCheck) -> None:
    """Print one line with the state of a checked site, followed by a line for each of its limits.

    If the site gives stories but still fails the check, the first line also says why.
    """
    line = f"{result.site}: {format_state(result.state)}"
    if result.story and result.problems:
        line += f", but {result.problems[0].field}: {result.problems[0].problem}"
    limits = [f"  {sanitize(limit)}" for limit in result.limits]
    print_lines([sanitize(line), *limits])


def print_check_summary(results: Sequence[SiteCheck], *, has_details: bool) -> None:
    """Print the checked sites grouped by status, how many passed, and which ones failed."""
    for line in progress.state_lines({result.site: result.state for result in results}):
        typer.echo(line, err=True)
    failed = [result.site for result in results if not result.is_good]
    line = f"{len(results) - len(failed)} of {len(results)} sites passed"
    if failed:
        line += f"; failed: {', '.join(failed)}"
    print_message(line if has_details else f"{line}\ndetails: `aggregator sites check NAME`; next: `aggregator crawl`")


def print_check(result: SiteCheck) -> None:
    """Print all findings of one site's check, and an excerpt of its sample story."""
    lines = [sanitize(result.site)]
    for finding in result.findings:
        status = "none" if finding.problem else "ok"
        if finding in result.problems:
            status = "bad"
        lines.append(f"  {status:<4} {sanitize(finding.field)}: {sanitize(finding.problem or finding.detail)}")
    if result.story:
        lines.append(f"  excerpt: {sanitize(excerpt(result.story.body))}")
    print_lines(lines)
