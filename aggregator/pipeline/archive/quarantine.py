"""Pages that could not be processed. They are kept with their error until the user replays or drops them."""

import logging
from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path
from threading import Lock

from aggregator.errors import BadInput
from aggregator.model import Page
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.page_removal import remove_pages
from aggregator.pipeline.archive.runs import QUARANTINE, ArchiveWriter
from aggregator.utils.files import save

ID_CHARS = 10  # among a thousand pages, the chance of a collision is one in two million
REPLAY_NOTE = " (first failed in a replay)"  # ends the error of a page that its crawl could process
DROPPED_FILE = "dropped.txt"  # in the quarantine folder; it has the ids of the pages that the user has given up
log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class QuarantinedPage:
    """id: stays the same when the page moves to another file. path: the file that it is in now."""

    id: str
    page: Page
    error: str
    path: Path


def list_pages(folder: Path) -> Iterator[QuarantinedPage]:
    """Yield the quarantined pages, the oldest first. Files that a running crawl is still writing are skipped."""
    for path in runs.unlocked_files(folder, QUARANTINE):
        for record in runs.read_records(path):
            yield QuarantinedPage(_page_id(record.page), record.page, record.error, path)


def find(folder: Path, ids: Collection[str]) -> tuple[QuarantinedPage, ...]:
    """Return the quarantined pages with these ids. Raises BadInput if one is unknown or ambiguous.

    A prefix of an id is enough.
    """
    pages = [page for page in list_pages(folder) if page.id.startswith(tuple(ids))]
    for prefix in ids:
        matches = sorted({page.id for page in pages if page.id.startswith(prefix)})
        if not prefix or not matches:
            raise BadInput(f"page {prefix!r} is not in quarantine. Run `aggregator quarantine list` to see the ids")
        if len(matches) > 1:
            raise BadInput(f"page {prefix!r} may be {' or '.join(matches[:3])}. Give more characters of the id")
    return tuple(pages)


def drop(folder: Path, ids: Collection[str]) -> int:
    """Delete pages from the quarantine, and return how many. Raises BadInput, ArchiveFull."""
    pages = find(folder, ids)
    count = _remove(pages)
    dropped_ids = _load_dropped_ids(folder).union(page.id for page in pages)
    with suppress(BadInput):  # a full disk must not keep pages from being dropped
        save(folder / QUARANTINE / DROPPED_FILE, [f"{id}\n" for id in sorted(dropped_ids)])
    return count


def move_to_new_file(folder: Path, ids: Collection[str]) -> Path:
    """Move pages into a new quarantine file, so that only they are replayed. Raises BadInput, ArchiveFull."""
    pages = find(folder, ids)
    unique_pages = {quarantined.id: quarantined for quarantined in pages}.values()
    writer = ArchiveWriter(folder, QUARANTINE)
    try:
        for quarantined in unique_pages:
            writer.write(quarantined.page, quarantined.error)
        writer.flush()  # before the only other copies go
        _remove(pages)
    finally:
        writer.close(is_done=False)
    return writer.path


def _remove(pages: Collection[QuarantinedPage]) -> int:
    ids = {page.id for page in pages}
    paths = sorted({page.path for page in pages})
    return sum(remove_pages(path, lambda record: _page_id(record.page) in ids) for path in paths)


def _load_dropped_ids(folder: Path) -> set[str]:
    try:
        return set((folder / QUARANTINE / DROPPED_FILE).read_text(encoding="ascii", errors="replace").split())
    except OSError:  # there are none, or a replay reports these pages once more
        return set()


def _load_expected_failures(folder: Path) -> set[str]:
    """Return the ids of the pages that a crawl has put into quarantine, and of those that the user has dropped."""
    ids = _load_dropped_ids(folder)
    for path in runs.list_files(folder, QUARANTINE):  # including the one that this process is replaying
        with suppress(OSError):  # another process may have moved it
            records = runs.read_records(path)
            ids.update(_page_id(record.page) for record in records if not record.error.endswith(REPLAY_NOTE))
    return ids


def _page_id(page: Page) -> str:
    return sha256(f"{page.fetched.isoformat()} {page.requested} {page.url}".encode()).hexdigest()[:ID_CHARS]


class FailedPages:
    """The quarantine file of one run, and the tracebacks that the run has logged.

    is_replay: set this if the user has asked for a replay, so that its failures can be told from those of crawls.
    new_failures: the ids of the pages on which such a replay has failed, although their crawl had not.
    """

    def __init__(self, archive_dir: Path) -> None:
        self.is_replay = False
        self.new_failures: set[str] = set()
        self._expected_failures: set[str] = set()
        self._archive_dir = archive_dir
        self._file: ArchiveWriter | None = None  # opened for the first page, because most runs have none
        self._lock = Lock()
        self._logged_errors: set[tuple[str, type]] = set()  # each is a pipeline and the type of its error

    def quarantine(self, page: Page, error: str) -> None:
        """Write a page to the quarantine file, with its error. Any thread may call this. Raises ArchiveFull."""
        with self._lock:
            if self._file is None:
                if self.is_replay:
                    self._expected_failures = _load_expected_failures(self._archive_dir)
                self._file = ArchiveWriter(self._archive_dir, QUARANTINE)
        if self.is_replay and _page_id(page) not in self._expected_failures:
            self.new_failures.add(_page_id(page))
            error += REPLAY_NOTE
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
