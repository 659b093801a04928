"""`aggregator clusters`, and its subcommand `assign`."""

import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Annotated

import typer

from aggregator.cli.arguments.names import PersonLookup
from aggregator.cli.events.list import rebuild, show_events
from aggregator.cli.events.show import show_event
from aggregator.cli.terminal.output import print_lines
from aggregator.config import Config
from aggregator.errors import BadInput
lazy from aggregator.clusters.jsonl import assign_lines
lazy from aggregator.people import Tagger

app = typer.Typer(name="clusters", no_args_is_help=True)
app.command("list")(show_events)
app.command("show")(show_event)
app.command("rebuild")(rebuild)


@app.callback()
def group() -> None:
    """List and inspect events: clusters of stories about the same news."""


@app.command()
def assign(
    stories: Annotated[Path | None, typer.Argument(metavar="FILE", help="A JSON Lines file. Default: stdin.")] = None,
) -> None:
    """Cluster the stories in a file, without using the index.

    Reads JSON Lines {id, title, text, published?} in order of arrival, and prints {id, cluster} for each line. The
    output starts when all lines have been read, because a later story can move an earlier one. An invalid line
    produces {id, line, error} and does not stop the command.

    Examples:

        aggregator clusters assign < stories.jsonl > clusters.jsonl
    """
    print_lines(_assign_clusters(stories))


def _assign_clusters(path: Path | None) -> Iterator[str]:
    tagger = Tagger(PersonLookup(Config.load()).gazetteer)
    if path is None:
        yield from assign_lines(sys.stdin.buffer, tagger)
        return
    try:
        with path.open("rb") as file:
            yield from assign_lines(file, tagger)
    except OSError as error:
        raise BadInput(f"{str(path)!r} cannot be read ({error.strerror}); expected a JSON Lines file") from error
