"""Helpers for tests that replay archived pages into an index, without a crawl."""

from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.index.query.nodes import Everything
from aggregator.model import Page, Story
from aggregator.pipeline.archive.runs import ArchiveWriter

FETCHED = datetime(2026, 11, 23, 12, tzinfo=UTC)


def make_replay_config(folder: Path) -> Config:
    """Return settings with an index and an archive in *folder*, and `FaultyStage` in place of the extractor."""
    return Config.load().model_copy(
        update={
            "index": f"embedded:{folder / 'index'}",
            "archive_dir": folder / "archive",
            "read_stages": ("tests.support.faulty_stages.FaultyStage", "pipelines.dedupe.Dedupe"),
            "read_processes": 1,
            "duplicate_min_words": 3,
        }
    )


def make_archived_page(name: str, text: str, *, minutes: int = 0, site: str = "news", status: int = 200) -> Page:
    """Return a page that was fetched *minutes* after FETCHED."""
    html = f"<html><head><title>t</title></head><body><p>{text}</p></body></html>"
    fetched = FETCHED + timedelta(minutes=minutes)
    return Page(f"https://{site}.example/{name}", html.encode(), site, fetched, status, {"etag": f'"{name}"'})


def make_long_text(number: int) -> str:
    """Return a text that is long enough for duplicate detection. Different numbers give unrelated texts."""
    return " ".join(f"told{number}of{n}" for n in range(30))


def write_unfinished_file(config: Config, *pages: Page) -> Path:
    """Write the archive file that a killed run would leave behind, and return its path."""
    writer = ArchiveWriter(config.archive_dir)
    for page in pages:
        writer.write(page)
    writer.close(is_done=False)
    return writer.path


def list_stored_stories(config: Config) -> list[Story]:
    with closing(open_index(config.index)) as index:
        return list(index.scan(Everything()))
