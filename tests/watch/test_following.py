import pytest

from aggregator.watch.following import followed_people
from aggregator.watch.queries import WatchQueryParser
from aggregator.watch.store import pause_watch
from tests.newsroom import NOON, ODALYS, PEOPLE, TAVIAN
from tests.watch.conftest import Desk


@pytest.mark.usefixtures("few_shipped")
def test_who_is_followed_is_who_the_watches_look_for(desk: Desk) -> None:
    desk.config.people_file.write_text(PEOPLE, encoding="utf-8")
    meanings = WatchQueryParser.from_config(desk.config, NOON)
    assert followed_people(desk.index, meanings) == frozenset()
    desk.watch("singer", query='celebrity:"Odalys Merrowick" -celebrity:"Tavian Brightwater"')
    assert followed_people(desk.index, meanings) == {ODALYS.id}
    desk.watch("actor", query="Tavian Brightwater")
    assert followed_people(desk.index, meanings) == {ODALYS.id, TAVIAN.id}
    pause_watch(desk.index, "singer")
    assert followed_people(desk.index, meanings) == {TAVIAN.id}
