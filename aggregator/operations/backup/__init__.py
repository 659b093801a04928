"""Creates, verifies and restores backups of everything that can't be crawled again."""

from aggregator.operations.backup.creating import BackupResult, create_backup
from aggregator.operations.backup.lacking import find_earlier_whole_backup, lacks_stories
from aggregator.operations.backup.manifest import Manifest
from aggregator.operations.backup.restoring import find_latest_backup, restore, restore_project, verify_backup
from aggregator.operations.backup.server_index import RestoredStories

__all__ = [
    "BackupResult",
    "Manifest",
    "RestoredStories",
    "create_backup",
    "find_earlier_whole_backup",
    "find_latest_backup",
    "lacks_stories",
    "restore",
    "restore_project",
    "verify_backup",
]
