"""Somebody deletes the index of stories on the server, but not the page log."""

import shutil
from contextlib import closing
from datetime import UTC, datetime

import pytest

from aggregator.index import open_index
from aggregator.index.lost_stories import find_loss
from aggregator.model import Page, PageRecord
from aggregator.pipeline.archive.runs import ArchiveWriter
from tests.support.backends import request_json, temporary_server_index
from tests.support.waiting import WAIT_LIMIT_S

pytestmark = pytest.mark.elasticsearch

NOW = datetime(2026, 11, 23, 9, tzinfo=UTC)
URL = "https://news.example/quill"
ADVICE = "`aggregator replay --all`"


@pytest.fixture
def address(elasticsearch, data_dir, monkeypatch):
    with temporary_server_index(elasticsearch) as address:
        monkeypatch.setenv("AGGREGATOR_INDEX", address)
        monkeypatch.setenv("AGGREGATOR_INDEX_TIMEOUT_S", str(WAIT_LIMIT_S))
        yield address


@pytest.fixture
def story(address, run, data_dir, monkeypatch):
    """The export of a story that is in the archive, the page log and the index."""
    monkeypatch.setenv("AGGREGATOR_READ_STAGES", "tests.support.faulty_stages.FaultyStage")
    monkeypatch.setenv("AGGREGATOR_READ_PROCESSES", "1")
    with ArchiveWriter(data_dir / "archive") as writer:
        writer.write(Page(URL, b"<html><body><p>Odalys wrote a book.</p></body></html>", "news", NOW))
    run("replay", "--all")
    (story,) = run("export").records
    return story


def delete_index(address):
    (index,) = request_json(f"{address}/_alias")
    request_json(f"{address.rpartition('/')[0]}/{index}", "DELETE")


def has_loss(address):
    with closing(open_index(address, timeout_s=WAIT_LIMIT_S)) as index:
        return find_loss(index) is not None


def test_the_checks_advise_a_replay_until_it_has_restored_the_stories(run, address, story):
    commands = [("doctor",), ("health",), ("index", "check")]
    delete_index(address)
    assert ADVICE in run("index", "check").stdout
    run("replay")
    assert [ADVICE in run(*command).stdout for command in commands] == [True] * 3
    run("replay", "--all")
    assert run("export").records == [story]
    assert [ADVICE in run(*command).stdout for command in commands] == [False] * 3


def test_a_crawl_advises_a_replay_and_goes_on(run, address, story, monkeypatch):
    crawls = []
    monkeypatch.setattr("aggregator.crawl.launch.crawl", lambda _, names, **options: crawls.append(names))
    delete_index(address)
    result = run("crawl")
    assert ADVICE in result.stderr
    assert (result.returncode, len(crawls)) == (0, 1)


def test_the_replay_of_an_empty_archive_ends_the_advice(run, address, story, data_dir):
    delete_index(address)
    shutil.rmtree(data_dir / "archive")
    assert has_loss(address)
    run("replay", "--all")
    assert not has_loss(address)


def test_deleting_all_stories_and_migrating_is_no_loss(run, address, story):
    with closing(open_index(address, timeout_s=WAIT_LIMIT_S)) as index:
        index.delete([story["id"]])
    assert run("index", "migrate").returncode == 0
    assert run("index", "migrate", "--drop-old").returncode == 0
    assert not has_loss(address)


def test_a_page_log_without_stories_is_no_loss(address):
    with closing(open_index(address, timeout_s=WAIT_LIMIT_S)) as index:
        index.put_pages([PageRecord(URL, "news", NOW)])
    delete_index(address)
    assert not has_loss(address)
