"""All searches of a process ask for the same copy of each shard."""

from contextlib import closing
from urllib.parse import parse_qs, urlsplit

import pytest

from aggregator.index import Search, open_index
from aggregator.index.query.nodes import Phrase
from tests.support.backends import put_and_group
from tests.support.search_gateway import error_reply, run_gateway
from tests.support.stories import make_story
from tests.support.waiting import WAIT_LIMIT_S

pytestmark = pytest.mark.elasticsearch


def collect_preferences(address):
    """Use an index, and return the preferences of the requests for which the server chooses a copy."""
    name = address.rpartition("/")[2]
    requests = []
    with (
        run_gateway(requests.append, address) as gateway,
        closing(open_index(f"{gateway}/{name}", timeout_s=WAIT_LIMIT_S)) as index,
    ):
        put_and_group(index, [make_story("a", "Nova Vale sails")])
        index.change_token()
        index.list_entries("watch")
        index.counts()
        assert index.search(Search(Phrase("Vale sails"))).total == 1
    urls = [urlsplit(request.path) for request in requests if request.path.startswith(f"/{name}")]
    reads = [url for url in urls if url.path.endswith(("/_search", "/_count", "/_pit", "/point_in_time"))]
    return {parse_qs(url.query)["preference"][0] for url in reads}


def test_each_process_keeps_to_copies_of_its_own(address):
    (first,) = collect_preferences(address)
    (second,) = collect_preferences(address)
    assert first != second


@pytest.mark.parametrize("address", ["opensearch"], indirect=True)
def test_opensearch_is_asked_for_the_primary(address):
    assert collect_preferences(address) == {"_primary_first"}


def test_a_server_that_refuses_a_preference_is_searched_without_one(address):
    def refuse_preference(request):
        if "preference=" in request.path:
            return error_reply(400, "illegal_argument_exception", "[preference] is not available")
        return None

    with (
        run_gateway(refuse_preference, address) as gateway,
        closing(open_index(f"{gateway}/{address.rpartition('/')[2]}", timeout_s=WAIT_LIMIT_S)) as index,
    ):
        put_and_group(index, [make_story("a", "Nova Vale sails")])
        assert index.search(Search(Phrase("Vale sails"))).total == 1
