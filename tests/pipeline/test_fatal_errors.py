"""If settings, the index or the disk prevent a crawl, it exits with status 1 and one message, and loses nothing."""

import random
import socket
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.runs import DONE, INCOMING
from tests.support.exchange import STORY_HTML
from tests.support.mock_site import MockSite
from tests.support.project import CommandResult, Project

STORIES = 12
NOISE_BYTES = 300_000  # incompressible padding in each page
DISK_SPACE_BYTES = 1_500_000  # enough for only some of the pages
PEOPLE_WITH_SHARED_ALIAS = """
[[person]]
name = "Odalys Merrowick"
aliases = ["The Merrow"]

[[person]]
name = "Tavian Brightwater"
aliases = ["The Merrow"]
"""


@pytest.fixture
def project(project: Project, site: MockSite) -> Project:
    """A project with one site of large pages."""
    paths = [f"/story/{number}" for number in range(STORIES)]
    for number, path in enumerate(paths):
        noise = random.Random(number).randbytes(NOISE_BYTES // 2).hex()
        site.put(path, STORY_HTML.replace("opens a bakery", f"opens bakery {number}") + f"<!-- {noise} -->")
    project.add_site("daily", feeds=(site.add_feed("/feed", *paths),))
    return project


def flatten_stderr(result: CommandResult) -> str:
    """Return stderr as one line."""
    return " ".join(result.err.split())


def test_an_unreachable_index_gives_a_one_line_error_before_any_request(project: Project, site: MockSite) -> None:
    with socket.socket() as closed_port:  # bound, but not listening
        closed_port.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{closed_port.getsockname()[1]}"
        result = project.crawl(INDEX=f"http://{address}/stories", CONTACT="desk@news.example")
    assert result.status == 1
    assert result.out == ""
    assert len(result.err.splitlines()) == 1
    assert address in result.err
    assert site.requests == []
    assert runs.list_files(project.archive, INCOMING, DONE) == ()


def test_an_index_of_another_version_gives_a_one_line_error_before_any_request(
    project: Project, site: MockSite
) -> None:
    folder = project.folder / "index"
    folder.mkdir()
    with closing(sqlite3.connect(folder / "record.sqlite")) as database:
        database.execute("PRAGMA user_version = 999")
    result = project.crawl(CONTACT="desk@news.example")
    assert result.status == 1
    assert result.out == ""
    assert len(result.err.splitlines()) == 1
    assert "999" in result.err
    assert site.requests == []


def test_an_index_that_refuses_writes_is_not_blamed_on_the_site(project: Project) -> None:
    assert project.stories() == {}
    with closing(sqlite3.connect(project.folder / "index" / "record.sqlite")) as database:
        database.execute("CREATE TRIGGER refuse BEFORE INSERT ON register BEGIN SELECT zeroblob(1 << 40); END")
    result = project.crawl()
    assert result.status == 1
    assert result.stats["daily"]["discovered"] == 0
    assert "INDEX" in result.err
    assert "has no feed" not in flatten_stderr(result)


def test_a_shared_alias_stops_the_crawl_and_names_both_people(project: Project, site: MockSite, tmp_path: Path) -> None:
    people = tmp_path / "people.toml"
    people.write_text(PEOPLE_WITH_SHARED_ALIAS, encoding="utf-8")
    result = project.crawl(PEOPLE_FILE=str(people))
    assert result.status == 1
    for name in ("The Merrow", "Odalys Merrowick", "Tavian Brightwater"):
        assert name in flatten_stderr(result)
    assert [path for path, _ in site.requests if path.startswith("/story/")] == []
    assert project.incoming_urls() == []


def test_a_crawl_that_finds_nothing_new_starts_no_reading_process(project: Project) -> None:
    assert project.crawl().stats["daily"]["new"] == STORIES
    result = project.crawl(READ_STAGES="nowhere.Nothing")  # a worker would fail to start with this stage
    assert result.status == 0
    assert result.stats["daily"]["fetched"] == 0


def test_an_unknown_site_gets_a_spelling_suggestion(project: Project, site: MockSite) -> None:
    result = project.crawl("dialy")
    assert result.status == 1
    assert result.out == ""
    assert "did you mean daily?" in flatten_stderr(result)
    assert site.requests == []


def test_a_full_disk_stops_the_crawl_and_the_next_crawl_recovers_everything(project: Project, site: MockSite) -> None:
    result = project.crawl(file_bytes=DISK_SPACE_BYTES, DOWNLOAD_DELAY="0.2", CONCURRENT_REQUESTS_PER_DOMAIN="1")
    assert result.status == 1
    assert len([path for path, _ in site.requests if path.startswith("/story/")]) < STORIES
    assert "ARCHIVE_DIR" in flatten_stderr(result)
    assert "Free some disk space" in flatten_stderr(result)
    (unfinished_file,) = runs.list_files(project.archive, INCOMING)
    assert unfinished_file.stat().st_size <= DISK_SPACE_BYTES
    archived_urls = [page.url for page in runs.read_pages(unfinished_file)]
    assert 0 < len(archived_urls) < STORIES
    assert project.stories().keys() <= set(archived_urls)

    second_result = project.crawl()
    assert second_result.status == 0
    assert second_result.stats["daily"]["new"] == STORIES - len(archived_urls)
    assert project.incoming_urls() == []
    assert len(project.stories()) == STORIES
