"""Searches that are sent together answer and fail as they do alone, and a search by celebrity needs few requests."""

from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from functools import partial
from itertools import count, product

import pytest
import time_machine
from elastic_transport import Transport

from aggregator.errors import BadInput
from aggregator.index import Search, open_index
from aggregator.index.elastic import point_in_time
from aggregator.index.prefetch import prefetching
from aggregator.index.query.nodes import Everything, Words
from aggregator.index.timing import with_timing
from tests.support.backends import temporary_server_index
from tests.support.newsroom import NOON, ODALYS
from tests.support.stories import make_story
from tests.support.web import NOW, add_stories, make_app, make_app_from_context, make_client

pytestmark = pytest.mark.elasticsearch
TITLE = "Odalys Merrowick opens a bakery"
SITES = ["tattle", *(f"site{number}" for number in range(12))]
PERSON_PAGE = f"/celebrities/{ODALYS.id}"
SEARCH_PAGE = "/search?q=Odalys+Merrowick"
API_SEARCH = f"/api/v1{SEARCH_PAGE}"
TOO_MANY_HITS = Search(sort="newest", limit=20_000)


@pytest.fixture
def readers(index):
    add_stories(index, [make_story("a", TITLE, people=(ODALYS,), published=NOON, fetched=NOON, first_seen=NOON)])
    return [
        partial(index.search, Search(sort="newest")),
        partial(index.top_values, Everything(), "site", 5),
        lambda: list(index.scan(Everything())),
    ]


@pytest.fixture
def requests(readers, monkeypatch):
    """The endpoint of each request since the index was filled."""
    endpoints, perform = [], Transport.perform_request

    def record(self, method, target, **options):
        endpoints.append(target.partition("?")[0].rpartition("/")[2])
        return perform(self, method, target, **options)

    monkeypatch.setattr(Transport, "perform_request", record)
    monkeypatch.setattr(point_in_time, "SHARING_WINDOW_S", 0)  # or the count would depend on the machine's speed
    return endpoints


def make_ticking_client(index):
    clocks = (replace(NOW, now=NOW.now + timedelta(seconds=tick)) for tick in count())
    context = make_app(index).state.reloader.current
    context = replace(context, now=partial(next, clocks), site_names={site: site.title() for site in SITES})
    client = make_client(make_app_from_context(context))
    client.get("/search?q=ferry")  # loads the names of the outlets
    return client


def read_together(index, *readers):
    with prefetching(index, *readers):
        return [read() for read in readers]


def test_one_request_gives_the_same_results(index, readers, requests):
    results = read_together(index, *readers)
    assert requests == ["_msearch"]
    assert results == [read() for read in readers]


def test_an_inner_block_joins_the_request(index, readers, requests):
    first, *others = readers
    read_together(index, first, partial(read_together, index, *others))
    assert requests == ["_msearch"]


def test_no_response_outlives_its_block(index, readers):
    read_together(index, *readers)
    add_stories(index, [make_story("b", "A ferry is late")])
    assert readers[0]().total == 2


def test_planning_opens_no_point_in_time(index, readers, requests):
    with prefetching(index, *readers, partial(index.search, Search(Words("bakery")))):
        assert requests == ["_msearch"]


def test_a_rejected_search_fails_alone_and_with_its_usual_error(index, readers):
    rejected = partial(index.search, TOO_MANY_HITS)
    with prefetching(index, rejected, *readers):
        assert readers[0]().total == 1
        with pytest.raises(BadInput):
            rejected()


def test_searches_are_sent_singly_if_the_server_refuses_them_together(index, readers, monkeypatch):
    perform = Transport.perform_request

    def misdirect(self, method, target, **options):
        return perform(self, method, target.replace("_msearch", "_refused"), **options)

    monkeypatch.setattr(Transport, "perform_request", misdirect)
    assert read_together(index, *readers) == [read() for read in readers]


def test_the_request_is_timed_and_the_planning_is_not(index):
    operations = []
    timed = with_timing(index, lambda operation, *_: operations.append(operation))
    with prefetching(timed, partial(timed.search, Search()), partial(timed.top_values, Everything(), "site", 5)):
        assert operations == ["search"]


@pytest.mark.parametrize(("path", "max_requests"), [(PERSON_PAGE, 4), (API_SEARCH, 6), (SEARCH_PAGE, 7)])
@time_machine.travel(NOW.now)
def test_a_search_by_celebrity_takes_few_requests_while_the_clock_runs(index, requests, path, max_requests):
    client = make_ticking_client(index)
    requests.clear()
    assert "opens a bakery" in client.get(path).text
    assert len(requests) <= max_requests


@time_machine.travel(NOW.now)
def test_large_events_take_no_requests_of_their_own(index, requests):
    stories = []
    for event, outlet in product(range(6), range(13)):
        at = NOON - timedelta(days=event, minutes=outlet)
        story = make_story(f"{event}-{outlet}", TITLE, people=(ODALYS,), published=at, fetched=at, first_seen=at)
        stories.append(replace(story, cluster=f"event{event}", site=SITES[outlet]))
    index.load(stories)
    index.refresh()
    counts = {}
    for path in (PERSON_PAGE, API_SEARCH, SEARCH_PAGE):
        client = make_ticking_client(index)
        requests.clear()
        assert "opens a bakery" in client.get(path).text
        counts[path] = len(requests)
    assert counts == {PERSON_PAGE: 4, API_SEARCH: 8, SEARCH_PAGE: 9}


def test_another_index_gets_its_own_answer(index, readers, elasticsearch):
    with temporary_server_index(elasticsearch) as address, closing(open_index(address)) as other:
        own, *_, foreign = read_together(index, *readers, partial(other.search, Search(sort="newest")))
    assert (own.total, foreign.total) == (1, 0)
