"""`aggregator quarantine`."""

from contextlib import closing, suppress
from datetime import UTC, datetime
from typing import Annotated

import typer
from rich.console import Console

from aggregator.cli.arguments.options import DetailFormat, ListFormat, Verbose, Yes
from aggregator.cli.arguments.project_index import print_empty_result
from aggregator.cli.crawling.replay_gaps import exit_if_incomplete
from aggregator.cli.terminal import log, progress
from aggregator.cli.terminal.formatting import format_time, pluralize
from aggregator.cli.terminal.output import ask_confirmation, print_lines, print_message
from aggregator.config import Config
from aggregator.errors import AggregatorError
from aggregator.index import open_configured_index
from aggregator.pipeline.archive import quarantine, runs
from aggregator.pipeline.archive.quarantine import QuarantinedPage
from aggregator.pipeline.archive.runs import QUARANTINE
from aggregator.pipeline.reprocess.unfinished import ReplayGaps
from aggregator.pipeline.stats.history import end_empty_quarantines
from aggregator.reading import charset
from aggregator.runs import replay as replay_files
from aggregator.utils import jsonlines
from aggregator.utils.days import Clock
from aggregator.utils.printable import sanitize

MAX_PREVIEW_CHARS = 4000
ID_HELP = "An id from `quarantine list`, or a prefix of one."

app = typer.Typer(
    name="quarantine", no_args_is_help=True, help="Inspect, retry or delete pages that could not be processed."
)


@app.command("list")
def list_pages(output_format: ListFormat = "table") -> None:
    """List the quarantined pages with their id, fetch time, site, URL and error.

    Examples:

        aggregator quarantine list

        aggregator quarantine list --format json
    """
    config = Config.load()
    clock = Clock.of(config.timezone)
    is_empty = True
    for item in quarantine.list_pages(config.archive_dir):
        is_empty = False
        if output_format == "table":
            cells = (item.id, format_time(item.page.fetched, clock), item.page.site, item.page.url, item.error)
            print_lines(["  ".join(map(sanitize, cells))])
        else:
            print_lines([jsonlines.dump(_to_json(item))])
    if is_empty:
        print_empty_result(config, "nothing is in quarantine")


@app.command("show")
def show_page(
    page_id: Annotated[str, typer.Argument(metavar="ID", help=ID_HELP)], output_format: DetailFormat = "text"
) -> None:
    """Show a quarantined page: its error, its origin and the start of its source.

    Control characters are removed, so the output is safe for a terminal.

    Examples:

        aggregator quarantine show 3fa9
    """
    item = quarantine.find(Config.load().archive_dir, [page_id])[0]
    text = charset.decode(item.page.body, item.page.headers, item.page.url)
    if output_format != "text":
        print_lines([jsonlines.dump(_to_json(item) | {"text": text})])
        return
    print_lines(f"{name}: {sanitize(str(value))}" for name, value in _to_json(item).items() if value)
    print_lines(["", *map(sanitize, text[:MAX_PREVIEW_CHARS].splitlines())])
    if len(text) > MAX_PREVIEW_CHARS:
        print_message(f"{len(text) - MAX_PREVIEW_CHARS} more characters; use --format json for the whole page")


@app.command("replay")
def replay_pages(
    ids: Annotated[list[str] | None, typer.Argument(metavar="ID", help=f"{ID_HELP} Default: all pages.")] = None,
    verbose: Verbose = False,
) -> None:
    """Run quarantined pages through the pipeline again. Pages that still fail stay in quarantine.

    Exits with status 3 if a page fails again, or if another process is using a file of the quarantine.

    Examples:

        aggregator quarantine replay

        aggregator quarantine replay 3fa9 77c0
    """
    config = Config.load()
    console = Console(stderr=True)
    log.start(console, "INFO" if verbose else config.log_level)
    folder = config.archive_dir
    paths = (quarantine.move_to_new_file(folder, ids),) if ids else runs.list_files(folder, QUARANTINE)
    if not paths:
        print_empty_result(config, "nothing is in quarantine")
        return
    gaps = ReplayGaps()
    counts = replay_files(config, paths, gaps=gaps)
    gaps.failed_pages = sum(each.quarantined for each in counts.values())  # including those that a crawl had failed on
    progress.print_report(console, counts)
    _update_site_statuses(config)
    exit_if_incomplete(gaps)


@app.command()
def drop(ids: Annotated[list[str], typer.Argument(metavar="ID", help=ID_HELP)], yes: Yes = False) -> None:
    """Permanently delete pages from quarantine.

    The command asks for confirmation; without a terminal, pass --yes.

    Examples:

        aggregator quarantine drop 3fa9 --yes
    """
    config = Config.load()
    folder = config.archive_dir
    items = quarantine.find(folder, ids)
    for item in items:
        print_message(f"{item.id} {item.page.url}")
    ask_confirmation(f"permanently delete {pluralize(len(items), 'page')}?", yes)
    print_message(f"{quarantine.drop(folder, ids)} dropped")
    _update_site_statuses(config)


def _update_site_statuses(config: Config) -> None:
    """End the status "quarantined" of the sites that have no page left. If that fails, the next crawl does it."""
    with suppress(AggregatorError), closing(open_configured_index(config)) as index:
        end_empty_quarantines(index, config.archive_dir, datetime.now(UTC))


def _to_json(item: QuarantinedPage) -> dict[str, object]:
    page = item.page
    return {
        "id": item.id,
        "site": page.site,
        "url": page.url,
        "requested": page.requested,
        "fetched": page.fetched.isoformat(),
        "status": page.status,
        "type": page.headers.get("content-type", ""),
        "size_bytes": len(page.body),
        "error": item.error,
        "run": runs.run_name(item.path),
    }
