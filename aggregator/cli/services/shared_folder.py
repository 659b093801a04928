"""The temporary folder in which the workers of a server keep their measurements and their turns at picture hosts."""

import fcntl
import logging
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from aggregator.operations.metrics.workers import is_shared, share_metrics
from aggregator.utils.file_locks import open_directory

log = logging.getLogger(__name__)


class SharedFolder:
    """Provides a folder to the workers that start from now on, and a new one if a cleaner has deleted its files."""

    def __init__(self) -> None:
        self._folders = ExitStack()
        self._path = self._create()

    def renew_if_cleaned(self) -> bool:
        """Create a new folder if files have been deleted. Return whether the workers must be replaced to use it."""
        if is_shared(self._path):
            return False
        try:
            self._path = self._create()
        except OSError:  # the workers can go on without it, and the next call tries again
            return False
        log.warning("the temporary files of the workers were deleted, so the workers are replaced one after the other")
        return True

    def close(self) -> None:
        """Delete all folders."""
        self._folders.close()

    def _create(self) -> Path:
        with ExitStack() as stack:
            path = Path(stack.enter_context(TemporaryDirectory(prefix="aggregator-serve-")))
            fcntl.flock(stack.enter_context(open_directory(path)), fcntl.LOCK_SH)  # systemd then leaves it alone
            share_metrics(path)
            self._folders.push(stack.pop_all())
        return path
