"""Pages and archive files for the tests of the page archive."""

from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from aggregator.model import Page
from aggregator.pipeline.archive.runs import DONE, ArchiveWriter, list_files

FETCHED = datetime(2026, 11, 23, 8, 30, 15, 123456, tzinfo=UTC)


def make_numbered_page(number: int = 1, **fields: Any) -> Page:
    """Return a page whose URL and body contain the number."""
    body = f"<p>Page {number}</p>".encode() * 500
    return Page(**{"url": f"https://news.example/{number}", "body": body, "site": "news", "fetched": FETCHED, **fields})


def write_archive(folder: Path, page_count: int) -> Path:
    """Archive that many pages in one run, and return the archive's first finished file."""
    with ArchiveWriter(folder) as writer:
        for number in range(page_count):
            writer.write(make_numbered_page(number))
    return list_files(folder, DONE)[0]


def write_past_run(folder: Path, *pages: Page) -> Path:
    """Archive the pages in a run that started with the earliest of them, and return its file."""
    with ArchiveWriter(folder) as writer:
        for page in pages:
            writer.write(page)
    start = min(page.fetched for page in pages)
    return writer.path.rename(writer.path.with_name(f"{start:%Y%m%dT%H%M%SZ}-{writer.path.name.partition('-')[2]}"))
