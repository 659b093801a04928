"""`aggregator doctor`."""

import typer
from rich.text import Text

from aggregator.cli import exit_status
from aggregator.cli.terminal.output import stdout_console
from aggregator.operations.doctor import run_checks
from aggregator.utils.printable import sanitize

STYLES = {"ok": "green", "warn": "yellow", "bad": "bold red"}


def run_doctor() -> None:
    """Check the settings, templates, list of people, sites, index, archive, disk space and broker.

    Each problem comes with advice. Exits with status 1 if a problem prevents the program from working.

    Examples:

        aggregator doctor
    """
    console = stdout_console()
    has_error = False
    for finding in run_checks():
        line = Text(f"{finding.status:<5}", STYLES[finding.status])
        line.append(f"{finding.check:<11}{sanitize(finding.message)}", "")
        if finding.advice:
            line.append(f"; {sanitize(finding.advice)}", "bold")
        console.print(line)
        has_error |= finding.status == "bad"
    if has_error:
        raise typer.Exit(exit_status.ERROR)
