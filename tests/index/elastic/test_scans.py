"""Scans of an index that caches its stories."""

from dataclasses import replace

import pytest

from aggregator.index.elastic import scans
from aggregator.index.elastic.server import ElasticServer
from aggregator.index.elastic.story_cache import ElasticStoryCache
from aggregator.index.query.nodes import Everything, Exact
from tests.support.stories import make_story

pytestmark = pytest.mark.elasticsearch
STORIES = [make_story(id, "A regatta", at=number, cluster="a") for number, id in enumerate("abc")]


@pytest.fixture(autouse=True)
def fill(index):
    index.load(STORIES)
    index.refresh()
    index.cache_stories()


def test_only_the_changed_story_is_fetched_again(index, monkeypatch):
    list(index.scan(Everything()))
    index.load([replace(STORIES[1], title="A race")])
    index.refresh()
    fetched, search = [], ElasticServer.search

    def record(*arguments, **options):
        response = search(*arguments, **options)
        fetched.extend(hit["_id"] for hit in response["hits"]["hits"] if "_source" in hit)
        return response

    monkeypatch.setattr(ElasticServer, "search", record)
    list(index.scan(Everything()))
    assert fetched == ["b"]


def test_a_scan_that_is_too_large_for_the_cache_is_complete(index, monkeypatch):
    monkeypatch.setattr(scans, "MAX_CACHED_SCAN", 1)
    assert {story.id for story in index.scan(Everything())} == set("abc")


def test_a_story_that_stops_matching_between_the_requests_is_left_out(index, monkeypatch):
    def move_story(*_):
        index.load([replace(STORIES[1], cluster="b")])
        index.refresh()

    monkeypatch.setattr(ElasticStoryCache, "find_hit", move_story)
    assert {story.id for story in index.scan(Exact("cluster", "a"))} == set("ac")
