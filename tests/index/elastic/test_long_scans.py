"""A scan of several pages outlasts a busy moment of the server, and a slow reader."""

import json
from contextlib import closing
from urllib.parse import urlsplit

import pytest

from aggregator.errors import IndexUnavailable
from aggregator.index import Search, open_index
from aggregator.index.elastic.server import MAX_RETRIES
from aggregator.index.query.nodes import Everything, Words
from aggregator.operations.backup import create_backup
from tests.support.backups import NOW, make_config_in
from tests.support.search_gateway import error_reply, run_gateway
from tests.support.stories import make_story
from tests.support.waiting import WAIT_LIMIT_S

pytestmark = pytest.mark.elasticsearch
BUSY = error_reply(429, "es_rejected_execution_exception", "the queue is full")


class Gateway:
    """Records the requests. While it is busy, it refuses each search as often as a write is retried."""

    def __init__(self):
        self.is_busy = False
        self.requests = []
        self._refusals = 0

    def intercept(self, request):
        self.requests.append(request)
        if not self.is_busy or "_search" not in request.path:
            return None
        self._refusals = (self._refusals + 1) % (MAX_RETRIES + 1)
        return BUSY if self._refusals else None

    def list_points_in_time(self):
        searches = (json.loads(request.body) for request in self.requests if request.path.startswith("/_search"))
        return [search["pit"] for search in searches]


@pytest.fixture
def gateway():
    return Gateway()


@pytest.fixture
def index(address, gateway, monkeypatch):
    monkeypatch.setattr("aggregator.index.elastic.server.FIRST_RETRY_DELAY_S", 0.001)
    monkeypatch.setattr("aggregator.index.elastic.server.PAGE_SIZE", 2)
    monkeypatch.setattr("aggregator.index.elastic.scans.PAGE_SIZE", 2)
    with (
        run_gateway(gateway.intercept, address) as url,
        closing(open_index(url + urlsplit(address).path, timeout_s=WAIT_LIMIT_S)) as index,
    ):
        index.load([make_story(id, "A regatta", at=number, cluster=id) for number, id in enumerate("abcde")])
        index.refresh()
        gateway.requests.clear()
        yield index


def test_a_backup_survives_a_busy_moment_at_each_of_its_searches(index, gateway, tmp_path):
    gateway.is_busy = True
    backup = create_backup(index, make_config_in(tmp_path), tmp_path / "backups", NOW)
    with closing(open_index(f"embedded:{backup.path / 'index'}")) as copy:
        assert copy.counts().stories == 5


def test_a_reader_who_waits_for_a_search_is_told_of_a_busy_server(index, gateway):
    gateway.is_busy = True
    with pytest.raises(IndexUnavailable, match="the queue is full"):
        index.search(Search(Words("regatta")))


def test_a_reader_has_hours_for_each_page_and_the_scan_closes_its_point_in_time(index, gateway):
    assert [story.id for story in index.scan(Everything())] == list("abcde")
    assert {pit["keep_alive"] for pit in gateway.list_points_in_time()} == {"14400s"}
    assert (gateway.requests[-1].method, gateway.requests[-1].path) == ("DELETE", "/_pit")


def test_a_scan_does_not_prolong_the_point_in_time_of_a_search(index, gateway, monkeypatch):
    monkeypatch.setattr("aggregator.index.elastic.point_in_time.SHARING_WINDOW_S", 3600)
    index.search(Search(Words("regatta"), limit=1))
    list(index.scan(Everything()))
    points = gateway.list_points_in_time()
    assert {pit["keep_alive"] for pit in points if pit["id"] == points[0]["id"]} == {"120s"}
