"""`aggregator archive import`, from files, URLs and a mock of Common Crawl's server."""

import gzip
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.crawl.web_archives.cc_news import CcNewsMonth
from aggregator.crawl.web_archives.importer import ArchiveImporter
from aggregator.errors import BadInput, ForbiddenAddress
from aggregator.fetch.download import DownloadFailed, FileDownload
from aggregator.index import open_index
from aggregator.model import Page
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.foreign_pages import SiteFinder
from aggregator.pipeline.stats.history import load_histories
from aggregator.runs import ProjectRun, replay
from aggregator.spiders.base import NewsSpider
from tests.support.archived_pages import list_stored_stories, write_unfinished_file
from tests.support.articles import make_article_html
from tests.support.file_server import FileServer
from tests.support.mock_site import MockSite
from tests.support.project import Project
from tests.support.warc_files import HTML, make_http_response, make_wacz, make_warc_gz, make_warc_record

MONTH = "/crawl-data/CC-NEWS/2026/11"
URL = "https://quay.example/stars/bakery"


class Quay(NewsSpider):
    name = "quay"
    feeds = ("https://quay.example/feed",)
    sections = ("stars",)


@pytest.fixture
def config(config: Config) -> Config:
    """The settings of conftest.py, with the spider of this module."""
    return config.model_copy(update={"spider_modules": (__name__,)})


def make_response_record(url: str, text: str = "The old text.") -> bytes:
    return make_warc_record(
        "response",
        url,
        make_http_response(gzip.compress(make_article_html(text).encode()), HTML, "Content-Encoding: gzip"),
    )


def test_a_page_belongs_to_the_site_that_would_crawl_it() -> None:
    urls = URL, "https://quay.example/sport/match", "https://other.example/a", "dns:quay.example"
    assert [SiteFinder([Quay]).find(url) for url in urls] == ["quay", "", "", ""]
    names = [SiteFinder([Quay], any_site=True).find(url) for url in urls]
    assert names == ["quay", "quay.example", "other.example", ""]


def test_an_imported_story_is_marked_as_history_until_a_crawl_fetches_it(
    config: Config, file_server: FileServer
) -> None:
    file_server.files["/a.wacz"] = make_wacz(
        make_warc_gz(make_response_record(URL), make_response_record("https://other.example/a"))
    )
    importer, source = ArchiveImporter(config, ProjectRun), f"http://{file_server.address}/a.wacz"
    assert importer.import_archive(source).scan.skipped == {"other site": 1}
    replay(config, runs.list_files(config.archive_dir, runs.DONE))
    assert [(story.site, story.is_history) for story in list_stored_stories(config)] == [("quay", True)]
    index = open_index(config.index)
    assert list(index.get_pages([URL])) == [None]  # so it is neither fetched again, nor ignored in a feed
    assert not list(load_histories(index))
    index.close()

    replay(
        config,
        [
            write_unfinished_file(
                config, Page(URL, make_article_html("The new text.").encode(), "quay", datetime.now(UTC))
            )
        ],
    )
    (live,) = list_stored_stories(config)
    assert live.is_history is False
    assert live.first_seen == datetime(2026, 11, 2, 10, tzinfo=UTC)
    assert importer.import_archive(source).site_counts["quay"].not_due == 1
    assert list_stored_stories(config) == [live]


def test_a_foreign_file_in_the_archive_is_replayed_as_history(config: Config) -> None:
    path = config.archive_dir / runs.INCOMING / "wget.warc.gz"
    path.parent.mkdir(parents=True)
    path.write_bytes(make_warc_gz(make_warc_record("warcinfo", "", b"software: wget"), make_response_record(URL)))
    replay(config, [path])
    (story,) = list_stored_stories(config)
    assert story.site == "quay"
    assert story.is_history is True
    assert "brass band" in story.body


def test_an_interrupted_download_is_resumed(config: Config, file_server: FileServer) -> None:
    file_server.files["/big"] = bytes(range(250))
    file_server.faults["/big"] = ["busy", "cut", "busy", "cut"]
    with FileDownload(f"http://{file_server.address}/big", config) as download:
        assert download.readall() == file_server.files["/big"]
    assert [byte_range for _, byte_range in file_server.requests] == ["", "", "bytes=100-", "bytes=100-", "bytes=200-"]


@pytest.mark.parametrize(("faults", "reason"), [(["cut", "no ranges"], "cannot continue"), (["busy"] * 9, "HTTP 503")])
def test_a_download_that_cannot_finish_raises_with_the_reason(
    config: Config, file_server: FileServer, faults: list[str], reason: str
) -> None:
    file_server.files["/big"], file_server.faults["/big"] = bytes(250), list(faults)
    with (
        pytest.raises(DownloadFailed, match=reason),
        FileDownload(f"http://{file_server.address}/big", config) as download,
    ):
        download.readall()


def test_a_download_is_not_redirected_to_a_private_address(
    config: Config, file_server: FileServer, site: MockSite
) -> None:
    file_server.faults["/big"] = [site.url("/secret")]
    with pytest.raises(ForbiddenAddress):
        FileDownload(f"http://{file_server.address}/big", config)
    assert site.requests == []


@pytest.mark.parametrize("month", ["2026-13", "2016-07", "november"])
def test_an_invalid_month_is_rejected(config: Config, file_server: FileServer, month: str) -> None:
    with pytest.raises(BadInput, match="YYYY-MM"):
        CcNewsMonth(config, month, (), f"http://{file_server.address}")


def test_importing_a_month_reports_its_size_and_resumes_after_a_failure(
    tmp_path: Path, file_server: FileServer
) -> None:
    paths = [f"{MONTH}/CC-NEWS-2026110{day}000000-0000{day}.warc.gz" for day in (3, 2, 1)]
    file_server.files[f"{MONTH}/warc.paths.gz"] = gzip.compress("\n".join(path[1:] for path in paths).encode())
    file_server.files[paths[0]] = make_warc_gz(
        make_response_record(f"{URL}-1"), make_response_record("https://other.example/a")
    )
    project = Project(tmp_path, file_server.address)
    project.add_site("quay", feeds=Quay.feeds)
    command = "archive", "import", "--cc-news", "2026-11", "--mirror", f"http://{file_server.address}"
    settings = {"READ_STAGES": "tests.support.faulty_stages.FaultyStage", "READ_PROCESSES": "1", "DOWNLOAD_DELAY": "0"}

    first = project.run(*command, **settings)
    assert first.status == 1
    assert first.err.startswith("3 files to download, about ")
    assert "same command" in " ".join(first.err.split())

    file_server.files[paths[1]] = make_warc_gz(make_response_record(f"{URL}-2"), make_response_record(f"{URL}-lost"))[
        :-50
    ]
    file_server.files[paths[2]] = make_warc_gz(make_response_record(f"{URL}-3"))
    file_server.faults[paths[2]] = ["busy"] * 10
    file_server.requests.clear()
    second = project.run(*command, **settings)
    assert second.status == 3
    assert "1 already imported" in second.err
    assert "its end is missing" in second.err
    assert paths[0] not in dict(file_server.requests)
    assert sorted(project.stories()) == [f"{URL}-{number}" for number in (1, 2, 3)]


def test_a_page_beyond_the_download_limit_is_skipped(config: Config, tmp_path: Path) -> None:
    path = tmp_path / "pages.warc.gz"
    path.write_bytes(make_warc_gz(make_response_record(URL)))
    importer = ArchiveImporter(config.model_copy(update={"download_maxsize": 10}), ProjectRun)
    assert importer.import_archive(str(path)).scan.skipped == {"too large": 1}


def test_a_page_that_is_too_large_when_unpacked_is_not_imported(config: Config, tmp_path: Path) -> None:
    config = config.model_copy(update={"download_maxsize": 20_000})
    long_page = make_response_record(f"{URL}-at-length", "The old text. " * 2000)
    path = tmp_path / "a.warc.gz"
    path.write_bytes(make_warc_gz(long_page, make_response_record(URL)))
    ArchiveImporter(config, ProjectRun).import_archive(str(path))
    assert [story.url for story in list_stored_stories(config)] == [URL]
