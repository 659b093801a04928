"""`aggregator backup` and `aggregator restore`."""

import sys
from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated

import typer
from rich.console import Console

from aggregator.cli.arguments.opened import emptiness, opened
from aggregator.cli.finding.stats import readable
from aggregator.cli.terminal import log
from aggregator.cli.terminal.output import data, doing, note
from aggregator.config import Config, project


def backup(
    folder: Annotated[Path, typer.Argument(metavar="DIR", help="Folder of backups; each is a folder in it.")],
) -> None:
    """Back up the index, the archive, the digests, and the project with its people; crawls may go on.

    Archive files that the backup before has are linked to, so that it costs little to make one every day.
    Stories on Elasticsearch are not in it: take snapshots there.

    Examples:

        aggregator backup /mnt/backups/aggregator
    """
    from aggregator.operations.backup import create_backup

    config = Config.load()
    log.start(Console(stderr=True), config.log_level)
    with opened(config) as index:
        with doing("copying the index") as progress:
            made = create_backup(index, config, folder, datetime.now(UTC), progress)
        if told := emptiness(index, config):  # as in a line of cron that is in another folder
            note(told)
    if sys.stderr.isatty():  # cron would send it as a mail each night
        note(f"{len(made.manifest.files)} files, {made.linked} of them linked, {readable(made.copied_bytes)} copied")
    if made.manifest.index == "elasticsearch":
        note("the stories are on Elasticsearch and not in it; see docs/elasticsearch.md for snapshots")
    data([f"{made.path}\n"])


def restore(
    folder: Annotated[Path, typer.Argument(metavar="DIR", help="A backup, or a folder of them: then the latest.")],
    check: Annotated[bool, typer.Option("--check", help="Only say whether it is whole.")] = False,
) -> None:
    """Restore a backup into an empty project, after every byte of it was checked.

    In an empty folder that is no project the settings and sites of the backup come first. In a project its own stay,
    and say where the rest goes. What is there already is never written over.

    Examples:

        aggregator restore /mnt/backups/aggregator --check

        aggregator restore /mnt/backups/aggregator/20261125T020000Z
    """
    from aggregator.operations import backup as backups

    path = backups.find_latest_backup(folder)
    with doing(f"checking every byte of {path}"):
        manifest = backups.verify_backup(path)
    note(f"{path} is whole: {len(manifest.files)} files of {manifest.made:%Y-%m-%d %H:%M} UTC")
    if check:
        return
    here = Path.cwd()
    if not any(project.is_project(one) for one in (here, *here.parents)):
        backups.restore_project(path, manifest, here)
    with doing("copying"):
        backups.restore(path, manifest, Config.load())
    note("restored; `aggregator doctor` looks it over, the first search finds the stories when they are indexed anew")
