"""`aggregator doctor`."""

import typer
from rich.text import Text

from aggregator.cli.terminal.output import console
from aggregator.pipeline import doctor as checking
from aggregator.text.printable import sanitize

STYLES = {"ok": "green", "warn": "yellow", "bad": "bold red"}


def doctor() -> None:
    """Check settings, people, sites, index, archive and disk, and say what to do.

    Exit status 1 if something makes work impossible.

    Examples:

        aggregator doctor
    """
    out = console()
    statuses = set()
    for finding in checking.findings():
        line = Text(f"{finding.status:<5}", STYLES[finding.status])
        line.append(f"{finding.check:<11}{sanitize(finding.said)}", "")
        if finding.advice:
            line.append(f"; {sanitize(finding.advice)}", "bold")
        out.print(line)
        statuses.add(finding.status)
    if "bad" in statuses:
        raise typer.Exit(1)
