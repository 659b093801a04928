"""One search makes a limited number of queries, each of a limited size."""

from unittest.mock import Mock

import pytest

from aggregator.index import Index, Search
from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import Words
from aggregator.index.query.parser import MAX_QUERY_CHARS, MAX_TERMS
from aggregator.search import SearchRequest
from aggregator.search.hits.collapsing import MAX_QUERIES, EventCollapser
from aggregator.search.interpretation.parsing import parse_user_query
from aggregator.search.interpretation.plan import parse_request
from tests.support.stories import day


def test_a_page_that_does_not_fill_ends_with_a_cursor(index: Index) -> None:
    collapser = EventCollapser(Search(limit=5))
    answer = index.search(Search(limit=1))
    repeating_index = Mock(search=Mock(side_effect=[answer] * 100))
    page = collapser.page(repeating_index, answer)
    assert 1 + repeating_index.search.call_count == MAX_QUERIES
    assert page.next


@pytest.mark.parametrize(("count", "is_byline"), [(MAX_TERMS, True), (MAX_TERMS + 1, False)])
def test_a_name_that_matches_too_many_authors_is_no_byline(index: Index, count: int, is_byline: bool) -> None:
    lookup = Lookup(authors=lambda name: tuple(f"{name} {number}" for number in range(count)))
    query = parse_user_query("by Lind", index, lookup)
    assert isinstance(query.parsed.node, Words) != is_byline


def test_a_long_query_is_cut_on_later_pages_too(index: Index) -> None:
    cursor_of_a_title = "0t.position"
    request = SearchRequest("ferry".ljust(MAX_QUERY_CHARS) + "late", Search(after=cursor_of_a_title))
    plan = parse_request(request, index, Lookup(), Mock(), day(0))
    assert plan.query.parsed.node == Words("ferry")
