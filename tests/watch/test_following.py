import pytest

from aggregator.watch.following import followed_people
from aggregator.watch.queries import WatchQueryParser
from aggregator.watch.store import pause_watch
from tests.newsroom import NOON, ODALYS, PEOPLE, TAVIAN
from tests.watch.conftest import Subscriber


@pytest.mark.usefixtures("small_gazetteer")
def test_who_is_followed_is_who_the_watches_look_for(subscriber: Subscriber) -> None:
    subscriber.config.people_file.write_text(PEOPLE, encoding="utf-8")
    meanings = WatchQueryParser.from_config(subscriber.config, NOON)
    assert followed_people(subscriber.index, meanings) == frozenset()
    subscriber.watch("singer", query='celebrity:"Odalys Merrowick" -celebrity:"Tavian Brightwater"')
    assert followed_people(subscriber.index, meanings) == {ODALYS.id}
    subscriber.watch("actor", query="Tavian Brightwater")
    assert followed_people(subscriber.index, meanings) == {ODALYS.id, TAVIAN.id}
    pause_watch(subscriber.index, "singer")
    assert followed_people(subscriber.index, meanings) == {TAVIAN.id}
