"""Paging through a search on Elasticsearch, and the address of a later page that somebody has passed on."""

from unittest.mock import patch

import pytest

from aggregator.index.cursor import decode_cursor
from tests.support.backends import SERVERS, open_filled_index, request_json
from tests.support.paging import follow_pages
from tests.support.stories import make_story, unique_body
from tests.support.web import get_page, list_headlines, make_app, make_client

STORIES = [
    make_story(f"s{number}", f"Regatta {number}", unique_body(f"w{number}x"), at=number / 10, cluster=f"s{number}")
    for number in range(45)
]


@pytest.fixture(scope="module", params=SERVERS[:1])
def server_index(request, tmp_path_factory):
    """The index, and the URL of its server."""
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index, request.getfixturevalue(request.param)


def find_next(page):
    return next(iter(page.xpath("//a[@rel='next']/@href")), None)


@pytest.mark.parametrize("search", ["q=regatta", "q=regatta&stories=true", "q=regatta&sort=oldest", "q=regattta"])
def test_each_story_is_listed_once_if_each_page_is_opened_in_another_process(server_index, search):
    index, _ = server_index
    pages = follow_pages(lambda url: get_page(make_client(make_app(index)), url or f"/search?{search}"), find_next)
    headlines = [headline for page in pages for headline in list_headlines(page)]
    assert sorted(headlines) == sorted(story.title for story in STORIES)


def test_the_address_of_a_later_page_outlives_its_point_in_time(server_index):
    index, server_url = server_index
    client = make_client(make_app(index))
    address = find_next(get_page(client, "/search?q=regatta"))
    with patch.object(index, "search", wraps=index.search) as search:
        expected = list_headlines(get_page(client, address))
    paged = next(call.args[0] for call in search.call_args_list if call.args[0].after)
    *_, point_in_time = decode_cursor(paged)
    assert request_json(f"{server_url}/_pit", "DELETE", {"id": point_in_time})["num_freed"]
    assert list_headlines(get_page(make_client(make_app(index)), address)) == expected
