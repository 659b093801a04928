"""The requests that a search by celebrity saves cost it neither a story nor freshness."""

from datetime import timedelta

import pytest

from aggregator.index import Search
from aggregator.index.audit_log import LAST_CORRECTION, LAST_CORRECTION_KEY
from aggregator.index.elastic import point_in_time
from aggregator.index.elastic.point_in_time import PointInTimePool
from aggregator.index.query.nodes import Exact
from aggregator.search.hits.collapsing import EventCollapser
from aggregator.web.requests.dependencies import CurrentContext, seldom_cached
from tests.support.newsroom import NOON, ODALYS
from tests.support.paging import follow_pages
from tests.support.stories import make_story
from tests.support.web import get_json, make_app, make_client

pytestmark = pytest.mark.elasticsearch


def store(index, events, title="Odalys Merrowick opens a bakery"):
    """Store a story in each of these events, the newest first. None leaves it ungrouped."""
    stories = []
    for number, event in enumerate(events):
        at = NOON - timedelta(hours=number)
        stories.append(make_story(f"s{number}", title, people=(ODALYS,), published=at, fetched=at, cluster=event))
    index.load(stories)
    index.counts()  # makes them searchable without grouping them
    return stories


def page_through(index, limit):
    def fetch(after):
        collapser = EventCollapser(Search(Exact("celebrity", ODALYS.id), "newest", limit, after))
        return collapser.page(index, index.search(collapser.first_query()))

    return (hit.story.id for page in follow_pages(fetch) for hit in page.hits)


@pytest.mark.parametrize("ungrouped", [0, 3])
def test_paging_by_date_gives_each_event_once_with_any_page_size(index, rng, ungrouped):
    events = rng.choices("abcde", k=15) + [None] * ungrouped
    rng.shuffle(events)
    newest = {}
    for story in store(index, events):
        newest.setdefault(story.event_id, story.id)
    for limit in (1, 4, 5, 20):
        assert list(page_through(index, limit)) == list(newest.values())


def test_a_search_shares_no_point_in_time_from_before_a_write(index, monkeypatch):
    monkeypatch.setattr(point_in_time, "SHARING_WINDOW_S", 1000)
    store(index, "abc")
    client = make_client(make_app(index))
    assert get_json(client, "/search", q="bakery", limit=1)["total"] == 3
    refresh_count = PointInTimePool.refresh_count
    store(index, "abcd")
    monkeypatch.setattr(PointInTimePool, "refresh_count", refresh_count)  # as if another process had written
    assert get_json(client, "/search", q="bakery", limit=1)["total"] == 4


def test_a_postponed_check_expires_the_same_values(index):
    client = make_client(make_app(index))

    @client.app.get("/test/slow/counts")
    @seldom_cached
    def count_stories(context: CurrentContext) -> list[int]:
        count = index.counts().stories
        return [context.cache.get_or_set(stale, 1000, lambda: count, allow_stale=stale) for stale in (True, False)]

    assert client.get("/test/slow/counts").json() == [0, 0]
    store(index, "a")
    assert client.get("/test/slow/counts").json() == [0, 1]
    index.put_entry(LAST_CORRECTION.kind, LAST_CORRECTION_KEY, {}, None)
    assert client.get("/test/slow/counts").json() == [1, 1]
