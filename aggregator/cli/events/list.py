"""`aggregator clusters list` and `aggregator clusters rebuild`."""

import sys
from collections.abc import Iterator, Mapping
from typing import Annotated, Literal

import typer
from rich.text import Text

from aggregator.cli.arguments.context import make_context
from aggregator.cli.arguments.options import Celebrities, ListFormat, Since, Sites, Until
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.arguments.selection import Selection
from aggregator.cli.terminal.caveats import format_caveats
from aggregator.cli.terminal.formatting import (
    format_time,
    pluralize,
    print_indented,
)
from aggregator.cli.terminal.output import print_lines, print_message, spinner, stdout_console
from aggregator.cli.terminal.story_fields import label_fields
from aggregator.config import Config
from aggregator.model import Cluster
from aggregator.search.analytics.cluster_loading import load_cluster, regroup
from aggregator.search.event_lists import ChosenEvents, list_events, looks_back
from aggregator.search.ranking.caveat_reading import read_caveats_by_id
from aggregator.search.ranking.caveats import Caveats
from aggregator.search.sites import load_site_names
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines
from aggregator.utils.days import Clock
from aggregator.utils.printable import sanitize

MAX_LIMIT = 200
MAX_PEOPLE = 3  # listed per event


def show_events(
    celebrities: Celebrities = None,
    sites: Sites = None,
    since: Since = None,
    until: Until = None,
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, max=MAX_LIMIT, help="Maximum number of events.")] = 20,
    output_format: ListFormat = "table",
    sort: Annotated[Literal["weight", "heat", "top"], typer.Option(help="The order of the events.")] = "weight",
) -> None:
    """List the events that contain matching stories, the most important first.

    By default, the order is that of the front page: an event ranks higher if it is recent, widely covered or major
    news. With --sort heat, the events that many outlets have covered recently come first. With --sort top, age
    doesn't count in a period of more than 15 days. A table on a terminal has that order by default.

    Examples:

        aggregator clusters list --since "2 days ago"

        aggregator clusters list --celebrity "Kim Kardashian" --format jsonl --limit 100
    """
    config = Config.load()
    selection = Selection(celebrities or (), sites or (), since=since, until=until)
    is_for_reader = output_format == "table" and sys.stdout.isatty()
    order = "top" if sort == "weight" and is_for_reader else sort
    with open_project_index(config) as index:
        context = make_context(config, index)
        clock = context.now()

        def load(chosen: ChosenEvents) -> Iterator[Cluster | None]:
            return (load_cluster(index, id, clock.now, shown) for id, shown in chosen.items())

        query = selection.to_query(context)
        events = list_events(context, query, order, limit, load)
        shown_ids = [event.headline_id for event in events if output_format == "table"]
        caveats = read_caveats_by_id(index, shown_ids, is_past=looks_back(context, query, order))
        outlets = load_site_names(index)
        hints = [] if events else list(selection.explain_no_results(index, config))
    if output_format == "table":
        _print_events(events, caveats, outlets, clock)
    else:
        print_lines(jsonlines.dump(_to_json(event)) for event in events)
    for line in (pluralize(len(events), "event"), *hints):
        print_message(line)


def rebuild(since: Since = None, until: Until = None) -> None:
    """Cluster the stories again, which splits events that were merged by mistake.

    Duplicates stay in the event of their original. Stories that a running crawl adds are not moved. You can safely run
    the command again.

    Examples:

        aggregator clusters rebuild --since "1 month ago"
    """
    config = Config.load()
    with open_project_index(config) as index, spinner("clustering stories"):
        query = Selection(since=since, until=until).to_query(make_context(config, index))
        total, moved = regroup(index, query)
    print_message(f"{pluralize(total, 'story', 'stories')} read, {moved} moved to another event")


def _to_json(event: Cluster) -> dict[str, object]:
    return to_dict(event) | label_fields(event.citation.evidence if event.citation else None)


def _print_events(
    events: tuple[Cluster, ...], caveats: Mapping[str, Caveats], outlets: Mapping[str, str], clock: Clock
) -> None:
    console = stdout_console()
    for event in events:
        console.print(Text(sanitize(event.headline), "bold"))
        for line in _event_lines(event, caveats[event.headline_id], outlets, clock):
            print_indented(console, line)
        console.print()


def _event_lines(event: Cluster, caveats: Caveats, outlets: Mapping[str, str], clock: Clock) -> Iterator[Text]:
    """Yield the lines that show an event's size, time, people and caveats, and the command for its details.

    outlets: outlet names, by site.
    """
    size = f"{pluralize(event.size, 'story', 'stories')} at {pluralize(len(event.outlets), 'outlet')}"
    yield Text(f"{size} · latest {format_time(event.last_seen, clock)} · heat {event.heat:.2f}", "dim")
    if event.people:
        yield Text(sanitize(", ".join(person.name for person in event.people[:MAX_PEOPLE])), "cyan")
    yield from format_caveats(caveats, outlets, clock)
    yield Text(f"aggregator clusters show {sanitize(event.id)}", "green")
