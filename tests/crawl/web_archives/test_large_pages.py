"""The pages of another program's archive take a limited amount of memory."""

import gzip
from pathlib import Path
from unittest.mock import AsyncMock

import pytest

from aggregator.config import Config
from aggregator.crawl.web_archives.importer import ArchiveImporter
from aggregator.pipeline.archive import runs
from aggregator.runs import ProjectRun, replay
from tests.support.archived_pages import list_stored_stories
from tests.support.articles import make_article_html
from tests.support.warc_files import HTML, make_http_response, make_warc_gz, make_warc_record

URL = "https://quay.example/stars/bakery"
PAGE = make_article_html("It rained. " * 1000).encode()


def make_response_record(url: str) -> bytes:
    return make_warc_record("response", url, make_http_response(gzip.compress(PAGE), HTML, "Content-Encoding: gzip"))


def test_large_pages_are_imported_in_small_batches(
    config: Config, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = tmp_path / "pages.warc.gz"
    path.write_bytes(make_warc_gz(*(make_response_record(f"{URL}-{number}") for number in range(5))))
    import_pages = AsyncMock()
    monkeypatch.setattr("aggregator.crawl.web_archives.importer._import_pages", import_pages)
    monkeypatch.setattr("aggregator.crawl.web_archives.importer.MAX_BATCH_BYTES", 1.5 * len(PAGE))
    ArchiveImporter(config, ProjectRun, any_site=True).import_archive(str(path))
    assert [len(call.args[1]) for call in import_pages.await_args_list] == [2, 2, 1]


@pytest.mark.parametrize(("max_bytes", "story_count"), [(100_000, 1), (5000, 0)])
def test_a_foreign_page_in_the_archive_is_not_unpacked_beyond_the_download_limit(
    config: Config, max_bytes: int, story_count: int
) -> None:
    path = config.archive_dir / runs.INCOMING / "pages.warc.gz"
    path.parent.mkdir(parents=True)
    path.write_bytes(make_warc_gz(make_response_record(URL)))
    replay(config.model_copy(update={"download_maxsize": max_bytes}), [path])
    assert len(list_stored_stories(config)) == story_count
