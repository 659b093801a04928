"""Keeps the pages of a run that could not be processed, and logs why."""

import logging
from pathlib import Path
from threading import Lock

from aggregator.model import Page
from aggregator.pipeline.archive.runs import QUARANTINE, ArchiveWriter

log = logging.getLogger(__name__)


class FailedPages:
    """The quarantine file of one run, and the tracebacks that the run has logged."""

    def __init__(self, archive_dir: Path) -> None:
        self._archive_dir = archive_dir
        self._file: ArchiveWriter | None = None  # opened for the first page, because most runs have none
        self._lock = Lock()
        self._logged_errors: set[tuple[str, type]] = set()  # each is a pipeline and the type of its error

    def quarantine(self, page: Page, error: str) -> None:
        """Write a page to the quarantine file, with its error. Any thread may call this. Raises ArchiveFull."""
        with self._lock:
            if self._file is None:
                self._file = ArchiveWriter(self._archive_dir, QUARANTINE)
        self._file.write(page, error)

    def log_traceback(self, page: Page, pipeline: str, error: BaseException) -> None:
        """Log the traceback of an error, unless this pipeline has already raised one of the same type."""
        if (pipeline, type(error)) in self._logged_errors:
            return
        self._logged_errors.add((pipeline, type(error)))
        message = "the pipeline %s failed; its traceback is logged only for the first page, which is %s"
        log.error(message, pipeline, page.url, exc_info=error)

    @property
    def path(self) -> Path | None:
        """The quarantine file, or None if no page was quarantined."""
        return self._file.path if self._file else None

    def close(self) -> Path | None:
        """Close the quarantine file and return its path, or None if no page was quarantined."""
        if self._file:
            self._file.close(is_done=False)
        return self.path
