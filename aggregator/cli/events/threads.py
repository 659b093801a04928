"""`aggregator threads`."""

from collections.abc import Mapping
from typing import Annotated

import typer
from rich.text import Text

from aggregator.cli.arguments.context import make_context
from aggregator.cli.arguments.options import Celebrities, ListFormat, Since, Sites, Until
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.arguments.selection import Selection
from aggregator.cli.terminal.caveats import format_caveats
from aggregator.cli.terminal.formatting import format_time, pluralize, print_indented
from aggregator.cli.terminal.output import print_lines, print_message, stdout_console
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.model import Thread, ThreadEvent
from aggregator.search.ranking.caveat_reading import read_caveats_by_id
from aggregator.search.ranking.caveats import Caveats
from aggregator.search.sites import load_site_names
from aggregator.search.threads import find_threads, get_thread
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines
from aggregator.utils.days import Clock
from aggregator.utils.printable import sanitize
lazy from aggregator.cli.stories.correct import command_line_corrector
lazy from aggregator.index import thread_corrections

MAX_LIMIT = 200
ThreadId = Annotated[str, typer.Argument(metavar="THREAD", help="The id of a thread, as `threads list` shows it.")]
EventId = Annotated[str, typer.Argument(metavar="EVENT", help="The id of an event, as `threads show` lists it.")]

app = typer.Typer(name="threads", no_args_is_help=True)


@app.callback()
def group() -> None:
    """List, read and correct threads: the events of one running story."""


@app.command("list")
def list_threads(
    celebrities: Celebrities = None,
    sites: Sites = None,
    since: Since = None,
    until: Until = None,
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, max=MAX_LIMIT, help="Maximum number of threads.")] = 10,
    output_format: ListFormat = "table",
) -> None:
    """List the threads that have the most matching stories.

    Examples:

        aggregator threads list --since "1 week ago"

        aggregator threads list --celebrity "Kim Kardashian" --format jsonl
    """
    config = Config.load()
    selection = Selection(celebrities or (), sites or (), since=since, until=until)
    with open_project_index(config) as index:
        context = make_context(config, index)
        threads = find_threads(index, selection.to_query(context), limit)
        outlets = load_site_names(index)
        shown_ids = [thread.main_event.headline_id for thread in threads if output_format == "table"]
        caveats = read_caveats_by_id(index, shown_ids)
    if output_format == "table":
        for thread in threads:
            _print_heading(thread, caveats, outlets, context.now())
            print_indented(stdout_console(), Text(f"aggregator threads show {thread.id}\n", "green"))
    else:
        print_lines(jsonlines.dump(to_dict(thread)) for thread in threads)
    print_message(pluralize(len(threads), "thread") if threads else "no matching story is part of a thread")


@app.command()
def show(
    thread_id: ThreadId,
    with_minor: Annotated[bool, typer.Option("--all", help="Also list the minor events.")] = False,
    output_format: ListFormat = "table",
) -> None:
    """Show the main events of a thread, newest first.

    `aggregator search thread:ID` finds all its stories.

    Examples:

        aggregator threads show 5d1f0e723f2a --all
    """
    config = Config.load()
    with open_project_index(config) as index:
        thread = get_thread(index, thread_id.removeprefix("thread:"))
        outlets = load_site_names(index)
        shown_ids = _list_headline_ids(thread, with_minor) if thread and output_format == "table" else []
        caveats = read_caveats_by_id(index, shown_ids)
    if thread is None:
        raise BadInput(f"There is no thread {thread_id!r}; `aggregator threads list` shows the ids of threads")
    if output_format != "table":
        print_lines([jsonlines.dump(to_dict(thread))])
        return
    clock = Clock.of(config.timezone)
    _print_heading(thread, caveats, outlets, clock)
    for point in thread.turning_points:
        stdout_console().print()
        _print_event(point, caveats, outlets, clock, "bold")
        for minor in point.related if with_minor else ():
            _print_event(minor, caveats, outlets, clock, "")


@app.command()
def move(
    event: EventId,
    thread_id: Annotated[str, typer.Argument(metavar="THREAD", help="The id of a thread, or `new` to start one.")],
) -> None:
    """Move an event into a thread. The program never moves it again by itself.

    Examples:

        aggregator threads move 3f2a77c09be1d65b8c4e90aa5d1f0e72 new
    """
    config = Config.load()
    with open_project_index(config) as index:
        thread = command_line_corrector(config, index).move_event(event, thread_id)
    print_message(f"the event is now in thread {thread}")


@app.command()
def remove(event: EventId) -> None:
    """Take an event out of its thread, and keep it out of all threads.

    Examples:

        aggregator threads remove 3f2a77c09be1d65b8c4e90aa5d1f0e72
    """
    config = Config.load()
    with open_project_index(config) as index:
        command_line_corrector(config, index).move_event(event, None)
    print_message("the event is now in no thread")


@app.command()
def merge(
    thread_id: ThreadId, into: Annotated[str, typer.Argument(metavar="INTO", help="The thread that takes its events.")]
) -> None:
    """Merge THREAD into the thread INTO. Both ids then lead to the merged thread.

    Examples:

        aggregator threads merge 5d1f0e723f2a 77c09be1d65b
    """
    config = Config.load()
    with open_project_index(config) as index:
        thread = thread_corrections.existing_thread(index, into)
        if thread_corrections.existing_thread(index, thread_id) != thread:
            command_line_corrector(config, index).correct("merge-threads", thread_id, thread)
    print_message(f"the events of both threads are now in thread {thread}")


def _list_headline_ids(thread: Thread, with_minor: bool) -> list[str]:
    minor = [event for point in thread.turning_points for event in point.related if with_minor]
    return [event.headline_id for event in (thread.main_event, *thread.turning_points, *minor)]


def _print_heading(thread: Thread, caveats: Mapping[str, Caveats], outlets: Mapping[str, str], clock: Clock) -> None:
    console, site = stdout_console(), thread.main_event.site
    console.print(Text.assemble((sanitize(thread.title), "bold"), f" ({sanitize(outlets.get(site, site))})"))
    size = f"{pluralize(thread.size, 'story', 'stories')} in {pluralize(thread.events, 'event')}"
    latest = format_time(thread.last_seen, clock)
    print_indented(console, Text(f"{size} at {pluralize(thread.outlets, 'outlet')} · latest {latest}", "dim"))
    if thread.people:
        print_indented(console, Text(sanitize(", ".join(person.name for person in thread.people)), "cyan"))
    for line in format_caveats(caveats[thread.main_event.headline_id], outlets, clock):
        print_indented(console, line)


def _print_event(
    event: ThreadEvent, caveats: Mapping[str, Caveats], outlets: Mapping[str, str], clock: Clock, style: str
) -> None:
    console = stdout_console()
    console.print(Text(sanitize(event.headline), style))
    details = (format_time(event.at, clock), outlets.get(event.site, event.site), f"event {event.id}")
    print_indented(console, Text(sanitize(" · ".join(details)), "dim"))
    for line in format_caveats(caveats[event.headline_id], outlets, clock):
        print_indented(console, line)
    print_indented(console, Text(sanitize(event.url), "dim"))
