"""`aggregator trending`."""

from datetime import timedelta
from typing import TYPE_CHECKING, Annotated

import typer

from aggregator.cli.arguments.names import Names
from aggregator.cli.arguments.opened import emptiness, opened
from aggregator.cli.arguments.options import Lines
from aggregator.cli.terminal.output import console, data, note
from aggregator.config import Config
from aggregator.model import to_dict
from aggregator.text import jsonlines
from aggregator.text.days import Clock
from aggregator.text.printable import sanitize

if TYPE_CHECKING:
    from collections.abc import Sequence

    from aggregator.search.analytics.trending import Trending

MAX_LIMIT = 100  # celebrities; no more are compared


def trending(
    until: Annotated[
        str, typer.Option("--until", metavar="DATE", help="Up to when; a day counts to its end: yesterday.")
    ] = "now",
    hours: Annotated[int, typer.Option(min=1, max=24 * 31, help="How long a time is now.")] = 24,
    days: Annotated[int, typer.Option(min=1, max=366, help="How long a time before it is the past.")] = 28,
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, max=MAX_LIMIT, help="Celebrities at most.")] = 20,
    form: Lines = "table",
) -> None:
    """Show who is in the news more than usual, each celebrity against their own past; copies are not counted.

    Examples:

        aggregator trending

        aggregator trending --hours 168 --days 84 --format jsonl
    """
    from aggregator.search.analytics.trending import trending as risen

    config = Config.load()
    clock, names = Clock.of(config.timezone), Names(config)
    with opened(config) as index:
        found = risen(index, clock.until(until), limit, timedelta(hours=hours), timedelta(days=days))
        why = "" if found else emptiness(index, config)
    if form != "table":
        data(f"{jsonlines.dump(_record(one, names))}\n" for one in found)
    elif found:
        _show(found, names)
    if not found:
        note(why or "nobody is in the news more than usual")


def _record(one: "Trending", names: Names) -> dict[str, object]:
    fields = to_dict(one)
    return {"id": fields.pop("id"), "name": names.shown(one.id), **fields, "lift": one.lift}


def _show(found: "Sequence[Trending]", names: Names) -> None:
    from rich.table import Table
    from rich.text import Text

    table = Table("who", "stories", "expected", "times", "surprise", box=None, padding=(0, 2, 0, 0))
    table.header_style = "dim"
    for one in found:
        cells = (names.shown(one.id), f"{one.stories}", f"{one.expected:.1f}", f"{one.lift:.1f}", f"{one.surprise:.1f}")
        table.add_row(*map(Text, map(sanitize, cells)))
    console().print(table)
