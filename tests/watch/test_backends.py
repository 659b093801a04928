"""Watches behave the same on Elasticsearch as on the embedded index."""

from pathlib import Path
from uuid import uuid4

import pytest

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.watch import remove_watch
from tests.support.digests import with_evidence
from tests.support.durations import HOUR, MINUTE
from tests.support.newsroom import NOON
from tests.support.watches import Subscriber, make_outlet_story, store_as_event

BACKENDS = ["embedded", pytest.param("elasticsearch", marks=pytest.mark.elasticsearch)]


@pytest.mark.parametrize("backend", BACKENDS)
def test_a_watch_sends_the_same_alerts_on_each_backend(
    backend: str, config: Config, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    server = request.getfixturevalue("elasticsearch") if backend == "elasticsearch" else ""
    index = open_index(f"{server}/watch-{uuid4().hex[:8]}" if server else f"embedded:{tmp_path / 'index'}")
    subscriber = Subscriber(index, config, tmp_path / "alerts")
    subscriber.watch(query="title:tells site:(quay OR port OR dock)")
    store_as_event(index, make_outlet_story("quay"), make_outlet_story("port", NOON + MINUTE))
    subscriber.check()
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.titles() == [["quay tells"]]
    store_as_event(
        index,
        make_outlet_story("quay"),
        with_evidence(make_outlet_story("dock", NOON + 2 * HOUR), "denial", "She denied it."),
    )
    subscriber.check(NOON + 3 * HOUR)
    assert subscriber.news() == ["Denial reported: “She denied it.” (dock)"]
    remove_watch(index, "harbour")
    assert index.list_entries("alert") == ()
    index.close()
