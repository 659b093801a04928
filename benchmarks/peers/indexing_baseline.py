"""The crawl baseline for Elasticsearch: the minimal spider, with an ordinary pipeline that writes in bulk.

python -m benchmarks.peers.indexing_baseline http://HOST:PORT/INDEX FEED...
"""

import asyncio
import sys
from hashlib import sha256
from typing import Any

from elasticsearch import Elasticsearch
from elasticsearch.helpers import bulk

from benchmarks.peers.baseline import crawl

BATCH_SIZE = 500  # the default of the client's `bulk`
TIMEOUT_S = 120
FIELD_TYPES = {"url": "keyword", "title": "text", "author": "keyword", "date": "date", "text": "text"}


class ElasticsearchPipeline:
    """Creates an index, and writes the items to it. They are searchable when the crawl ends, as ours are."""

    def __init__(self) -> None:
        url, _, self._index = sys.argv[1].rpartition("/")
        self._client = Elasticsearch(url, request_timeout=TIMEOUT_S)
        self._actions: list[dict[str, Any]] = []

    def open_spider(self) -> None:
        properties = {name: {"type": field_type} for name, field_type in FIELD_TYPES.items()}
        self._client.indices.create(
            index=self._index, mappings={"properties": properties}, settings={"number_of_replicas": 0}
        )

    async def process_item(self, item: dict[str, Any]) -> dict[str, Any]:
        document_id = sha256(item["url"].encode()).hexdigest()
        self._actions.append({"_index": self._index, "_id": document_id, "_source": item})
        if len(self._actions) >= BATCH_SIZE:
            await self._flush()
        return item

    async def close_spider(self) -> None:
        await self._flush()
        self._client.indices.refresh(index=self._index)
        self._client.close()

    async def _flush(self) -> None:
        actions, self._actions = self._actions, []
        await asyncio.to_thread(bulk, self._client, actions)


if __name__ == "__main__":
    crawl({"ITEM_PIPELINES": {ElasticsearchPipeline: 300}})
