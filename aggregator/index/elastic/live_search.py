"""Searches the stories as they are now, and takes part in `prefetching`."""

from aggregator.index.elastic.server import ElasticServer, JsonObject
from aggregator.index.prefetch import ServerSearch, end_plan, find_prefetched


def search_live(
    server: ElasticServer, body: JsonObject, index: str, *, is_usual: bool = False, is_patient: bool = False
) -> JsonObject:
    """Like `ElasticServer.search`, but the response may have been fetched together with others."""
    search = ServerSearch(body, is_usual, (server.url, index))
    end_plan(search)
    return find_prefetched(search) or server.search(body, index, is_usual=is_usual, is_patient=is_patient)
