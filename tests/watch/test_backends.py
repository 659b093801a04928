"""The same on Elasticsearch as on the embedded index."""

from pathlib import Path
from uuid import uuid4

import pytest

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.watch import remove_watch
from tests.digest.conftest import labelled
from tests.newsroom import NOON
from tests.watch.conftest import HOUR, MINUTE, Subscriber, together, told

BACKENDS = ["embedded", pytest.param("elasticsearch", marks=pytest.mark.elasticsearch)]


@pytest.mark.parametrize("backend", BACKENDS)
def test_a_watch_tells_the_same_on_both(
    backend: str, config: Config, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    server = request.getfixturevalue("elasticsearch") if backend == "elasticsearch" else ""
    index = open_index(f"{server}/watch-{uuid4().hex[:8]}" if server else f"embedded:{tmp_path / 'index'}")
    subscriber = Subscriber(index, config, tmp_path / "alerts")
    subscriber.watch(query="title:tells site:(quay OR port OR dock)")
    together(index, told("quay"), told("port", NOON + MINUTE))
    subscriber.check()
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.titles() == [["quay tells"]]
    together(index, told("quay"), labelled(told("dock", NOON + 2 * HOUR), "denial", "She denied it."))
    subscriber.check(NOON + 3 * HOUR)
    assert subscriber.news() == ["Denial reported: “She denied it.” (dock)"]
    remove_watch(index, "harbour")
    assert index.list_entries("alert") == ()
    index.close()
