"""Maps a project's own fields in a new index, and in an older one when the first story needs them.

The mapping is strict, so the server itself says when that is. Nothing is remembered, because a migration or a restore
may replace the index at any time.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Any

from elasticsearch import AuthorizationException

from aggregator.custom_fields import warn_once
from aggregator.index.elastic.mapping import index_body
from aggregator.index.elastic.server import ElasticServer
from aggregator.index.elastic.writes import DocumentsRejected
from aggregator.model import Story


def new_index_body(server: ElasticServer, section: str, shards: int, replicas: int | None) -> dict[str, Any]:
    """Return `index_body` with the fields whose type depends on the server, which must have answered a request."""
    body = index_body(section, shards, replicas)
    if section == "stories":
        mappings = body["mappings"]
        mappings["properties"] = {**mappings["properties"], **custom_fields(is_opensearch=server.is_opensearch)}
    return body


def write_stories[T](
    server: ElasticServer, index: str, stories: Sequence[Story], write: Callable[[Sequence[Story]], T]
) -> T:
    """Call *write*, and repeat it with the mapping added if that was missing. Without the right, drop `custom`."""
    try:
        return write(stories)
    except DocumentsRejected:
        if not any(story.custom for story in stories):
            raise
    if add_custom_mapping(server, index):
        return write(stories)
    warn_once(
        f"{server.label}: stories are stored without 'custom', because this key may not add it to the mapping. "
        "With a key that has the manage privilege, run `aggregator replay --all` once, or repeat the import or copy"
    )
    return write([replace(story, custom={}) for story in stories])


def add_custom_mapping(server: ElasticServer, index: str) -> bool:
    """Add the mapping unless the index has it. Return False if the credentials may not do that."""
    with server.client() as client:
        (definition,) = client.indices.get_mapping(index=index).values()
        if "custom_pairs" in definition["mappings"]["properties"]:
            return True
        try:
            client.indices.put_mapping(index=index, properties=custom_fields(is_opensearch=server.is_opensearch))
        except AuthorizationException:
            return False
    return True


def custom_fields(*, is_opensearch: bool) -> dict[str, Any]:
    """Return the mapping of the two fields that hold `Story.custom`."""
    return {
        "custom": {"type": "flat_object" if is_opensearch else "flattened"},
        "custom_pairs": {"type": "keyword"},  # "key=value", because OpenSearch cannot count the values of a key
    }
