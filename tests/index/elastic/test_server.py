"""Addresses and paging of the Elasticsearch connection, without a server."""

from typing import Any

import pytest

from aggregator.index.elastic.server import ElasticAddress, ElasticServer


def test_signs_in_a_password_may_be_escaped_in_the_address() -> None:
    where = ElasticAddress.parse("https://elastic:50%25%40home@elastic.example/news")
    assert where.user == ("elastic", "50%@home")
    assert where.url == "https://elastic.example:9200"


def test_each_look_at_a_kept_state_uses_its_newest_id(monkeypatch: pytest.MonkeyPatch) -> None:
    asked: list[str] = []

    def search(self: ElasticServer, body: dict[str, Any], index: str | None = None) -> dict[str, Any]:
        asked.append(body["pit"]["id"])
        return {"pit_id": f"id{len(asked)}", "hits": {"hits": [{"sort": [len(asked)]}] if len(asked) < 3 else []}}

    monkeypatch.setattr(ElasticServer, "search", search)
    monkeypatch.setattr(ElasticServer, "open_point_in_time", lambda *_, **__: "id0")
    monkeypatch.setattr(ElasticServer, "close_point_in_time", lambda self, state: asked.append(f"gone {state}"))
    assert len([*ElasticServer(ElasticAddress.parse("http://127.0.0.1:1")).scan_point_in_time({}, "stories", 60)]) == 2
    assert asked == ["id0", "id1", "id2", "gone id2"]
