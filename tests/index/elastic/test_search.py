"""What Elasticsearch is sent for a search, and how its answer is read. These tests need no server."""

from dataclasses import replace
from unittest.mock import Mock

import pytest

from aggregator.index import Search
from aggregator.index.base import Facet
from aggregator.index.elastic.mapping import story_document
from aggregator.index.elastic.search import ElasticSearcher
from aggregator.index.query.nodes import Everything, Words
from tests.support.stories import day, make_story

IS_DUPLICATE = {"exists": {"field": "duplicate_of"}}


def make_server(*sort_keys, total=0, **aggregations):
    """Return a server that answers each search with one hit for each sort key."""
    document = story_document(make_story(), pending=False)
    hits = [{"_source": document, "sort": key} for key in sort_keys]
    response = {"hits": {"total": {"value": total}, "hits": hits}, "aggregations": aggregations}
    return Mock(search=Mock(return_value=response))


def run_search(server, search):
    """Return the body of the request, and the result."""
    result = ElasticSearcher(server, "news").search(search)
    return server.search.call_args.args[0], result


@pytest.mark.parametrize(("sort", "order"), [("newest", "desc"), ("oldest", "asc"), ("relevance", "desc")])
def test_a_search_without_words_is_sorted_by_date_with_undated_stories_last(sort, order):
    body, _ = run_search(make_server(), Search(sort=sort))
    assert body["sort"] == [{"published_us": {"order": order, "missing": "_last"}}, {"id": "asc"}]


def test_a_search_for_words_is_sorted_by_score_and_then_by_date():
    server = make_server([2.5, 7, "a", 2.50001], total=1)
    body, result = run_search(server, Search(Words("boat"), is_only_page=True))
    assert body["sort"][0]["_script"]["order"] == "desc"
    assert body["sort"][1]["published_us"]["order"] == "desc"
    assert [hit.score for hit in result.hits] == [2.5]


def test_duplicates_are_left_out_unless_they_are_asked_for():
    body, _ = run_search(make_server(), Search())
    assert body["post_filter"] == {"bool": {"must_not": [IS_DUPLICATE]}}
    body, _ = run_search(make_server(), Search(deduplicated=False))
    assert "duplicate_of" not in str(body)


def test_facets_do_not_count_duplicates():
    server = make_server(author={"buckets": [{"key": "Ida Umber", "doc_count": 3}]})
    body, result = run_search(server, Search(facets=("author",)))
    assert IS_DUPLICATE in body["query"]["bool"]["must_not"]
    assert body["aggs"]["author"]["terms"]["field"] == "authors"
    assert result.facets == (Facet("author", (("Ida Umber", 3),)),)


def test_all_matches_are_counted():
    body, result = run_search(make_server(total=20_000), Search(limit=0))
    assert body["track_total_hits"] is True
    assert result.total == 20_000


@pytest.mark.parametrize("sort", ["newest", "relevance"])
@pytest.mark.parametrize(("remaining", "has_third_page"), [(2, False), (3, True)])
def test_the_next_page_starts_after_the_last_hit(sort, remaining, has_third_page):
    search = Search(sort=sort, limit=2)
    _, first = run_search(make_server([9, "a"], [8, "b"], total=2 + remaining), search)
    later_keys = [[7, "c"], [6, "d"], [5, "e"]][:remaining]
    body, second = run_search(make_server(*later_keys, total=2 + remaining), replace(search, after=first.next))
    assert body["search_after"] == [8, "b"]
    assert body["size"] == 3
    assert len(second.hits) == 2
    assert bool(second.next) is has_third_page


def test_a_timeline_counts_the_stories_of_each_period_without_duplicates():
    server = make_server(periods={"buckets": [{"key": "1", "doc_count": 5}, {"key": "0", "doc_count": 2}]})
    assert ElasticSearcher(server, "news").timeline(Everything(), [day(0), day(1), day(2)]) == (2, 5)
    body = server.search.call_args.args[0]
    assert IS_DUPLICATE in body["query"]["bool"]["must_not"]
    second_period = {"key": "1", "from": day(1).timestamp() * 1e6, "to": day(2).timestamp() * 1e6}
    assert body["aggs"]["periods"]["range"]["ranges"][1] == second_period
