from datetime import timedelta

from aggregator.index import Index
from aggregator.query.nodes import Words
from aggregator.watch.backtest import backtest_last_week
from tests.newsroom import NOON
from tests.watch.conftest import DAY, together, told


def test_the_events_of_the_last_week_are_told_those_of_most_outlets_first(index: Index) -> None:
    index.put([told("quay", NOON - DAY), told("old", NOON - 8 * DAY), told("alone", NOON - DAY)])
    together(index, told("pier", NOON - 2 * DAY), told("dock", NOON - DAY))
    index.refresh()
    past = backtest_last_week(index, Words("tells"), NOON + timedelta(hours=1))
    assert past.events == 3
    assert past.titles[0] == "pier tells"
    assert str(past).startswith("last week it would have reported 3 events: pier tells; ")


def test_a_week_without_events_says_so(index: Index) -> None:
    assert str(backtest_last_week(index, Words("tells"), NOON)) == "last week it would have reported nothing"
