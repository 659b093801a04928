"""`aggregator backup` and `aggregator restore`."""

import sys
from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated

import typer
from rich.console import Console

from aggregator.cli import exit_status
from aggregator.cli.arguments.project_index import empty_index_hint, open_project_index
from aggregator.cli.terminal import log
from aggregator.cli.terminal.formatting import format_size
from aggregator.cli.terminal.output import print_lines, print_message, spinner
from aggregator.config import Config, project
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.completeness import find_incompleteness
from aggregator.operations import backup as backups
from aggregator.operations.takedown.unfinished import format_finishing_command, list_unfinished
from aggregator.utils.counts import pluralize


def make_backup(
    folder: Annotated[Path, typer.Argument(metavar="DIR", help="Where to store backups. Each gets a subdirectory.")],
    without_stories: Annotated[
        bool, typer.Option("--without-stories", help="On Elasticsearch: leave out what your snapshots have.")
    ] = False,
) -> None:
    """Back up the index, the archive, the digests and the project.

    Crawls can keep running. Archive files that the previous backup already has are hard-linked, so daily backups are
    cheap. Exits with status 3 if the backup lacks a file that could not be read, if the index is known to lack stories,
    or if a takedown is unfinished.

    Examples:

        aggregator backup /mnt/backups/aggregator
    """
    config = Config.load()
    if without_stories and config.embedded_dir:
        raise BadInput("--without-stories is only for Elasticsearch, whose snapshots have the stories; leave it out")
    log.start(Console(stderr=True), config.log_level)
    with open_project_index(config) as index:
        warnings = _list_unfinished_takedowns(index)
        if problem := find_incompleteness(index, config.archive_dir):
            warnings.append(f"keep your earlier backups; {problem.advice}")
        with spinner("copying the index") as progress:
            now = datetime.now(UTC)
            result = backups.create_backup(index, config, folder, now, progress, with_stories=not without_stories)
        if not problem and (hint := empty_index_hint(index, config)):  # often a cron job in the wrong directory
            print_message(hint)
    if sys.stderr.isatty():  # cron would mail this every night
        copied = format_size(result.copied_bytes)
        print_message(f"{len(result.manifest.files)} files, {result.linked} of them linked, {copied} copied")
    for link in result.outside_links:
        print_message(f"note: {str(link)!r} is not in the backup: it is a link that leads out of the project")
    for message in (*result.manifest.omissions, *warnings):
        print_message(message)
    print_lines([str(result.path)])
    if result.manifest.omissions or warnings:
        print_message("the backup has everything else; correct this, and make another")
        raise typer.Exit(exit_status.NEEDS_ATTENTION)


def _list_unfinished_takedowns(index: Index) -> list[str]:
    """Return a warning for each takedown whose stories may still be in the index, the archive or a digest."""
    return [
        f"the backup may have what an unfinished takedown is to delete; run `{format_finishing_command(takedown)}`"
        for takedown in list_unfinished(index)
    ]


def restore_backup(
    folder: Annotated[
        Path, typer.Argument(metavar="DIR", help="A backup, or a directory of backups to use the latest.")
    ],
    check: Annotated[bool, typer.Option("--check", help="Only verify the backup.")] = False,
) -> None:
    """Verify a backup and restore it into an empty project.

    In an empty directory, the project's own files are restored first. An existing project keeps its own, and its
    settings determine where the data goes. Existing data is never overwritten, and a server that has stories keeps
    them, unless the backup has their takedown. If a restore is interrupted, run the same command again. Exits
    with status 3 if the backup is known to lack stories.

    Examples:

        aggregator restore /mnt/backups/aggregator --check

        aggregator restore /mnt/backups/aggregator/20261125T020000Z
    """
    path = backups.find_latest_backup(folder)
    with spinner(f"verifying {path}"):
        manifest = backups.verify_backup(path)
    print_message(f"{path} is intact: {len(manifest.files)} files from {manifest.made:%Y-%m-%d %H:%M} UTC")
    for omission in manifest.omissions:
        print_message(omission)
    lack = _describe_lack(path, manifest)
    if lack:
        print_message(lack)
    errors = () if check else _restore(path, manifest)
    for error in errors:
        print_message(error)
    if lack and not check:
        print_message(lack)  # again, because the steps after a restore have come in between
    if lack or errors:
        raise typer.Exit(exit_status.NEEDS_ATTENTION)


def _describe_lack(path: Path, manifest: backups.Manifest) -> str:
    """Return a warning with advice if the backup lacks stories, or else an empty string.

    An earlier backup is only suggested and never taken instead, because it would bring back the stories of later
    takedowns.
    """
    if not backups.lacks_stories(path, manifest):
        return ""
    warning = "warning: this backup lacks stories, because its index was not whole when it was made"
    if earlier := backups.find_earlier_whole_backup(path.absolute()):
        return f"{warning}; to get them, restore {earlier} instead, into an empty folder and an empty index"
    return f"{warning}; after the restore, `aggregator replay --all` brings back those that its archive has"


def _restore(path: Path, manifest: backups.Manifest) -> tuple[str, ...]:
    """Restore a backup and print the next steps. Returns an error for each story that the index has rejected."""
    if not project.is_inside_project(Path.cwd()):
        backups.restore_project(path, manifest, Path.cwd())
    with spinner("copying") as progress:
        stories = backups.restore(path, manifest, Config.load(), progress)
    print_message(f"restored; check it with `aggregator doctor`. {_describe_index(manifest, stories)}")
    print_message("if you have undone a takedown since the backup, run `aggregator forget --undo` again first")
    print_message("repeat the changes to spiders, and each `aggregator replay --reselect`, made since the backup")
    print_message("if a later archive has survived, add its files to ARCHIVE_DIR, and run `aggregator replay --all`")
    print_message("before you start the scheduler, repeat the takedowns and corrections made since the backup")
    print_message(
        "then run `aggregator crawl` and `aggregator watch skip --until TIME`, with the time at which the lost index "
        "stopped working, so that nothing is sent twice"
    )
    return stories.errors if stories else ()


def _describe_index(manifest: backups.Manifest, stories: backups.RestoredStories | None) -> str:
    if manifest.index == "embedded":
        return "Run `aggregator index rebuild`, or the first search starts to rebuild the full-text index"
    if not manifest.has_stories:
        return (
            "The backup has no stories from Elasticsearch\n"
            "if the server has lost them, restore its snapshot, or run `aggregator replay --all`"
        )
    if stories is None:
        return (
            "The index still has stories, so those of the backup were not restored\n"
            "to get them, set INDEX to a new name, and restore into another empty folder"
        )
    return f"The index has got {pluralize(stories.count, 'story', 'stories')}"
