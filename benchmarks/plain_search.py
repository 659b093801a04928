"""The baseline for search: BM25 over title and body for any of the words, without recognising people."""

import json
import os
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from urllib.request import Request, urlopen

from aggregator.index import Search, open_index
from aggregator.index.query.nodes import Or, Words
from aggregator.model import Story

DEPTH = 10  # results per query

Row = Mapping[str, Any]


def search_embedded(folder: Path, rows: Sequence[Row], queries: Sequence[str]) -> dict[int, list[str]]:
    """Search the embedded index, adding the scores of title and body. Returns ids by the number of the query."""
    index, now = open_index(f"embedded:{folder / 'plain'}"), datetime.now(UTC)
    index.put(
        [
            Story(row["id"], row["id"], row["id"], "", now, now, row["title"], body=row["text"], text_hash=row["id"])
            for row in rows
        ]
    )
    index.refresh()
    rankings = {}
    for number, query in enumerate(queries):
        search = Search(Or(tuple(map(Words, query.split()))), limit=DEPTH, deduplicated=False)
        rankings[number] = [hit.story.id for hit in index.search(search).hits]
    index.close()
    return rankings


def search_elasticsearch(url: str, rows: Sequence[Row], queries: Sequence[str]) -> dict[int, list[str]]:
    """Search Elasticsearch with its default English analyser and `multi_match` over both fields."""
    index = f"{url}/plain-search-{os.getpid()}"
    text = {"type": "text", "analyzer": "english"}
    _request("PUT", index, {"mappings": {"properties": {"title": text, "text": text}}})
    try:
        lines = (json.dumps(line) for row in rows for line in ({"index": {"_id": row["id"]}}, _fields(row)))
        _request("POST", f"{index}/_bulk?refresh=true", "\n".join(lines) + "\n")
        return {number: _search(index, query) for number, query in enumerate(queries)}
    finally:
        _request("DELETE", index)


def _search(index: str, query: str) -> list[str]:
    body = {"query": {"multi_match": {"query": query, "fields": ["title", "text"]}}, "size": DEPTH, "_source": False}
    return [hit["_id"] for hit in _request("POST", f"{index}/_search", body)["hits"]["hits"]]


def _fields(row: Row) -> Row:
    return {"title": row["title"], "text": row["text"]}


def _request(method: str, url: str, body: Mapping[str, Any] | str | None = None) -> Any:
    data = None if body is None else (body if isinstance(body, str) else json.dumps(body)).encode()
    request = Request(url, data, {"Content-Type": "application/json"}, method=method)
    with urlopen(request, timeout=60) as response:
        return json.load(response)
