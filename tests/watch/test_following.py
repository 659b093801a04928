import pytest

from aggregator.watch.following import followed_people
from aggregator.watch.queries import WatchQueryParser
from aggregator.watch.store import pause_watch
from tests.support.newsroom import NOON, ODALYS, PEOPLE, TAVIAN
from tests.support.watches import Subscriber


@pytest.mark.usefixtures("small_gazetteer")
def test_followed_people_are_those_that_active_watches_search_for(subscriber: Subscriber) -> None:
    subscriber.config.people_file.write_text(PEOPLE, encoding="utf-8")
    parser = WatchQueryParser.from_config(subscriber.config, NOON)
    assert followed_people(subscriber.index, parser) == frozenset()
    subscriber.watch("singer", query='celebrity:"Odalys Merrowick" -celebrity:"Tavian Brightwater"')
    assert followed_people(subscriber.index, parser) == {ODALYS.id}
    subscriber.watch("actor", query="Tavian Brightwater")
    assert followed_people(subscriber.index, parser) == {ODALYS.id, TAVIAN.id}
    pause_watch(subscriber.index, "singer")
    assert followed_people(subscriber.index, parser) == {TAVIAN.id}


@pytest.mark.usefixtures("small_gazetteer")
def test_a_private_watch_counts_only_for_its_own_digest(subscriber: Subscriber) -> None:
    parser = WatchQueryParser.from_config(subscriber.config, NOON)
    private = subscriber.watch("private", query="celebrity:zendaya", owner="desk", is_private=True)
    shared = subscriber.watch("shared")
    assert followed_people(subscriber.index, parser, private) == {"zendaya"}
    assert followed_people(subscriber.index, parser, shared) == frozenset()
    assert followed_people(subscriber.index, parser) == frozenset()
