"""`aggregator watch`: searches that are kept, and tell of what is new."""

from collections.abc import Mapping
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Annotated
from zoneinfo import ZoneInfo

import typer

from aggregator.cli.arguments.opened import opened
from aggregator.cli.arguments.options import Lines
from aggregator.cli.terminal.output import console, data, note
from aggregator.cli.watches.add import add, change
from aggregator.cli.watches.check import check, test
from aggregator.cli.watches.listed import import_
from aggregator.config import Config
from aggregator.model import to_dict
from aggregator.text import jsonlines

if TYPE_CHECKING:
    from aggregator.index import Index
    from aggregator.watch import Watch

app = typer.Typer(name="watch", no_args_is_help=True, help="Searches that are kept, and tell of what is new.")
Name = Annotated[str, typer.Argument(metavar="NAME", help="Of the watch.")]


@app.callback()
def group() -> None:
    """Searches that are kept, and tell of what is new by mail, webhook, feed or file."""


app.command()(add)
app.command()(change)
app.command("import")(import_)
app.command()(check)
app.command()(test)


@app.command("list")
def listed(form: Lines = "table") -> None:
    """List the watches with the time of their last message, and the channels that were given up.

    Examples:

        aggregator watch list
    """
    from aggregator.watch import watches
    from aggregator.watch.ledger import latest, parked

    config = Config.load()
    with opened(config) as index:
        found, dead, last = watches(index), list(parked(index)), latest(index)
    if form != "table":
        data(f"{jsonlines.dump(to_dict(watch))}\n" for watch in found)
    elif found:
        zone = ZoneInfo(config.timezone)
        _table(found, {name: f"{at.astimezone(zone):%Y-%m-%d %H:%M}" for name, at in last.items()})
    else:
        note("there is no watch; `aggregator watch add NAME QUERY --to CHANNEL` adds one")
    for line in dead:
        note(f"parked: {line}; when it is mended, `aggregator watch resume NAME`")


@app.command()
def show(name: Name) -> None:
    """Show a watch as JSON: what it looks for, its feed, what it told last, and how its channels do.

    Examples:

        aggregator watch show harbour
    """
    from aggregator.watch import named

    config = Config.load()
    with opened(config) as index:
        data([jsonlines.dump(_whole(index, named(index, name), config.web_address)), "\n"])


@app.command("keys")
def shown_keys(name: Name) -> None:
    """Show the key with which the messages to each webhook are signed; each receiver has its own.

    Examples:

        aggregator watch keys harbour
    """
    from aggregator.watch import keys, named

    with opened(Config.load()) as index:
        watch, key = named(index, name), keys(index, name)
    data(f"{key(place.text)}  {place.display_name}\n" for place in watch.places if place.kind == "webhook")


@app.command()
def pause(name: Name) -> None:
    """Tell nothing until it is resumed; what happens meanwhile is not told later.

    Examples:

        aggregator watch pause harbour
    """
    from aggregator.watch import pause as paused

    with opened(Config.load()) as index:
        paused(index, name)
    note(f"{name} is paused")


@app.command()
def resume(name: Name) -> None:
    """Go on after a pause, and try again the channels that were given up.

    Examples:

        aggregator watch resume harbour
    """
    from aggregator.watch import resume as resumed

    with opened(Config.load()) as index:
        resumed(index, name, datetime.now(UTC))
    note(f"{name} goes on")


@app.command()
def remove(name: Name) -> None:
    """Forget a watch, and all that it told.

    Examples:

        aggregator watch remove harbour
    """
    from aggregator.watch import remove as removed

    with opened(Config.load()) as index:
        removed(index, name)
    note(f"{name} is removed")


def _table(found: "tuple[Watch, ...]", last: Mapping[str, str]) -> None:
    """last: the time of the last message, by the name of the watch."""
    from rich.table import Table

    table = Table(box=None, pad_edge=False)
    for head in ("name", "query", "pace", "quiet", "last message", "to"):
        table.add_column(head)
    for watch in found:
        places = ", ".join(place.display_name for place in watch.places)
        pace = f"{watch.pace} (paused)" if watch.is_paused else watch.pace
        table.add_row(watch.name, watch.query, pace, watch.quiet, last.get(watch.name, "none yet"), places)
    console().print(table)


def _whole(index: "Index", watch: "Watch", web: str) -> dict[str, object]:
    from aggregator.model import from_dict
    from aggregator.watch import secret
    from aggregator.watch.feed import path
    from aggregator.watch.ledger import Ledger, read
    from aggregator.watch.store import ALERT

    entry = index.entry(ALERT, watch.name)
    ledger = from_dict(Ledger, entry.value) if entry else Ledger()
    told = [slot.outgoing for slot in read(index, watch.name)][-10:]
    return {
        **to_dict(watch),
        "feed": f"{web.rstrip('/')}{path(secret(index, watch.name))}" if "feed" in watch.channels else None,
        "health": [to_dict(one) for one in ledger.health],
        "told": [
            {
                "id": one.bulletin.id,
                "at": one.bulletin.at.isoformat(),
                "titles": [alert.title for alert in one.bulletin.alerts],
                "deliveries": {delivery.channel: delivery.state for delivery in one.deliveries},
            }
            for one in told
        ],
    }
