"""Finds out whether a backup is known to lack stories, because its index was not whole when it was made."""

import sqlite3
from contextlib import closing, suppress
from pathlib import Path

from aggregator.errors import BadInput
from aggregator.index.completeness import UNFINISHED_COPY
from aggregator.index.lost_stories import LOSS_KEY, LOSS_NOTICED
from aggregator.operations.backup.manifest import DATABASE_PATH, Manifest, list_backups, open_read_only

LACKS_STORIES = "the backup lacks stories"  # the start of such an omission in a manifest


def lacks_stories(backup: Path, manifest: Manifest) -> bool:
    """Ask the manifest, and then the marks in the backup's database, because release 0.20 recorded no omission."""
    if any(omission.startswith(LACKS_STORIES) for omission in manifest.omissions):
        return True
    select = "SELECT 1 FROM register WHERE (kind, key) = (?, ?) OR kind = ?"
    with suppress(sqlite3.Error), closing(open_read_only(backup / DATABASE_PATH)) as db:  # `verify_backup` finds damage
        return db.execute(select, (LOSS_NOTICED.kind, LOSS_KEY, UNFINISHED_COPY)).fetchone() is not None
    return False


def find_earlier_whole_backup(backup: Path) -> Path | None:
    """Return the latest backup before this one in its folder that has stories, and is not known to lack any."""
    earlier = [path for path in list_backups(backup.parent) if path.name < backup.name]
    for path in reversed(earlier):
        with suppress(BadInput):
            manifest = Manifest.read(path)
            if manifest.has_stories and not lacks_stories(path, manifest):
                return path
    return None
