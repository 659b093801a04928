"""Pages that could not be processed. They are kept with their error until the user replays or drops them."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path

from aggregator.errors import BadInput
from aggregator.model import Page
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.page_removal import remove_pages
from aggregator.pipeline.archive.runs import QUARANTINE, ArchiveWriter

ID_CHARS = 10  # among a thousand pages, the chance of a collision is one in two million


@dataclass(frozen=True, slots=True)
class QuarantinedPage:
    """id: stays the same when the page moves to another file. path: the file that it is in now."""

    id: str
    page: Page
    error: str
    path: Path


def list_pages(folder: Path) -> Iterator[QuarantinedPage]:
    """The quarantined pages, the oldest first. Skips files that a running crawl is still writing."""
    for path in runs.unlocked_files(folder, QUARANTINE):
        for record in runs.read_records(path):
            yield QuarantinedPage(_page_id(record.page), record.page, record.error, path)


def find(folder: Path, ids: Collection[str]) -> tuple[QuarantinedPage, ...]:
    """The pages with these ids. A prefix of an id is enough. Raises BadInput if one is unknown or ambiguous."""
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
    return _remove(find(folder, ids))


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


def _page_id(page: Page) -> str:
    return sha256(f"{page.fetched.isoformat()} {page.requested} {page.url}".encode()).hexdigest()[:ID_CHARS]
