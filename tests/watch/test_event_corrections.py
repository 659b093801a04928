"""No alert goes out on a later story about the namesake of a watched person."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from aggregator.clusters.dedupe.clusterer import Clusterer
from aggregator.config import Config
from aggregator.index import Index
from aggregator.index.query.nodes import Node
from aggregator.model import Story
from aggregator.operations.corrections.corrector import Corrector
from aggregator.people import load
from tests.support.durations import HOUR
from tests.support.namesakes import EVENT, LATER
from tests.support.newsroom import NOON, ODALYS, PEOPLE
from tests.support.watches import Subscriber
from tests.support.web import add_stories

pytestmark = pytest.mark.usefixtures("small_gazetteer")


@pytest.fixture
def subscriber(index: Index, tmp_path: Path) -> Subscriber:
    people_file = tmp_path / "people.toml"
    people_file.write_text(PEOPLE, encoding="utf-8")
    config = Config.load().model_copy(update={"people_file": people_file, "digest_dir": tmp_path / "digests"})
    add_stories(index, EVENT)
    return Subscriber(index, config, tmp_path / "alerts")


def remove_the_singer(subscriber: Subscriber) -> None:
    corrector = Corrector(subscriber.config, subscriber.index, lambda: load(subscriber.config.people_file), "ada", NOON)
    corrector.correct("remove-person", EVENT[0].id, ODALYS.id)


@pytest.mark.parametrize("query", [f"about:{ODALYS.id}", ODALYS.name])
@pytest.mark.parametrize("is_corrected", [False, True])
def test_a_later_story_is_urgent_news_only_without_the_correction(
    subscriber: Subscriber, query: str, is_corrected: bool
) -> None:
    subscriber.watch(query=query, pace="urgent")
    if is_corrected:
        remove_the_singer(subscriber)
    subscriber.index.put([LATER])
    subscriber.check(NOON + HOUR)
    assert subscriber.titles() == ([] if is_corrected else [[LATER.title]])


def test_a_story_that_is_stored_during_a_check_is_corrected_before_it_is_sent(
    subscriber: Subscriber, monkeypatch: pytest.MonkeyPatch
) -> None:
    index, scan = subscriber.index, subscriber.index.scan
    seen: list[str] = []

    def store_and_scan(query: Node) -> Iterator[Story]:
        """A crawl stores the story, which becomes searchable before anybody clusters it."""
        monkeypatch.setattr(index, "scan", scan)
        with monkeypatch.context() as patched:
            patched.setattr(Clusterer, "cluster_pending", lambda _: None)
            add_stories(index, [LATER])
        seen.extend(story.id for story in scan(query))
        return scan(query)

    subscriber.watch(query=f"about:{ODALYS.id}", pace="urgent")
    remove_the_singer(subscriber)
    monkeypatch.setattr(index, "scan", store_and_scan)
    subscriber.check(NOON + HOUR)
    assert seen == [LATER.id]
    assert subscriber.messages() == []
