"""`aggregator clusters show`."""

from itertools import islice
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from aggregator.cli.arguments.opened import opened
from aggregator.cli.terminal.output import console, data, note
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.model import Story, to_dict
from aggregator.text import jsonlines
from aggregator.text.days import Clock
from aggregator.text.printable import sanitize

if TYPE_CHECKING:
    from aggregator.clusters.coverage import Coverage, TimelineEntry

MAX_STORIES = 500  # of a cluster that are weighed, the first by date; weighing so many takes seconds


def show(
    which: Annotated[str, typer.Argument(metavar="ID|URL", help="Id of the cluster; or id or URL of a story in it.")],
    form: Annotated[
        Literal["table", "json", "jsonl", "mermaid"],
        typer.Option("--format", "-f", help="For people, for programs, or as a graph to draw."),
    ] = "table",
) -> None:
    """Show who broke a story, who follows and who only repeats it, as a timeline or a graph.

    Examples:

        aggregator clusters show 3f2a77c09be1d65b8c4e90aa5d1f0e72

        aggregator clusters show 3f2a77c09be1d65b8c4e90aa5d1f0e72 --format mermaid > cluster.mmd
    """
    from aggregator.attribution import load
    from aggregator.clusters.coverage import cover
    from aggregator.search.sites import kept, named

    config = Config.load()
    with opened(config) as index:
        cluster, members = _members(index, which.strip())
        stories = [*named(members, kept(index))]
    if len(stories) > MAX_STORIES:
        note(f"the cluster has more than {MAX_STORIES} stories; the first {MAX_STORIES} are shown")
    clock = Clock.of(config.timezone)
    found = cover(cluster, stories[:MAX_STORIES], load(), clock.zone)
    if form in ("json", "jsonl"):
        data([jsonlines.dump(to_dict(found)), "\n"])
    elif form == "mermaid":
        from aggregator.clusters.coverage.mermaid import mermaid

        data(f"{line}\n" for line in mermaid(found))
    else:
        _print(found, clock)


def _members(index: Index, which: str) -> tuple[str, list[Story]]:
    """The cluster's id, and its stories: one more than are shown, if there are. Raises BadInput."""
    from aggregator.index.queries.nodes import Exact

    if "/" in which:
        from aggregator.cli.finding.story import stored

        which = stored(index, which).id
    (story,) = index.get([which])
    for cluster in (which, story.cluster if story else None):
        if cluster and (stories := list(islice(index.scan(Exact("cluster", cluster)), MAX_STORIES + 1))):
            return cluster, stories
    raise BadInput(f"cluster {which!r} is not in the index; `aggregator story ID` shows the cluster of a story")


def _print(found: "Coverage", clock: Clock) -> None:
    from rich.table import Table
    from rich.text import Text

    out = console()
    entries = {entry.story: entry for entry in found.timeline}
    out.print(Text(sanitize(entries[found.origin.story or found.timeline[0].story].title), "bold"))
    out.print(Text(sanitize(found.origin.reason)))
    seen, dated = entries[found.first_seen], entries[found.first_dated or found.first_seen]
    if seen.seen < dated.seen:
        out.print(Text(sanitize(f"seen first: {seen.name}; first by its own date: {dated.name}")))
    out.print()
    table = Table("dated", "seen", "outlet", "part", "why", "new", box=None, padding=(0, 2, 0, 0))
    table.header_style = "dim"
    for entry in found.timeline:
        table.add_row(*(Text(sanitize(cell), overflow="fold") for cell in _cells(entry, clock)))
    out.print(table)


def _cells(entry: "TimelineEntry", clock: Clock) -> tuple[str, ...]:
    """The cells of a row. The reason is left out where it stands above the table: for who had it first."""
    from aggregator.cli.finding.found import moment

    dated = moment(entry.dated, clock) if entry.dated else entry.doubt or "no date"
    if entry.dated and entry.is_day:
        dated = f"{entry.dated:%Y-%m-%d}"
    why = "" if entry.role in ("broke", "undecided") else entry.reason
    return dated, moment(entry.seen, clock), entry.name, entry.role, why, "; ".join(entry.news)
