"""`aggregator health`."""

from datetime import UTC, datetime
from typing import Annotated

import typer
from rich.console import Console
from rich.table import Table

from aggregator.cli.arguments.opened import emptiness, opened
from aggregator.cli.arguments.options import Lines
from aggregator.cli.terminal import log
from aggregator.cli.terminal.output import console, data, note
from aggregator.config import Config
from aggregator.model import to_dict
from aggregator.operations.health import Incident
from aggregator.text import jsonlines
from aggregator.text.days import Clock
from aggregator.text.printable import sanitize

SITE_FAILED = 3  # exit status: at least one site has a problem, as after a crawl


def health(
    everything: Annotated[bool, typer.Option("--all", help="Those that have healed, too.")] = False,
    send: Annotated[
        bool, typer.Option("--tell", help="Tell HEALTH_CHANNEL what is new, as the schedule does.")
    ] = False,
    form: Lines = "table",
) -> None:
    """Look at all sites, and show what ails them: one incident for each site and cause.

    Silence against the site's own pace, fields that its stories lack of late, robots.txt, a wall, its certificate,
    sources that cannot be read. Exit status 3 if an incident lasts. What failed in the latest crawl, and is no incident
    yet, is named as well.

    Examples:

        aggregator health

        aggregator health --tell --format json
    """
    from aggregator.operations.health import check_health, failing, load_incidents, send_notifications

    config, now = Config.load(), datetime.now(UTC)
    log.start(Console(stderr=True), config.log_level)
    with opened(config) as index:
        check_health(index, now)
        if send:
            send_notifications(index, config, now)
        found = load_incidents(index)
        clock = Clock.of(config.timezone)
        early = failing(index, found, now, clock.zone)
        why = emptiness(index, config)
    shown = [one for one in found if everything or one.is_open]
    if form != "table":
        data(jsonlines.dump(to_dict(one)) + "\n" for one in shown)
    elif shown:
        console().print(_table(shown, clock))
    for line in early:
        said = f"{sanitize(line)}; it is no incident unless it lasts"
        note(said) if form != "table" else data([f"{said}\n"])
    if any(one.is_open for one in found):
        raise typer.Exit(SITE_FAILED)
    if not early:
        note(why or "all sites are well")


def _table(shown: list[Incident], clock: Clock) -> Table:
    table = Table(box=None, pad_edge=False)
    for name in ("site", "cause", "since", "healed", "what was seen"):
        table.add_column(name)
    for one in shown:
        ends = (one.opened, one.healed)
        since, healed = (f"{at.astimezone(clock.zone):%Y-%m-%d %H:%M}" if at else "" for at in ends)
        table.add_row(sanitize(one.site), one.cause, since, healed, sanitize(one.detail))
    return table
