"""Jobs that overlap send the same news once, lose none, and undo no correction.

A crawl runs in a thread, and stops before each of its writes. So a test can put any job between two of them.
"""

from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, nullcontext
from datetime import UTC, datetime
from functools import partial
from itertools import count
from math import inf
from queue import SimpleQueue
from threading import Lock

import pytest

from aggregator.digest.service import DigestService
from aggregator.watch.checks import check_watches
from tests.support import inline_crawl
from tests.support.backends import temporary_server_index
from tests.support.changing_outlet import ChangingOutlet
from tests.support.history import open_history
from tests.support.waiting import WAIT_LIMIT_S

pytestmark = [pytest.mark.usefixtures("small_gazetteer"), pytest.mark.slow]
READS_OF_STORIES = frozenset({"scan", "get", "refresh"})  # between two of these, the moment of a write doesn't matter


class SteppedCrawl:
    """next_write: the name of the one before which it has stopped; None after its end."""

    def __init__(self, history, pool):
        self._stops, self._permits, self._lock = SimpleQueue(), SimpleQueue(), Lock()
        self._result = pool.submit(inline_crawl.crawl, history.config, history.outlet, before_write=self._stop)
        self._result.add_done_callback(lambda _: self._stops.put(None))
        self.next_write = self._stops.get(timeout=WAIT_LIMIT_S)

    def advance(self, writes=inf):
        while self.next_write and writes > 0:
            self._permits.put(None)
            self.next_write, writes = self._stops.get(timeout=WAIT_LIMIT_S), writes - 1
        if not self.next_write:
            self._result.result()

    def store_stories(self):
        """Advance until the stories are stored and searchable, but not grouped."""
        while self.next_write not in ("refresh", None):
            self.advance(1)

    def _stop(self, name):
        with self._lock:
            self._stops.put(name)
            self._permits.get(timeout=WAIT_LIMIT_S)


class InterruptedIndex:
    """Calls a function before one of a job's reads. Each read sees all writes, as it would a second later."""

    def __init__(self, index, position, action):
        self._index, self._action, self.reads_left = index, action, position

    def __getattr__(self, name):
        if name in READS_OF_STORIES:
            self.reads_left -= 1
            if self.reads_left == -1:
                self._action()
                make_searchable(self._index)
        return getattr(self._index, name)


def make_searchable(index):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("aggregator.clusters.dedupe.clusterer.Clusterer.cluster_pending", lambda self: None)
        index.refresh()


@pytest.fixture(params=["embedded", pytest.param("elasticsearch", marks=pytest.mark.elasticsearch)])
def start_crawl(request, tmp_path):
    server = request.param != "embedded" and request.getfixturevalue(request.param)
    return partial(crawl_after_changes, tmp_path, server)


@contextmanager
def crawl_after_changes(folder, server=None):
    """Two posts were sent. A day later, one is renamed, the other has a copy, and a third is new."""
    outlet = ChangingOutlet(has_summaries=False)
    with (
        temporary_server_index(server) if server else nullcontext("") as address,
        open_history(folder, outlet, address) as history,
        ThreadPoolExecutor(1) as pool,
    ):
        copied = outlet.publish()
        history.crawl(5)
        outlet.is_blocking = True
        renamed = outlet.publish("Barnaby Thorne")
        history.crawl(20)
        history.wait(19 * 60)
        DigestService(history.index, history.config, datetime.now(UTC)).get_digest(copied.published.date())
        outlet.is_blocking = False
        outlet.rename(renamed, redirects=False)
        outlet.publish("Ines Calloway")
        outlet.copy(copied)
        history.wait(5)
        crawl = SteppedCrawl(history, pool)
        try:
            yield history, crawl
        finally:
            crawl.advance()


def send_alerts(history, index):
    assert not check_watches(index, history.config, datetime.now(UTC)).faults


def compose_digest(history, index):
    """Returns the posts that today's digest shows, which must not be yesterday's."""
    now = datetime.now(UTC)
    edition = DigestService(index, history.config, now).get_digest(now.date()).edition
    titles = [event.lead.title for event in edition.events] + [brief.title for brief in edition.also]
    posts = [*map(history.outlet.find_post, titles)]
    assert posts in ([], history.outlet.posts[2:]), f"the digest repeats news: {titles}"
    return posts


def assert_each_is_sent_once(history):
    history.wait(20)
    titles = [alert.title for alert in history.alerts() if not alert.is_update]
    assert Counter(map(history.outlet.find_post, titles)) == Counter(history.outlet.posts), titles
    assert compose_digest(history, history.index)


@pytest.mark.usefixtures("long_digests")
def test_a_check_and_a_digest_between_any_two_writes_of_a_crawl(start_crawl):
    with start_crawl() as (history, crawl):
        while crawl.next_write:
            crawl.advance(1)
            make_searchable(history.index)
            compose_digest(history, history.index)
            history.wait(16)
            send_alerts(history, history.index)
        assert_each_is_sent_once(history)


@pytest.mark.usefixtures("long_digests")
@pytest.mark.parametrize("job", [send_alerts, compose_digest])
@pytest.mark.parametrize("step", ["store", "merge"])
def test_a_crawls_writes_between_any_two_reads_of_a_job(tmp_path, job, step):
    for position in count():
        with crawl_after_changes(tmp_path) as (history, crawl):
            if step == "merge":
                crawl.store_stories()
            index = InterruptedIndex(history.index, position, crawl.advance if step == "merge" else crawl.store_stories)
            job(history, index)
            crawl.advance()
            assert_each_is_sent_once(history)
        if index.reads_left >= 0:
            break


def test_news_does_not_wait_for_the_end_of_its_crawl(tmp_path):
    with crawl_after_changes(tmp_path) as (history, crawl):
        crawl.store_stories()
        assert [alert.title for alert in history.alerts()[2:]] == [history.outlet.posts[2].title]


def test_a_renamed_post_waits_for_its_merge_but_not_for_good(tmp_path):
    with crawl_after_changes(tmp_path) as (history, crawl):
        crawl.store_stories()
        renamed = max(history.stories(history.outlet.posts[1]), key=lambda story: story.first_seen)
        history.index.regroup({renamed.id: renamed.id}, by="editor")  # so only the hold keeps it from being sent
        assert renamed.id not in [alert.story for alert in history.alerts()]
        history.wait(7 * 60)
        assert renamed.id in [alert.story for alert in history.alerts()]


@pytest.mark.parametrize("is_undo", [False, True])
@pytest.mark.parametrize("choose", [min, max], ids=["earlier story", "later story"])
def test_a_correction_between_any_two_writes_of_a_merge(tmp_path, choose, is_undo):
    for position in count(1):
        with crawl_after_changes(tmp_path) as (history, crawl):
            crawl.store_stories()
            renamed = history.outlet.posts[1]
            history.shown = {choose(history.stories(renamed), key=lambda story: story.first_seen).id: renamed}
            if is_undo:
                history.hide(renamed)
            crawl.advance(position)
            (history.undo if is_undo else history.hide)(renamed)
            was_running = crawl.next_write
            crawl.advance()
            assert [story.is_hidden for story in history.stories(renamed)] == [not is_undo], was_running
        if not was_running:
            break
