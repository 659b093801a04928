"""`aggregator stats`."""

from datetime import UTC, datetime
from typing import Annotated

import typer

from aggregator.cli.arguments.context import make_context
from aggregator.cli.arguments.options import DetailFormat
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.stories.results import format_facets
from aggregator.cli.terminal.formatting import field_table, format_size, format_time
from aggregator.cli.terminal.output import print_lines, stdout_console
from aggregator.config import Config
from aggregator.index import IndexResponse, Search
from aggregator.index.base import IndexCounts
from aggregator.index.open import without_credentials
from aggregator.operations.health.disk import forecast_disk
from aggregator.people.gazetteer.version import describe_version, version
from aggregator.pipeline.archive import runs as archive
from aggregator.pipeline.archive.runs import DONE, INCOMING, QUARANTINE
from aggregator.search.context import SearchContext
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines


def show_stats(
    runs: Annotated[
        int,
        typer.Option(
            min=0, help="Number of recent runs to list. A run is the pages that one crawl wrote to the archive."
        ),
    ] = 10,
    output_format: DetailFormat = "text",
) -> None:
    """Show statistics for the index, the archive, the disk and the list of people.

    Examples:

        aggregator stats

        aggregator stats --runs 100 --format json
    """
    config = Config.load()
    with open_project_index(config) as index:
        context = make_context(config, index)
        counts = index.counts()
        disk = forecast_disk(config, index, datetime.now(UTC))
        answer = index.search(Search(sort="newest", limit=1, deduplicated=False, facets=("site", "celebrity")))
    files_by_state = {state: archive.list_files(config.archive_dir, state) for state in (INCOMING, DONE, QUARANTINE)}
    run_counts = {state: len(files) for state, files in files_by_state.items()}
    all_runs = [(archive.run_name(path), state) for state, files in files_by_state.items() for path in files]
    recent_runs = sorted(all_runs, reverse=True)[:runs]
    archive_bytes = archive.size_bytes(config.archive_dir)
    if output_format != "text":
        fields = {
            "index": to_dict(counts) | {facet.field: dict(facet.counts) for facet in answer.facets},
            "archive": {
                "size_bytes": archive_bytes,
                **run_counts,
                "runs": [{"run": run, "part": state} for run, state in recent_runs],
            },
            "gazetteer": {"people": len(context.gazetteer.entries), "version": version(context.gazetteer)},
            "disk": to_dict(disk),
        }
        print_lines([jsonlines.dump(fields)])
        return
    _print_index_stats(counts, answer, context)
    run_summary = ", ".join(f"{count} {state}" for state, count in run_counts.items())
    print_lines([f"archive {config.archive_dir}: runs {run_summary}, {format_size(archive_bytes)}"])
    print_lines(f"  {run}  {state}" for run, state in recent_runs)
    print_lines([f"disk {disk.folder}: {disk.describe()}"])
    print_lines([f"gazetteer {describe_version(context.gazetteer)}"])


def _print_index_stats(counts: IndexCounts, answer: IndexResponse, context: SearchContext) -> None:
    fields = {
        "stories": str(counts.stories),
        "duplicates": str(counts.duplicates),
        "known URLs": str(counts.pages),
        "sites": str(counts.sites),
        "newest": format_time(counts.newest, context.now()),
        "size": format_size(counts.size_bytes),
    }
    console = stdout_console()
    console.print(f"index {without_credentials(context.config.index)}")
    console.print(field_table(fields.items()))
    for line in format_facets(answer, context):
        console.print(line)
