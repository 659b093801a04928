"""`aggregator archive import`: from files, URLs and a double of Common Crawl's server into the index."""

import gzip
import threading
from collections.abc import Iterator
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from aggregator.archive import runs
from aggregator.config import Config
from aggregator.errors import BadInput, ForbiddenAddress
from aggregator.fetch.download import DownloadFailed, FileDownload
from aggregator.index import open_index
from aggregator.model import Page
from aggregator.operations.crawl_history import load_histories
from aggregator.pipeline.foreign_pages import SiteFinder
from aggregator.pipeline.history.cc_news import CcNewsMonth
from aggregator.pipeline.history.importer import ArchiveImporter
from aggregator.pipeline.reprocess.replay import replay
from aggregator.spiders.base import NewsSpider
from tests.archive.foreign_files import HTML, http, record, wacz, warc_gz
from tests.pipeline.house import House
from tests.pipeline.reprocess.test_replay import left_behind, stored
from tests.pipeline.test_own_pipelines import article
from tests.spiders.paper import Paper

MONTH = "/crawl-data/CC-NEWS/2026/11"
URL = "https://quay.example/stars/bakery"


class Quay(NewsSpider):
    name = "quay"
    feeds = ("https://quay.example/feed",)
    sections = ("stars",)


class FileServer(ThreadingHTTPServer):
    """Serves `files` with ranges. faults: by path, what happens to its next requests. requests: (path, range)."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), FileHandler)
        self.address = f"127.0.0.1:{self.server_port}"
        self.files: dict[str, bytes] = {}
        self.faults: dict[str, list[str]] = {}
        self.requests: list[tuple[str, str]] = []


class FileHandler(BaseHTTPRequestHandler):
    server: FileServer

    def do_GET(self) -> None:
        self.server.requests.append((self.path, self.headers.get("Range", "")))
        fault = (self.server.faults.get(self.path) or [""]).pop(0)
        body = self.server.files.get(self.path)
        if fault.startswith("http"):
            self.send_response(302)
            self.send_header("Location", fault)
            self.end_headers()
        elif body is None or fault == "busy":
            self.send_error(503 if fault else 404)
        else:
            start = 0 if fault == "no ranges" else int(self.headers.get("Range", "bytes=0-")[6:-1])
            self.send_response(206 if start else 200)
            self.send_header("Content-Length", str(len(body) - start))
            self.send_header("Content-Range", f"bytes {start}-{len(body) - 1}/{len(body)}")
            self.send_header("Connection", "close")
            self.end_headers()
            self.wfile.write(body[start : start + 100] if fault == "cut" else body[start:])

    def log_message(self, format: str, *args: object) -> None:
        """`requests` is the log."""


@pytest.fixture
def files() -> Iterator[FileServer]:
    with FileServer() as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture
def config(tmp_path: Path, files: FileServer) -> Config:
    values = {"index": f"embedded:{tmp_path / 'index'}", "archive_dir": tmp_path / "archive", "read_processes": 1}
    values |= {"read_stages": ("tests.odd_stages.Odd",), "spider_modules": (__name__,), "download_delay": 0}
    return Config.load().model_copy(update=values | {"allowed_private_hosts": (files.address,)})


def response(url: str, text: str = "The old text.") -> bytes:
    return record("response", url, http(gzip.compress(article(text).encode()), HTML, "Content-Encoding: gzip"))


def test_a_page_belongs_to_the_site_that_would_crawl_it() -> None:
    urls = URL, "https://quay.example/sport/match", "https://other.example/a", "dns:quay.example"
    assert [SiteFinder([Quay]).find(url) for url in urls] == ["quay", "", "", ""]
    found = [SiteFinder([Quay], any_site=True).find(url) for url in urls]
    assert found == ["quay", "quay.example", "other.example", ""]


def test_history_stays_history_until_a_crawl_fetches_it(config: Config, files: FileServer) -> None:
    files.files["/a.wacz"] = wacz(warc_gz(response(URL), response("https://other.example/a")))
    importer, source = ArchiveImporter(config), f"http://{files.address}/a.wacz"
    assert importer.import_archive(source).scan.skipped == {"other site": 1}
    replay(config, runs.list_files(config.archive_dir, runs.DONE))
    assert [(story.site, story.is_history) for story in stored(config)] == [("quay", True)]
    index = open_index(config.index)
    assert list(index.get_pages([URL])) == [None]  # so it is neither fetched again, nor ignored in a feed
    assert not list(load_histories(index))
    index.close()

    replay(config, [left_behind(config, Page(URL, article("The new text.").encode(), "quay", datetime.now(UTC)))])
    (live,) = stored(config)
    assert live.is_history is False
    assert live.first_seen == datetime(2026, 11, 2, 10, tzinfo=UTC)
    assert importer.import_archive(source).tallies["quay"].not_due == 1
    assert stored(config) == [live]


def test_a_foreign_file_in_the_archive_is_replayed_as_history(config: Config) -> None:
    path = config.archive_dir / runs.INCOMING / "wget.warc.gz"
    path.parent.mkdir(parents=True)
    path.write_bytes(warc_gz(record("warcinfo", "", b"software: wget"), response(URL)))
    replay(config, [path])
    assert [(story.site, story.is_history, "brass band" in story.body) for story in stored(config)] == [
        ("quay", True, True)
    ]


def test_a_download_continues_where_it_broke(config: Config, files: FileServer) -> None:
    files.files["/big"] = bytes(range(250))
    files.faults["/big"] = ["busy", "cut", "busy", "cut"]
    with FileDownload(f"http://{files.address}/big", config) as download:
        assert download.readall() == files.files["/big"]
    assert [asked for _, asked in files.requests] == ["", "", "bytes=100-", "bytes=100-", "bytes=200-"]


@pytest.mark.parametrize(("faults", "reason"), [(["cut", "no ranges"], "cannot continue"), (["busy"] * 9, "HTTP 503")])
def test_a_download_that_cannot_end_says_why(config: Config, files: FileServer, faults: list[str], reason: str) -> None:
    files.files["/big"], files.faults["/big"] = bytes(250), list(faults)
    with pytest.raises(DownloadFailed, match=reason), FileDownload(f"http://{files.address}/big", config) as download:
        download.readall()


def test_a_download_is_not_redirected_to_a_private_address(config: Config, files: FileServer, paper: Paper) -> None:
    files.faults["/big"] = [paper.url("/secret")]
    with pytest.raises(ForbiddenAddress):
        FileDownload(f"http://{files.address}/big", config)
    assert paper.asked == []


@pytest.mark.parametrize("month", ["2026-13", "2016-07", "november"])
def test_a_month_must_exist(config: Config, files: FileServer, month: str) -> None:
    with pytest.raises(BadInput, match="YYYY-MM"):
        CcNewsMonth(config, month, (), f"http://{files.address}")


def test_a_month_is_announced_streamed_and_resumed(tmp_path: Path, files: FileServer) -> None:
    paths = [f"{MONTH}/CC-NEWS-2026110{day}000000-0000{day}.warc.gz" for day in (3, 2, 1)]
    files.files[f"{MONTH}/warc.paths.gz"] = gzip.compress("\n".join(path[1:] for path in paths).encode())
    files.files[paths[0]] = warc_gz(response(f"{URL}-1"), response("https://other.example/a"))
    house = House(tmp_path, files.address)
    house.site("quay", feeds=Quay.feeds)
    command = "archive", "import", "--cc-news", "2026-11", "--mirror", f"http://{files.address}"
    settings = {"READ_STAGES": "tests.odd_stages.Odd", "READ_PROCESSES": "1", "DOWNLOAD_DELAY": "0"}

    first = house.begin(*command, **settings).end()
    assert first.status == 1
    assert first.err.startswith("3 files to download, about ")
    assert "same command" in " ".join(first.err.split())

    files.files[paths[1]] = warc_gz(response(f"{URL}-2"), response(f"{URL}-lost"))[:-50]
    files.files[paths[2]] = warc_gz(response(f"{URL}-3"))
    files.faults[paths[2]] = ["busy"] * 10
    files.requests.clear()
    second = house.begin(*command, **settings).end()
    assert second.status == 3
    assert "1 already imported" in second.err
    assert "its end is missing" in second.err
    assert paths[0] not in dict(files.requests)
    assert sorted(house.stories()) == [f"{URL}-{number}" for number in (1, 2, 3)]
