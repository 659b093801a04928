"""`aggregator index`."""

from contextlib import closing
from pathlib import Path
from typing import Annotated

import typer
from rich.console import Console

from aggregator.cli import exit_status
from aggregator.cli.arguments.options import FileEncoding
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.terminal import log
from aggregator.cli.terminal.formatting import format_size, pluralize
from aggregator.cli.terminal.output import print_lines, print_message, spinner
from aggregator.config import Config
from aggregator.crawl.specs.project_sites import list_site_domains
from aggregator.index import maintenance, open_configured_index
from aggregator.operations.importing.importer import import_files as import_stories
from aggregator.pipeline.takedowns.target import repeat_site_takedowns
from aggregator.pipeline.workers.pool import worker_template
from aggregator.utils.printable import sanitize

app = typer.Typer(name="index", no_args_is_help=True)


@app.callback()
def group() -> None:
    """Import stories, and migrate, check, rebuild, compact or copy the index."""


@app.command()
def migrate(
    drop_old: Annotated[
        bool, typer.Option("--drop-old", help="Only delete the indices left by earlier migrations.")
    ] = False,
) -> None:
    """Reindex into a new Elasticsearch index, while crawls and searches keep running.

    The new index has the shards and replicas from the settings, and this version's mappings. The old index is kept.
    If a migration is interrupted, the next one completes it.

    Examples:

        AGGREGATOR_INDEX_SHARDS=3 aggregator index migrate

        aggregator index migrate --drop-old
    """
    config = Config.load()
    if drop_old:
        print_lines(f"deleted {name}" for name in maintenance.drop_old(config))
        return
    log.start(Console(stderr=True), "WARNING")
    with spinner("migrating") as progress:
        result = maintenance.migrate_index(config, progress)
    print_lines(f"in use {name}" for name in result.new)
    print_lines(f"kept   {name}" for name in result.left)
    print_message("the old indices are no longer used; delete them with `aggregator index migrate --drop-old`")


@app.command()
def add(
    files: Annotated[list[Path], typer.Argument(metavar="FILE", help="JSON Lines, CSV or xlsx files; - for stdin.")],
    site: Annotated[str, typer.Option(metavar="NAME", help="Site name for records that have none.")] = "",
    encoding: FileEncoding = "",
) -> None:
    """Import stories from an export or from another program. They are tagged and clustered again.

    A record needs a title and a url. Optional fields are body (or text), published, authors, site, language, image and
    section. Invalid lines are reported and skipped, and the command then exits with status 3.

    Examples:

        aggregator index add stories.jsonl

        aggregator index add archive-of-2025.xlsx --site harbourpost
    """
    with worker_template():
        _add_stories(Config.load(), files, site, encoding)


def _add_stories(config: Config, files: list[Path], site: str, encoding: str) -> None:
    total = 0
    has_errors = False
    with open_project_index(config) as index, spinner("importing") as progress:
        for step in import_stories(index, config, files, site, use_workers=True, encoding=encoding):
            total += step.stories
            progress(f"{pluralize(total, 'story', 'stories', separator=',')} added")
            has_errors |= bool(step.error)
            if message := step.error or step.note:
                print_message(message)
    print_lines([f"{pluralize(total, 'story', 'stories')} added"])
    if has_errors:
        raise typer.Exit(exit_status.NEEDS_ATTENTION)


@app.command()
def check() -> None:
    """Check the index for problems and suggest fixes, without changing it.

    Crawls can keep running. Exits with status 1 if there is a problem.

    Examples:

        aggregator index check
    """
    with spinner("checking") as progress:
        problems = list(maintenance.check_index(Config.load(), progress))
    print_lines(f"{sanitize(problem.description)}; {problem.advice}" for problem in problems)
    if problems:
        raise typer.Exit(exit_status.ERROR)
    print_lines(["no problems found"])


@app.command()
def rebuild() -> None:
    """Rebuild the full-text index of an embedded index from its database, while crawls and searches keep running.

    Examples:

        aggregator index rebuild
    """
    with spinner("rebuilding") as progress:
        count = maintenance.embedded_maintenance(Config.load()).rebuild_fulltext(progress)
    print_lines([f"rebuilt the full-text index with {pluralize(count, 'story', 'stories')}"])


@app.command()
def compact() -> None:
    """Reclaim unused disk space in an embedded index.

    Searches keep running, and crawls wait for at most 45 seconds. Exits with status 3 if the database could not be
    compacted in that time, or if another process was reading it.

    Examples:

        aggregator index compact
    """
    with spinner("compacting") as progress:
        before, after, is_complete = maintenance.embedded_maintenance(Config.load()).compact_files(progress)
    print_lines([f"database {format_size(before.record)}, now {format_size(after.record)}"])
    print_lines([f"full-text index {format_size(before.fulltext)}, now {format_size(after.fulltext)}"])
    if not is_complete:
        print_message(
            "could not fully compact the database while it is in use; stop crawls and searches, and try again"
        )
        raise typer.Exit(exit_status.NEEDS_ATTENTION)


@app.command("copy")
def copy_index(
    source: Annotated[
        str, typer.Argument(metavar="SOURCE", help="The index to copy: embedded:DIR or https://HOST:9200/NAME.")
    ],
    target: Annotated[
        str,
        typer.Argument(
            metavar="TARGET", help="The index to copy into, written like SOURCE. It is created if it does not exist."
        ),
    ],
    into_existing: Annotated[
        bool, typer.Option("--into-existing", help="Merge into a target that already has stories, and cluster again.")
    ] = False,
) -> None:
    """Copy an index to another one, on the same or the other backend.

    This copies the stories with their revisions, duplicates and clusters, the page log (the record of fetched URLs),
    and the key-value store (watches, keys and other state). To resume an interrupted copy, run the same command again.

    Examples:

        aggregator index copy embedded:var/index https://elastic.example:9200/stories
    """
    config = Config.load()
    with spinner("copying") as progress:
        counts = maintenance.copy_index(config, source, target, progress, merge=into_existing)
        if into_existing:
            with closing(open_configured_index(config, target)) as index:
                repeat_site_takedowns(index, list_site_domains(config))
    print_lines([f"copied {counts.stories} stories, {counts.pages} pages and {counts.entries} key-value entries"])
    for error in counts.errors:
        print_message(error)
    if counts.errors:
        print_message("to add the missing stories afterwards, repeat the copy with --into-existing")
        raise typer.Exit(exit_status.NEEDS_ATTENTION)
