"""Pages are prepared for the next reader, but only while somebody has been reading."""

from contextvars import copy_context
from threading import Event
from unittest.mock import Mock

import pytest

from aggregator.config import Config
from aggregator.errors import IndexUnavailable
from aggregator.index import Index
from aggregator.web import preparing
from aggregator.web.context import AppContext
from aggregator.web.preparing import MAX_DELAY_S, MAX_PAGES, POLL_S, READING_S, PagePreparer
from aggregator.web.result_cache import ResultCache
from tests.support.newsroom import make_full_story
from tests.support.stories import unique_body
from tests.support.waiting import WAIT_LIMIT_S
from tests.support.web import NOW, add_stories, make_app_from_context, make_client, make_web_gazetteer

PAGES = ("/", "/digests/2026-11-20")


class Site:
    """A web application with one story, whose clock moves only when it is told to."""

    def __init__(self, index: Index) -> None:
        add_stories(index, [make_full_story()])
        self.now_s = 0.0
        self.index = Mock(wraps=index)
        self.cache = ResultCache(lambda: self.now_s)
        context = AppContext(Config.load(), self.index, make_web_gazetteer(), lambda: NOW, self.cache)
        app = make_app_from_context(context)
        self.preparer = app.state.preparer = PagePreparer(app.state.reloader, lambda: self.now_s)
        self._client = make_client(app)

    def read(self, path: str) -> str:
        self.index.reset_mock()
        return self._client.get(path, headers={"Accept-Language": "de, en-GB;q=0.8"}).raise_for_status().text

    def add_story(self) -> None:
        title = "Tavian Brightwater wins the boat race"
        add_stories(self.index, [make_full_story("race", title=title, body=unique_body("wave"))])

    def wait(self, seconds: float = 2 * POLL_S) -> None:
        self.index.reset_mock()
        for _ in range(int(seconds / POLL_S)):
            self.now_s += POLL_S
            copy_context().run(self.preparer.poll)


@pytest.fixture
def site(index: Index) -> Site:
    return Site(index)


@pytest.mark.parametrize("path", PAGES)
def test_the_next_reader_gets_a_new_story_from_the_cache(site: Site, path: str) -> None:
    site.read(path)
    site.add_story()
    site.wait()
    assert "boat race" in site.read(path)
    site.index.scan.assert_not_called()


@pytest.mark.parametrize("path", PAGES)
def test_a_reader_who_comes_before_the_refill_gets_the_new_story_too(site: Site, path: str) -> None:
    site.read(path)
    site.wait()
    site.add_story()
    assert "boat race" in site.read(path)


@pytest.mark.parametrize("path", PAGES)
def test_a_page_that_expires_with_time_is_prepared_again(site: Site, path: str) -> None:
    site.read(path)
    site.wait(130)
    site.read(path)
    site.index.scan.assert_not_called()


def test_a_current_page_is_left_alone(site: Site) -> None:
    site.read("/")
    site.wait(30)
    assert {call[0] for call in site.index.method_calls} == {"change_token"}


def test_a_server_without_readers_asks_the_index_nothing(site: Site) -> None:
    site.read("/")
    site.now_s += READING_S
    site.read("/healthz")
    site.add_story()
    site.wait()
    assert site.index.method_calls == []


def test_requests_put_a_refill_off_but_not_for_ever(site: Site) -> None:
    site.read("/")
    site.add_story()
    with site.preparer.giving_way():
        site.wait(MAX_DELAY_S)
        assert site.index.method_calls == []
        site.wait()
        site.index.scan.assert_called()


def test_only_the_pages_that_were_read_last_are_prepared(site: Site) -> None:
    loaders = [Mock() for _ in range(MAX_PAGES + 1)]
    for number, load in enumerate(loaders):
        site.preparer.remember(number, load, site.cache.current_use())
    site.wait()
    assert [load.call_count for load in loaders] == [0] + [1] * MAX_PAGES


def test_the_thread_outlasts_an_outage(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(preparing, "POLL_S", 0.001)
    errors, loaded = [IndexUnavailable("no answer")], Event()

    def change_token() -> str:
        if errors:
            raise errors.pop()
        return "new"

    site.index.change_token = change_token
    site.preparer.remember("page", lambda _: loaded.set(), site.cache.current_use())
    with site.preparer.running():
        assert loaded.wait(WAIT_LIMIT_S)
