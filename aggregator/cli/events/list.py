"""`aggregator clusters list` and `aggregator clusters rebuild`."""

from typing import Annotated

import typer

from aggregator.cli.arguments.names import Names
from aggregator.cli.arguments.opened import opened
from aggregator.cli.arguments.options import Celebrities, Lines, Since, Sites, Until
from aggregator.cli.terminal.output import console, data, doing, note
from aggregator.config import Config
from aggregator.model import Cluster, to_dict
from aggregator.text import jsonlines
from aggregator.text.days import Clock
from aggregator.text.printable import sanitize

MAX_LIMIT = 200  # clusters
PEOPLE = 3  # of a cluster that are shown


def listed(
    celebrities: Celebrities = None,
    sites: Sites = None,
    since: Since = None,
    until: Until = None,
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, max=MAX_LIMIT, help="Clusters at most.")] = 20,
    form: Lines = "table",
) -> None:
    """List the clusters that the chosen stories are in, hottest first: many outlets, lately.

    Examples:

        aggregator clusters list --since "2 days ago"

        aggregator clusters list --celebrity "Kim Kardashian" --format jsonl --limit 100
    """
    from aggregator.cli.arguments.selection import Selection
    from aggregator.search.analytics.hot_clusters import hottest

    config = Config.load()
    clock = Clock.of(config.timezone)
    selection = Selection(celebrities or (), sites or (), since=since, until=until)
    with opened(config) as index:
        found = hottest(index, selection.node(Names(config), clock, index), clock.now, limit)
        why = [] if found else [*selection.lacking(index, config)]
    if form != "table":
        data(f"{jsonlines.dump(to_dict(one))}\n" for one in found)
    else:
        _print(found, clock)
    for line in (_counted(len(found), "cluster", "clusters"), *why):
        note(line)


def rebuild(since: Since = None, until: Until = None) -> None:
    """Put all stories into clusters anew, so that clusters that grew together by mistake are split.

    Stories keep their copies. What a crawl writes at the same time stays where it is; it can be repeated.

    Examples:

        aggregator clusters rebuild --since "1 month ago"
    """
    from aggregator.cli.arguments.selection import Selection
    from aggregator.search.analytics.hot_clusters import regroup

    config = Config.load()
    clock = Clock.of(config.timezone)
    with opened(config) as index, doing("putting the stories into clusters anew"):
        read, moved = regroup(index, Selection(since=since, until=until).node(Names(config), clock, index))
    note(f"{read} stories read, {moved} put into another cluster")


def _print(clusters: tuple[Cluster, ...], clock: Clock) -> None:
    from rich.text import Text

    from aggregator.cli.finding.found import moment, under

    out = console()
    for one in clusters:
        out.print(Text(sanitize(one.headline), "bold"))
        stories, outlets = _counted(one.size, "story", "stories"), _counted(len(one.outlets), "outlet", "outlets")
        under(out, Text(f"{stories} at {outlets} · latest {moment(one.last_seen, clock)} · heat {one.heat:.2f}", "dim"))
        if one.people:
            under(out, Text(sanitize(", ".join(person.name for person in one.people[:PEOPLE])), "cyan"))
        under(out, Text(f"aggregator clusters show {sanitize(one.id)}", "green"))
        out.print()


def _counted(number: int, one: str, several: str) -> str:
    return f"{number} {one if number == 1 else several}"
