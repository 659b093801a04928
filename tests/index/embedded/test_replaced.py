"""The folder of an embedded index is moved away or deleted, and filled again, while a process has it open."""

import shutil
from contextlib import closing
from queue import SimpleQueue
from types import SimpleNamespace

import pytest

from aggregator.config import Config
from aggregator.crawl.schedule.background import run_in_background
from aggregator.errors import IndexReplaced
from aggregator.index import open_index
from tests.support.backends import fill_index
from tests.support.newsroom import make_full_story
from tests.support.waiting import WAIT_LIMIT_S
from tests.support.web import API, make_app, make_client

PATHS = ("/", "/feeds/search.atom", f"{API}/search", "/readyz")


@pytest.fixture
def folder(tmp_path):
    return tmp_path / "index"


@pytest.fixture
def index(folder):
    fill_index(folder, [make_full_story("old", site="old")])
    with closing(open_index(f"embedded:{folder}")) as index:
        yield index


def move_away(folder):
    return folder.rename(folder.with_name("moved"))


@pytest.mark.parametrize("remove", [move_away, shutil.rmtree])
def test_the_old_index_takes_no_write_and_does_not_harm_the_new_one(index, folder, remove):
    remove(folder)
    with closing(open_index(f"embedded:{folder}")) as new:
        new.put([make_full_story("new", site="new")])
        with pytest.raises(IndexReplaced, match="restart"):
            index.put([make_full_story("late")])
        index.close()
        assert (folder / "record.sqlite-wal").exists()
        assert new.sites() == ("new",)


def test_an_index_that_is_moved_back_works_again(index, folder):
    moved = move_away(folder)
    with pytest.raises(IndexReplaced):
        index.sites()
    moved.rename(folder)
    assert index.sites() == ("old",)


@pytest.mark.slow
def test_the_server_shows_not_even_its_cached_pages(index, folder):
    client = make_client(make_app(index))
    assert [client.get(path).status_code for path in PATHS] == [200] * len(PATHS)
    move_away(folder)
    fill_index(folder, [])
    assert [client.get(path).status_code for path in PATHS] == [503] * len(PATHS)


def test_the_scheduler_of_a_server_goes_on_with_the_new_index(index, folder):
    polled_sites = SimpleQueue()

    def find_no_jobs(polled, now):
        polled_sites.put(polled.sites())
        return ()

    move_away(folder)
    fill_index(folder, [make_full_story("new", site="new")])
    config = Config.load().model_copy(update={"index": f"embedded:{folder}"})
    with run_in_background(index, config, lambda: SimpleNamespace(due=find_no_jobs)):
        assert polled_sites.get(timeout=WAIT_LIMIT_S) == ("new",)
