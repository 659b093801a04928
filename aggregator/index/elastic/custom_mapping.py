"""Adds the mapping of a project's own fields to an index when the first story needs it.

The mapping is strict, so the server itself says when that is. Nothing is remembered, because a migration or a restore
may replace the index at any time.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TypeVar

from elasticsearch import AuthorizationException

from aggregator.custom_fields import warn_once
from aggregator.index.elastic.server import ElasticServer
from aggregator.index.elastic.writes import DocumentsRejected
from aggregator.model import Story

T = TypeVar("T")


def write_stories(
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
        fields = {
            "custom": {"type": "flat_object" if server.is_opensearch else "flattened"},
            "custom_pairs": {"type": "keyword"},  # "key=value", because OpenSearch cannot count the values of a key
        }
        try:
            client.indices.put_mapping(index=index, properties=fields)
        except AuthorizationException:
            return False
    return True
